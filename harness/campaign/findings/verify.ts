import { prepareTest } from '../../controller/prepare/prepare-test.ts';
import { runTest } from '../../controller/run-test.ts';
import { versions } from '../../controller/store/versions.ts';
import {
	type CampaignRun,
	defaultThresholds,
	describeCoverage,
	type EffectKind,
	type Fault,
	type FaultPointCoverage,
	type FaultPointReport,
	FaultPointTally,
	faultPointCoverageOf,
	faultPointsMix,
	isConnectionFault,
	isPowerFailure,
	isSameFailure,
	MissingVariableError,
	type Registry,
	showsFailure,
	traitsOf,
} from '../../model/index.ts';
import { countOf } from '../../model/support/words.ts';
import { createRuntime } from '../../runtimes/index.ts';
import { FaultPointSearch } from '../fault-points/fault-point-search.ts';
import { runCampaign } from '../scheduler/run-campaign.ts';
import { assertRunnable, optionsOf } from '../shrink/repro/repro.ts';
import { repeat, reproductionRateOf } from '../shrink/trials/repeat.ts';
import { type ReproductionRate, runsUntilShown } from '../shrink/trials/reproduction-rate.ts';
import type { Executor } from '../workers/executor.ts';
import { awaitsRecording, repetitionOf } from '../workers/run-planned.ts';
import { chanceOfNone, cleanRunsNeeded, errorMax } from './clean-runs.ts';
import { hasInvariant, rejects } from './evidence.ts';
import type { Finding } from './finding-files.ts';
import { freshTest } from './fresh-test.ts';
import { variantOf } from './variants.ts';

/**
 * `fixed`: gone with 95% confidence, and its check is still there. `present`: it still occurs. `weaker`: the test can no
 * longer find it. `unclear`: too few runs, or runs without a verdict.
 */
export type Conclusion = 'fixed' | 'present' | 'weaker' | 'unclear';

/** The result of `faultline verify`. */
export interface Verification {
	readonly conclusion: Conclusion;
	/** How often the recorded run still fails. Absent if it cannot be replayed. */
	readonly recorded?: ReproductionRate;
	/** New runs of the test that found it. */
	readonly fresh: FreshRuns;
	/** Whether the checkers still reject the recorded history. Absent if none was recorded. */
	readonly rejectsHistory?: boolean;
	/** Reasons against `fixed`, as sentences. */
	readonly reasons: readonly string[];
}

export interface FreshRuns {
	/** The number of runs that 95% confidence needs. */
	readonly needed: number;
	readonly clean: number;
	/** Runs that reproduce the finding. */
	readonly shown: readonly CampaignRun[];
	/** Runs with another anomaly. */
	readonly others: readonly CampaignRun[];
	/** Runs without a verdict. */
	readonly undecided: readonly CampaignRun[];
	readonly firstSeed: string;
	/** The confidence that it is gone, from 0 to 1, by these runs alone. */
	readonly confidence: number;
	/** For a finding at a fault point, what was tried instead of random runs: see `describeCoverage`. */
	readonly faultPoints?: string;
}

export interface VerifyEnvironment {
	readonly registry: Registry;
	readonly executor: Pick<Executor, 'run'>;
	/** The number of parallel runs. */
	readonly jobs: number;
	readonly signal: AbortSignal;
	/** The first of the new seeds. */
	readonly firstSeed: bigint;
	/** Start no new run after this time; `null` for no limit. */
	readonly budgetMs: number | null;
	/** Whether a run shows a different known finding, rather than something that the fix caused. */
	isKnown(run: CampaignRun): boolean;
	onProgress(text: string): void;
}

/** Checks whether a finding is gone, and whether the test could still find it. */
export async function verify(finding: Finding, environment: VerifyEnvironment): Promise<Verification> {
	const { registry } = environment;
	const weaker = whyNotRunnable(finding, environment);
	if (weaker !== undefined) {
		return { conclusion: 'weaker', fresh: noRuns(finding, environment), reasons: [weaker] };
	}
	environment.onProgress('replaying the recorded run');
	const recorded = await repeatRecorded(finding, environment);
	const rejectsHistory =
		finding.finding.evidence &&
		(await rejects(finding.finding.evidence, finding.found, finding.finding.test.options, registry));
	const fresh = (recorded?.shown ?? 0) > 0 ? noRuns(finding, environment) : await runFresh(finding, environment);
	const result = {
		...(recorded && { recorded }),
		fresh,
		...(rejectsHistory !== undefined && { rejectsHistory }),
	};
	return { ...result, ...conclude(result) };
}

