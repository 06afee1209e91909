import { existsSync } from 'node:fs';
import { join } from 'node:path';
import {
	type CampaignReporter,
	type CampaignSummary,
	faultPointTestOf,
	type PlannedRun,
	type Registry,
	type RuntimeName,
	type Thresholds,
} from '../model/index.ts';
import { timeByPhase } from '../model/support/phases.ts';
import { countOf } from '../model/support/words.ts';
import { createRuntime } from '../runtimes/index.ts';
import { describeTime } from './describe-time.ts';
import { FaultPointSearch } from './fault-points/fault-point-search.ts';
import { faultPointTestsOf } from './fault-points/fault-point-tests.ts';
import { combinationsOf, countRuns, planRuns, runKey, runtimesOf } from './plan/plan.ts';
import { jobsOf, type ResolvedCampaign } from './plan/resolved-campaign.ts';
import { ProgramFiles } from './program-files.ts';
import { type RuntimeWork, runCampaign } from './scheduler/run-campaign.ts';
import { hasNothingToTest } from './scheduler/seed-search.ts';
import type { CampaignSession } from './session.ts';
import { type Shrinker, smallestRunOf } from './shrink-failures.ts';
import type { Executor, JobExecutor } from './workers/executor.ts';
import { reportedPart, unfinishedFolder } from './workers/run-planned.ts';

export interface ExecutionEnvironment {
	readonly registry: Registry;
	readonly reporters: readonly CampaignReporter[];
	readonly signal: AbortSignal;
	/** Prints a note for the user. */
	readonly note: (text: string) => void;
	/** Shrinks failures while the campaign goes on. The caller shrinks the rest. */
	readonly shrinker: Shrinker;
	/** Executes the runs on other hosts. Failures are still shrunk on this one. */
	readonly queue?: Executor | undefined;
	/** Called with the results so far, before Ctrl-C or an error ends the campaign. */
	onInterrupted?(summary: CampaignSummary): void;
	/** Called when a runtime has its first job on this host. */
	createExecutor(runtime: RuntimeName): JobExecutor;
}

/** Executes the planned runs that the session does not have yet, and writes each to the journal when it ends. */
export async function executeCampaign(
	campaign: ResolvedCampaign,
	{ header, journal, earlier }: CampaignSession,
	environment: ExecutionEnvironment,
): Promise<CampaignSummary> {
	const { reporters, signal, note, queue } = environment;
	const executors = new Executors(environment);
	const work = workOf(campaign, header.only, environment, executors);
	const faultPoints = work.flatMap((one) => one.faultPoints);
	const runs = countPlanned(campaign, header.only);
	if (runs === 0 && !faultPoints.some(({ test }) => test.mode === 'all')) note(whyNoRuns(campaign));
	const files = journal && new ProgramFiles(header.builds ?? {}, journal);
	const ended = new Map(earlier.runs);
	const faultPointReports = [...earlier.faultPointReports];
	const thresholds = shardThresholds(header.thresholds, campaign.shard);
	const startedAt = performance.now() - earlier.millis;
	const stopped: PlannedRun[] = [];
	try {
		const { budgetMs, bail, runTimeoutMs } = campaign;
		for (const reporter of reporters) reporter.onBegin?.({ runs, jobs: work[0]?.jobs ?? 1, budgetMs, header });
		const summary = await runCampaign(
			work,
			{ budgetMs, bail, thresholds, runTimeoutMs },
			{
				reporters,
				signal,
				earlier,
				async run(planned, leftMs) {
					// A run may be stopped only if the campaign then fails for a lack of runs. A shard does not.
					const limitMs = ended.size === 0 && thresholds.runsMin > 0 ? leftMs : Number.POSITIVE_INFINITY;
					const executed = await (queue?.run(planned, leftMs) ??
						executors.of(planned.options.runtime).run(planned, limitMs));
					if (executed === undefined && (planned.batch ?? planned.repeats) === undefined) stopped.push(planned);
					return executed;
				},
				async keep(executed, elapsedMs) {
					if (executed.faultPointReport !== undefined) {
						faultPointReports.push(executed.faultPointReport);
						return journal?.faultPoints(executed.faultPointReport, elapsedMs);
					}
					const run = reportedPart(executed);
					ended.set(runKey(run), run);
					await files?.add(run, executed.usedFiles ?? []);
					journal?.append(run, elapsedMs);
				},
			},
		);
		// Until now, a kill could have lost the run that replaces a withdrawn one.
		const counted = new Set(summary.runs.map(runKey));
		journal?.end(
			summary.millis,
			[...ended.keys()].filter((key) => !counted.has(key)),
		);
		const hasStarted = summary.runs.some((run) => run.result !== 'error' && !hasNothingToTest(run));
		if (!hasStarted && summary.runs.length > 0 && summary.runs.length < (runs ?? Number.POSITIVE_INFINITY))
			note('The campaign ended early, because no test could run.');
		const tried = new Set((summary.faultPointReports ?? []).map(faultPointTestOf));
		const hitSystems = new Set(summary.runs.filter(({ triedFaults }) => triedFaults).map(({ system }) => system));
		for (const { name, test } of hasStarted && campaign.shard === null ? faultPoints : [])
			if (!tried.has(name) && !(test.mode === 'default' && hitSystems.has(test.options.system)))
				note(`The campaign ended before it had tried a fault point of ${name}.`);
		if (stopped.length > 0)
			note(`The budget ran out: stopped ${countOf(stopped.length, 'simulation')} without a verdict.`);
		const lacksFaults = campaign.shard === null && stopped.some(hasFaults) && !summary.runs.some(hasFaults);
		if (lacksFaults || (stopped.length > 0 && summary.runs.length === 0)) note(whyNoVerdict(campaign));
		return { ...summary, ...(lacksFaults && { lacksFaults }) };
	} catch (error) {
		environment.onInterrupted?.({
			runs: [...ended.values()],
			faultPointReports,
			thresholds,
			missing: ['The campaign was interrupted'],
			millis: Math.round(performance.now() - startedAt),
			smallest: environment.shrinker.shrunk.map(smallestRunOf),
		});
		throw error;
	} finally {
		journal?.close();
		await executors.close();
	}
}

