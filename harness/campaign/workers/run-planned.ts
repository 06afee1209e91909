import { channel } from 'node:diagnostics_channel';
import { join } from 'node:path';
import { logsOf } from '../../controller/execute/logged-errors.ts';
import { partsOf } from '../../controller/prepare/prepare-test.ts';
import { type RecordedEvents, type RunEnvironment, runTest } from '../../controller/run-test.ts';
import { RunFolder, RunFolderError, removeRunFolder } from '../../controller/store/run-folder.ts';
import {
	type CampaignRun,
	type FaultPointReport,
	findingKeysOf,
	forbiddenBehaviorOf,
	type PlannedRun,
	programOf,
	programTraitsOf,
	type RunRecord,
	resultOf,
	reviewItemsOf,
	reviewReason,
	type TestOptions,
	type TrialBatch,
	testedIn,
	textOfError,
	traitsOf,
	triedFaultsIn,
	UsageError,
	type Verdict,
} from '../../model/index.ts';
import { isClient } from '../../model/node/message.ts';
import { replayCommand } from '../../model/run/replay-command.ts';
import { formatDuration } from '../../model/support/words.ts';
import type { Cluster } from '../../runtimes/cluster.ts';
import { createSimulation } from '../../runtimes/index.ts';
import { measureSimulation } from '../../runtimes/shared/host/cpu-time.ts';
import { isDeterministic } from '../../runtimes/simulation/deterministic-cluster.ts';
import { runBatch } from '../fault-points/run-batch.ts';

const traced = createSimulation();
const untraced = createSimulation({ keepTrace: false });
/** Publishes the `RunRecord` of each run, for profilers such as `bench -- search`. */
const judgedRuns = channel('faultline:run');

/** The same seed gave two different runs, so no result of this system is reliable. */
class NondeterminismError extends Error {
	override readonly name = 'NondeterminismError';
}

/** A run with the fields that the campaign needs but reports do not. */
export interface ExecutedRun extends CampaignRun {
	/** See `RunRecord`. */
	readonly usedFiles?: readonly string[];
	/** Set for an error that other seeds would have too: a wrong option, or an error before the first fault and the first success. */
	readonly hasNotStarted?: true;
	/** The result of a batch that has finished. The other fields then mean nothing. */
	readonly faultPointReport?: FaultPointReport;
}

/** A run without the fields that only the campaign needs. */
export function reportedPart({ usedFiles: _, hasNotStarted: __, ...run }: ExecutedRun): CampaignRun {
	return run;
}

/** Whether a run has a verdict other than valid, but no folder yet. Its `repetitionOf` stores it. */
export function awaitsRecording({ result, directory, runtime }: CampaignRun): boolean {
	return (result === 'invalid' || result === 'unknown') && directory === null && traitsOf(runtime).deterministic;
}

/** Plans the same run again. */
export function repetitionOf({ options, project, mix, fault, result, traceHash }: CampaignRun): PlannedRun {
	return { options, project, mix, ...(fault && { fault }), repeats: { result, traceHash } };
}

/**
 * Executes one run or batch of a campaign. A simulation is stored if it ends with an error, `repeats` a failure, or shows a new finding in a
 * Linux program. If a repetition differs, the result is a nondeterminism error instead of an anomaly.
 *
 * @param keepsUnfinished whether an interrupted run leaves its history and its logs in `unfinishedFolder`
 */
export async function runPlanned(
	planned: PlannedRun,
	environment: RunEnvironment,
	keepsUnfinished = false,
): Promise<ExecutedRun> {
	const startedAt = performance.now();
	const cpuMs = measureSimulation();
	const costs = () => ({ millis: Math.round(performance.now() - startedAt), cpuMs: Math.round(cpuMs()) });
	let directory: string | null = null;
	let recorded: RecordedEvents | undefined;
	let cluster: Cluster | undefined;
	// An observed run never comes from the cache, but the further runs that it needs may.
	const observers = {
		onFolder(path: string): void {
			directory = path;
		},
		onDeployed(deployed: Cluster, recording: RecordedEvents): void {
			cluster = deployed;
			recorded = recording;
		},
	};
	try {
		if (planned.batch !== undefined) {
			const faultPointReport = await reportOn(planned, planned.batch, environment);
			return { ...describe(planned), ...withoutVerdict, result: 'valid', ...costs(), faultPointReport };
		}
		const run = await execute(planned, { ...environment, ...observers });
		judgedRuns.publish(run);
		const replay = run.call ?? replayCommand(run.options);
		const used = run.usedFiles && { usedFiles: run.usedFiles };
		const foundFaultPoints = cluster && isDeterministic(cluster) ? cluster.reachedFaultPoints() : [];
		const found = foundFaultPoints.length > 0 && { foundFaultPoints };
		return { ...describe(planned), replay, ...judge(run, environment), ...costs(), ...used, ...found };
	} catch (error) {
		if (environment.signal?.aborted) {
			if (keepsUnfinished && cluster && recorded) storeUnfinished(planned.options, cluster, recorded, environment);
			throw error;
		}
		const call = environment.callOf && { replay: environment.callOf(planned.options) };
		const hasStarted = recorded !== undefined && recorded.faults.length + recorded.history.count().ok > 0;
		const start = (!hasStarted || error instanceof UsageError) && { hasNotStarted: true as const };
		return { ...describe(planned), ...call, ...failed(error, directory), ...start, ...costs() };
	}
}