function conclude({
	recorded,
	fresh,
	rejectsHistory,
}: Omit<Verification, 'conclusion' | 'reasons'>): Pick<Verification, 'conclusion' | 'reasons'> {
	if ((recorded?.shown ?? 0) > 0) return { conclusion: 'present', reasons: ['The recorded run still fails.'] };
	if (fresh.shown.length > 0) return { conclusion: 'present', reasons: ['New runs still reproduce it.'] };
	if (rejectsHistory === false) {
		return { conclusion: 'weaker', reasons: ['The checker accepts the history that it rejected before.'] };
	}
	const unclear = [
		...(fresh.others.length > 0 ? ['New runs show a different anomaly, which the change may have caused.'] : []),
		...(fresh.undecided.length > 0 ? [`${countOf(fresh.undecided.length, 'new run')} ended without a verdict.`] : []),
		...(fresh.clean < fresh.needed ? [`Too few new runs: ${fresh.clean} of ${fresh.needed}.`] : []),
	];
	return unclear.length > 0 ? { conclusion: 'unclear', reasons: unclear } : { conclusion: 'fixed', reasons: [] };
}

/** A workload without the checker, or a system without the mutant or the invariant, cannot show the finding any more. */
function whyNotRunnable(finding: Finding, { registry }: VerifyEnvironment): string | undefined {
	try {
		assertRunnable('The finding', finding, registry);
		prepareTest(optionsOf(finding), registry, createRuntime(optionsOf(finding)));
		const { invariant } = finding.finding;
		const isRemoved = invariant !== undefined && !hasInvariant(finding.options, invariant, registry);
		return isRemoved ? `The system no longer has the invariant \`${invariant}\`.` : undefined;
	} catch (error) {
		// An unset variable says nothing about the test.
		const missing = [error, (error as Error).cause].find((one) => one instanceof MissingVariableError);
		if (missing !== undefined) throw missing;
		return `${(error as Error).message.replace(/\.?$/, '.')}`;
	}
}

/** Seeds for the recorded operations and faults: after a code change, the recorded seed may give a different run. */
const scheduleSeeds = 10;

/** Replays the recorded operations and faults. Undefined if another version of Faultline recorded them. */
async function repeatRecorded(
	finding: Finding,
	{ registry, signal }: VerifyEnvironment,
): Promise<ReproductionRate | undefined> {
	if (finding.faultline !== versions.faultline) return undefined;
	const options = optionsOf(finding);
	const candidate = { ...options, scenario: finding.options.scenario };
	const runtime = createRuntime(options);
	const environment = { registry, versions, runtime, signal, checkers: [finding.found.checker] };
	if (!traitsOf(options.runtime).deterministic) {
		const times = finding.share === undefined ? scheduleSeeds : runsUntilShown(finding.share);
		const isEnough = ({ shown }: ReproductionRate): boolean => shown > 0;
		return reproductionRateOf(await repeat(candidate, environment, { times, signature: finding.found, isEnough }));
	}
	let runs = 0;
	const seeds = [options.seed, ...Array.from({ length: scheduleSeeds - 1 }, (_, i) => String(i + 1))];
	const variants = (finding.finding.variants ?? []).map((variant) => variantOf(finding, variant));
	for (const one of [...seeds.map((seed) => ({ ...candidate, seed })), ...variants]) {
		runs++;
		const run = await runTest(one, environment);
		if (showsFailure(run, finding.found, 'operation')) return { shown: 1, runs };
	}
	return { shown: 0, runs };
}

function noRuns({ finding }: Finding, { firstSeed }: VerifyEnvironment): FreshRuns {
	const none = { clean: 0, shown: [], others: [], undecided: [], confidence: 0 };
	return { needed: cleanRunsNeeded(finding.rate), firstSeed: String(firstSeed), ...none };
}