function hasFaults({ options }: Pick<PlannedRun, 'options'>): boolean {
	return options.nemeses.length > 0 || options.schedule !== undefined;
}

function whyNoVerdict({ out }: ResolvedCampaign): string {
	const folder = out === null ? undefined : join(out, unfinishedFolder);
	const kept = folder !== undefined && existsSync(folder) ? `The history and the logs so far are in ${folder}.` : '';
	return [describeTime(timeByPhase()), kept].filter(Boolean).join('\n');
}

function workOf(
	campaign: ResolvedCampaign,
	only: readonly PlannedRun[] | null,
	{ registry, shrinker, queue }: ExecutionEnvironment,
	executors: Executors,
): readonly RuntimeWork[] {
	const { matrices, shard } = campaign;
	const tests = faultPointTestsOf(matrices, registry);
	const runtimeOf = (name: RuntimeName) => createRuntime({ runtime: name });
	return runtimesOf(matrices, only).map((runtime) => ({
		runtime,
		runsPerSeed: only?.length ?? combinationsOf(matrices).filter((row) => row.runtime === runtime).length,
		plan: (experienceOf) =>
			only === null
				? planRuns(matrices, runtime, { registry, runtimeOf, shard, experienceOf })
				: ofShard(only, shard).filter(({ options }) => options.runtime === runtime),
		faultPoints: tests
			.filter(({ options }) => options.runtime === runtime)
			.map((test) => new FaultPointSearch(test, shard)),
		shrinker: {
			wants: (run) => shrinker.wants({ run }),
			shrink: (run, limitMs) => shrinker.shrink({ run }, 1, (task) => executors.of(runtime).shrink(task), limitMs),
		},
		jobs: jobsOf(campaign, runtime),
		capacity: () => queue?.capacity?.(),
	}));
}

function countPlanned({ matrices, shard }: ResolvedCampaign, only: readonly PlannedRun[] | null): number | null {
	return only === null ? countRuns(matrices, shard) : ofShard(only, shard).length;
}

function whyNoRuns({ shard, out }: ResolvedCampaign): string {
	if (shard === null) return `Nothing to rerun: every run of the last campaign in ${out} was valid.`;
	return `The shard ${shard.index}/${shard.of} contains none of the campaign's runs.`;
}

/** The thresholds for runs and fault points apply to the whole campaign, not to a shard. */
function shardThresholds(thresholds: Thresholds, shard: ResolvedCampaign['shard']): Thresholds {
	return shard === null ? thresholds : { ...thresholds, runsMin: 0, reachedShareMin: 0 };
}

function ofShard(runs: readonly PlannedRun[], shard: ResolvedCampaign['shard']): readonly PlannedRun[] {
	return shard === null ? runs : runs.filter((_, index) => index % shard.of === shard.index - 1);
}

class Executors {
	readonly #environment: ExecutionEnvironment;
	readonly #executors = new Map<RuntimeName, JobExecutor>();

	constructor(environment: ExecutionEnvironment) {
		this.#environment = environment;
	}

	of(runtime: RuntimeName): JobExecutor {
		const executor = this.#executors.get(runtime) ?? this.#environment.createExecutor(runtime);
		this.#executors.set(runtime, executor);
		return executor;
	}

	async close(): Promise<void> {
		for (const executor of this.#executors.values()) await executor.close();
	}
}