/** In the output folder of a campaign. */
export const unfinishedFolder = 'unfinished';

function storeUnfinished(
	options: TestOptions,
	cluster: Cluster,
	{ history, faults }: RecordedEvents,
	{ out, versions }: RunEnvironment,
): void {
	if (out === undefined) return;
	const folder = RunFolder.create(join(out, unfinishedFolder), { options, versions }, false);
	folder.writeRecording({ history, faults, logs: () => logsOf(cluster) });
	folder.close();
}

/** The record of a run that could not finish because of an error in its environment. */
export function failedRun(planned: PlannedRun, error: unknown, millis: number): CampaignRun {
	return { ...describe(planned), ...failed(error, null), millis, cpuMs: millis };
}

async function reportOn(
	{ options, project }: PlannedRun,
	batch: TrialBatch,
	{ out: _, ...quiet }: RunEnvironment,
): Promise<FaultPointReport> {
	const { announced: __, ...reported } = batch;
	return { options, project, ...reported, ...(await runBatch(options, batch, { ...quiet, runtime: untraced })) };
}

async function execute(planned: PlannedRun, environment: RunEnvironment): Promise<RunRecord> {
	const { options, repeats, storedFindings } = planned;
	if (!traitsOf(options.runtime).deterministic) return runTest(options, environment);
	const { out, ...quiet } = environment;
	const record = (): Promise<RunRecord> => runTest(options, { ...environment, runtime: traced });
	const run =
		repeats !== undefined && repeats.result !== 'valid' && storedFindings === undefined
			? await record()
			: await search(planned, environment).catch(async (error) => {
					// The logs of the nodes explain the error.
					if (out !== undefined && !environment.signal?.aborted) await record();
					throw error;
				});
	if (repeats === undefined) return run;
	if (repeats.traceHash !== run.verdict.traceHash)
		throw new NondeterminismError(
			`The run is not deterministic: the same seed gave the trace hash ${repeats.traceHash}, then ${run.verdict.traceHash}. ${await firstDifference(options, quiet)}`,
		);
	compareVerdicts(repeats, run);
	return run;
}

/** The trace of a Linux program costs little beside the program. That of nodes in this thread would slow down every run. */
async function search(planned: PlannedRun, { out, ...quiet }: RunEnvironment): Promise<RunRecord> {
	const { options, storedFindings } = planned;
	const { isLinuxProgram } = programTraitsOf(programOf(partsOf(options, quiet.registry).system));
	if (out === undefined || storedFindings === undefined || !isLinuxProgram)
		return runTest(options, { ...quiet, runtime: untraced });
	let judged: RunRecord | undefined;
	let folder: string | undefined;
	try {
		return await runTest(options, {
			...quiet,
			out,
			runtime: traced,
			onFolder(path) {
				folder = path;
			},
			storesIf(run) {
				judged = run;
				const keys = findingKeysOf({ ...describe(planned), ...judge(run, quiet), millis: 0 });
				return keys.some((key) => !storedFindings.includes(key));
			},
		});
	} catch (error) {
		// A full disk must not take the verdict away.
		if (judged === undefined || !(error instanceof RunFolderError)) throw error;
		if (folder !== undefined) removeRunFolder(folder);
		return judged;
	}
}