/** Runs new seeds until the finding occurs, or would have occurred with 95% confidence. */
async function runFresh(finding: Finding, environment: VerifyEnvironment): Promise<FreshRuns> {
	const { registry, executor, jobs, firstSeed, budgetMs, signal } = environment;
	const { test, rate } = finding.finding;
	if (test.mix === faultPointsMix) return runFreshFaultPoints(finding, environment);
	const needed = cleanRunsNeeded(rate, errorMax);
	const startedAt = performance.now();
	const runs: CampaignRun[] = [];
	const isShown = (run: CampaignRun): boolean => shows(run, finding);
	const lane = async (first: number): Promise<void> => {
		for (let i = first; i < needed; i += jobs) {
			signal.throwIfAborted();
			const isOver = budgetMs !== null && performance.now() - startedAt > budgetMs;
			if (isOver || runs.some(isShown)) return;
			const judged = await executor.run(freshTest(test, String(firstSeed + BigInt(i)), registry));
			const run = judged && awaitsRecording(judged) ? await executor.run(repetitionOf(judged)) : judged;
			if (run !== undefined) runs.push(run);
			environment.onProgress(`new seeds: ${runs.length} of ${needed}`);
		}
	};
	await Promise.all(Array.from({ length: jobs }, (_, index) => lane(index)));
	const shown = runs.filter(isShown);
	const others = runs.filter((run) => run.result === 'invalid' && !isShown(run) && !environment.isKnown(run));
	const undecided = runs.filter(({ result }) => result === 'unknown' || result === 'error');
	const clean = runs.length - shown.length - undecided.length;
	const confidence = shown.length > 0 ? 0 : 1 - chanceOfNone(rate, clean);
	return { needed, clean, shown, others, undecided, firstSeed: String(firstSeed), confidence };
}

/** Each trial counts as a run. All of them are needed. */
async function runFreshFaultPoints(finding: Finding, environment: VerifyEnvironment): Promise<FreshRuns> {
	environment.onProgress('trying all fault points');
	const { runs, coverage } = await tryFreshFaultPoints(finding, environment);
	const shown = runs.filter((run) => shows(run, finding));
	const others = runs.filter((run) => run.result === 'invalid' && !shown.includes(run) && !environment.isKnown(run));
	const undecided = runs.filter(({ result }) => result === 'unknown' || result === 'error');
	const open = coverage?.undecided.length ?? 0;
	const clean = coverage === undefined ? 0 : coverage.states + coverage.runs - open;
	const needed = clean + open + (coverage?.isComplete ? 0 : 1);
	const faultPoints = coverage && { faultPoints: describeCoverage(coverage) };
	return {
		needed,
		clean,
		shown,
		others,
		undecided,
		firstSeed: String(environment.firstSeed),
		confidence: 0,
		...faultPoints,
	};
}

/** Whether a run of a campaign shows an anomaly of the finding's kind. */
export function shows({ anomalies }: CampaignRun, { found }: Finding): boolean {
	return anomalies.some((one) => isSameFailure(one, found, 'type'));
}

/**
 * Tries all fault points of a finding's test in new recordings, because a fix may only have moved the bug to another fault point.
 * Returns the runs that fail. The coverage is undefined if no batch has finished.
 */
async function tryFreshFaultPoints(
	finding: Finding,
	{ executor, jobs, signal, firstSeed, budgetMs, onProgress }: VerifyEnvironment,
): Promise<{ readonly runs: readonly CampaignRun[]; readonly coverage: FaultPointCoverage | undefined }> {
	const { schedule: _, ...recorded } = finding.finding.test.options;
	const kills = recorded.restarts === 'off' ? [] : (['kill'] as const);
	const kinds = [...new Set([...kills, ...finding.options.scenario.faults.flatMap(({ fault }) => kindsOf(fault))])];
	const test = { options: { ...recorded, seed: String(firstSeed) }, project: null, kinds, mode: 'all' } as const;
	const tally = new FaultPointTally();
	const onFaultPoints = (reports: readonly FaultPointReport[]): void =>
		onProgress(`new seeds: ${tally.update(reports).map(describeCoverage).join()}`);
	const { runs, faultPointReports = [] } = await runCampaign(
		[{ runtime: 'sim', plan: () => [], faultPoints: [new FaultPointSearch(test, null)], jobs }],
		{ budgetMs, bail: null, thresholds: defaultThresholds },
		{ reporters: [{ onFaultPoints }], signal, run: (planned, leftMs) => executor.run(planned, leftMs) },
	);
	return { runs, coverage: faultPointCoverageOf(faultPointReports)[0] };
}

function kindsOf(fault: Fault): readonly EffectKind[] {
	if (isConnectionFault(fault)) return [fault.kind];
	if (fault.kind === 'syscall-error') return fault.at.call === 'sync' ? ['error', 'power-failure'] : ['error'];
	return isPowerFailure(fault) ? ['power-failure'] : [];
}
