import {
	type CampaignRun,
	defaultMix,
	failureKey,
	type PlannedRun,
	type Registry,
	systemOf,
	traitsOf,
} from '../../model/index.ts';
import type { FindingTest } from '../shrink/repro/finding-record.ts';
import type { Executor } from '../workers/executor.ts';
import { cleanRunsNeeded } from './clean-runs.ts';
import { freshTest } from './fresh-test.ts';

/** A test finds a planted bug reliably if it finds it in this many consecutive runs. */
const reliableRuns = 3;
/** More planted bugs would add little information and take long. */
const bugsMax = 12;
/** Several planted bugs are judged, so each may be missed by chance only once in a hundred cases. */
const missesMax = cleanRunsNeeded({ shown: reliableRuns, runs: reliableRuns }, 0.01);

/** Runs tests with planted bugs. */
export interface PlantedEnvironment {
	readonly registry: Registry;
	readonly executor: Pick<Executor, 'run'>;
	/** The number of parallel runs. */
	readonly jobs: number;
}

/**
 * Returns the planted bugs (mutants) that a test finds in three of three runs. A fix must not change that: `verify` compares it.
 * Undefined if it cannot be measured: the system has none, there are too few runs, or each takes real time.
 *
 * The faults of the default search differ in each run, so only its runs without faults can be compared.
 *
 * @param all the runs of the test without a planted bug. Anomalies that they show do not count, because the finding may cause them
 */
export async function reliablyFound(
	all: readonly CampaignRun[],
	environment: PlantedEnvironment,
): Promise<readonly string[] | undefined> {
	const runs = all.filter(({ mix, nemeses }) => mix !== defaultMix || nemeses.length === 0);
	const valid = runs.filter(({ result }) => result === 'valid');
	const usable = valid.length < reliableRuns ? runs : valid;
	const [first] = usable;
	if (first === undefined || usable.length < reliableRuns || !traitsOf(first.runtime).deterministic) return undefined;
	const usual = new Set(usable.flatMap(({ anomalies }) => anomalies.map((one) => failureKey(one, 'type'))));
	const bugs = bugsOf(first, environment.registry);
	const found = await mapConcurrently(bugs, environment.jobs, async (mutant) => {
		for (const { options, mix } of usable.slice(0, reliableRuns)) {
			const run = await environment.executor.run({ options: { ...options, mutant }, project: null, mix });
			if (run === undefined || run.anomalies.every((anomaly) => usual.has(failureKey(anomaly, 'type')))) return false;
		}
		return true;
	});
	const reliable = bugs.filter((_, index) => found[index]);
	return reliable.length === 0 ? undefined : reliable;
}

/** Returns the planted bugs that the test of a finding now misses, in enough new runs to rule out chance. */
export async function missedNow(
	planted: readonly string[],
	test: FindingTest,
	firstSeed: bigint,
	environment: PlantedEnvironment,
): Promise<readonly string[]> {
	const { registry, jobs } = environment;
	const there = systemOf(registry, test.options).mutants.map(({ name }) => name);
	const missed = await mapConcurrently(planted, jobs, async (mutant) => {
		if (!there.includes(mutant)) return true;
		for (let i = 0n; i < missesMax; i++) {
			const options = { ...test.options, mutant, ...(test.mix === defaultMix && { nemeses: [] }) };
			const planned = freshTest({ ...test, options }, String(firstSeed + i), registry);
			if (await isFound(planned, environment)) return false;
		}
		return true;
	});
	return planted.filter((_, index) => missed[index]);
}

function bugsOf({ options, mutant }: CampaignRun, registry: Registry): readonly string[] {
	const others = systemOf(registry, options).mutants.filter(({ name }) => name !== mutant);
	const safety = others.filter(({ breaks = 'safety', workload }) => breaks === 'safety' && workload === undefined);
	return safety.slice(0, bugsMax).map(({ name }) => name);
}

/** A planted bug may also crash its program, which counts as found. */
async function isFound(planned: PlannedRun, { executor }: PlantedEnvironment): Promise<boolean> {
	const run = await executor.run(planned);
	return run?.result === 'invalid' || run?.result === 'error';
}

/** Maps items with limited concurrency, and returns the results in order. */
export async function mapConcurrently<Item, Result>(
	items: readonly Item[],
	lanes: number,
	work: (item: Item) => Promise<Result>,
): Promise<readonly Result[]> {
	const results: Result[] = [];
	const open = items.entries();
	const lane = async (): Promise<void> => {
		for (const [index, item] of open) results[index] = await work(item);
	};
	await Promise.all(Array.from({ length: lanes }, lane));
	return results;
}