/** Runs a test twice more, and says whether a client or a node is the first to act differently. */
async function firstDifference(options: TestOptions, environment: RunEnvironment): Promise<string> {
	const traceOf = async (): Promise<readonly string[]> => {
		let trace = (): Iterable<string> => [];
		const onDeployed = (cluster: Cluster): void => {
			if (isDeterministic(cluster)) trace = () => cluster.trace();
		};
		await runTest(options, { ...environment, runtime: traced, checkers: [], onDeployed });
		return [...trace()];
	};
	const first = await traceOf();
	const second = await traceOf();
	const index = first.findIndex((line, i) => line !== second[i]);
	const events = [first[index], second[index]].flatMap((line): TraceEvent[] => (line ? JSON.parse(line) : []));
	const [event] = index === -1 ? [] : events.toSorted((a, b) => a.time - b.time);
	const ofNodes = 'keep state outside its nodes, read the real clock, or search a folder that contains `--out`?';
	if (event === undefined)
		return `Two further runs were equal. Does a client keep state between runs? Does the system ${ofNodes}`;
	const actor = event.src ?? event.node ?? '';
	const at = `at ${formatDuration(event.time)}`;
	return isClient(actor)
		? `The client ${actor} differed first, ${at}. Does it or its library keep state between runs, or use something outside the simulation?`
		: `The program of ${actor} differed first, ${at}. Does it ${ofNodes}`;
}

interface TraceEvent {
	readonly time: number;
	readonly src?: string;
	readonly node?: string;
}

/** Throws a `NondeterminismError` if equal runs have different verdicts. A checker that timed out in one of them is not compared. */
function compareVerdicts(first: NonNullable<PlannedRun['repeats']>, { verdict: second }: RunRecord): void {
	const before = first.result;
	const after = resultOf(second.valid);
	if (before !== 'unknown' && after !== 'unknown' && before !== after) {
		throw new NondeterminismError(
			`The same history (trace hash ${first.traceHash}) got the verdict ${before}, then ${after}. ` +
				'Does a checker keep state between runs, or depend on anything except the history?',
		);
	}
}

type Description = Pick<
	CampaignRun,
	'project' | 'mix' | 'fault' | 'options' | 'system' | 'workload' | 'nemeses' | 'mutant' | 'runtime' | 'seed' | 'replay'
>;

function describe({ options, project, mix, fault }: PlannedRun): Description {
	const { system, workload, nemeses, mutant, runtime, seed } = options;
	const replay = replayCommand(options);
	return {
		project,
		mix,
		...(fault && { fault }),
		system,
		workload,
		nemeses,
		mutant,
		runtime,
		seed,
		replay,
		options,
	};
}

type Judgement = Omit<CampaignRun, keyof Description | 'millis' | 'cpuMs'>;

function judge(run: RunRecord, { registry }: RunEnvironment): Judgement {
	const { verdict } = run;
	// A late recovery explains why the other checkers are undecided.
	const undecided = [verdict.checkers['recovery'], ...Object.values(verdict.checkers)].find(
		(one) => one?.valid === 'unknown',
	);
	const toReview = reviewItemsOf(verdict);
	const reason = toReview.length > 0 ? reviewReason(toReview) : undecided?.reason;
	// A known bug leaves the user nothing to decide, and other runs may have the same behavior for another reason.
	const isExplained = verdict.valid === 'unknown' && verdict.knownBug !== undefined;
	const triedFaults = triedFaultsIn(run);
	return {
		result: resultOf(verdict.valid),
		reason: verdict.valid === 'unknown' ? (reason ?? null) : null,
		operations: verdict.operations,
		tested: testedIn(run),
		traceHash: verdict.traceHash,
		anomalies: anomaliesOf(verdict),
		...(verdict.knownBug && { knownBug: verdict.knownBug }),
		...(toReview.length > 0 && !isExplained && { toReview }),
		...(verdict.unsimulated && { unsimulated: verdict.unsimulated }),
		...(run.assertions && { assertions: run.assertions }),
		...(triedFaults.length > 0 && { triedFaults }),
		directory: run.directory ?? null,
		text: verdict.valid === true ? null : registry.reports.terminal(run, { color: false }),
	};
}

/** The anomalies of all checkers. */
export function anomaliesOf({ checkers }: Verdict): CampaignRun['anomalies'] {
	return Object.entries(checkers).flatMap(([checker, { anomalies }]) =>
		anomalies.map((anomaly) => {
			const { type, kind, message } = anomaly;
			const behavior = forbiddenBehaviorOf(anomaly);
			return {
				checker,
				type,
				...(kind !== undefined && { kind }),
				...(behavior !== undefined && { behavior }),
				message,
			};
		}),
	);
}

const withoutVerdict = {
	reason: null,
	operations: { ok: 0, fail: 0, info: 0 },
	traceHash: null,
	anomalies: [],
	directory: null,
	text: null,
} as const;

function failed(error: unknown, directory: string | null): Judgement {
	const reason = textOfError(error);
	return {
		...withoutVerdict,
		result: 'error',
		...(error instanceof NondeterminismError && { nondeterministic: true }),
		reason,
		directory,
		text: reason,
	};
}
