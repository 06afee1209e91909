/** The executor: the only code that deploys a cluster for a test. It records what happens, and judges nothing. */

import { AssertionLog } from '../../model/assertions/assertion-log.ts';
import {
	type FaultEvent,
	History,
	type HistoryEvent,
	type InvariantReport,
	type RefusedFault,
	type RunRecord,
	type UnsimulatedCall,
} from '../../model/index.ts';
import type { Clock, Cluster } from '../../runtimes/cluster.ts';
import type { Exit } from '../../runtimes/exits.ts';
import { AbortedError, EventStarvedError, RuntimeError } from '../../runtimes/runtime-error.ts';
import { hostProcessor } from '../../runtimes/shared/host/processor.ts';
import { isDeterministic } from '../../runtimes/simulation/deterministic-cluster.ts';
import { type ContinueWorkload, type Driven, driveTest } from '../drive/drive-test.ts';
import type { Operator } from '../drive/faults/operator.ts';
import { type ProgramFailure, programFailureOf } from '../drive/program-failure.ts';
import { WorkLimit } from '../drive/work-limit.ts';
import { planRun, type RunPlan } from '../plan/plan-run.ts';
import type { RunSpec } from '../plan/run-spec.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import { attemptsIn } from '../recover/attempts.ts';
import { type FinalCheckFacts, FinalChecks, hasPassedAfterWait } from '../recover/final-checks.ts';
import { awaitFinalReads } from '../recover/final-reads.ts';
import { awaitMembers, type MemberFacts } from '../recover/members.ts';
import { awaitedOutagesOf } from '../recover/outages.ts';
import type { RecoveringRun } from '../recover/recovering-run.ts';
import { withShardRedirects } from '../recover/shards.ts';
import type { RunFolder } from '../store/run-folder.ts';
import { type AfterOperations, afterOperations } from './after-operations.ts';
import { deploy, type EventLimits } from './deploy.ts';
import { type RecordedEvents, type RunEnvironment, unobserved } from './environment.ts';
import { type Logs, logsOf } from './logged-errors.ts';
import { OperationPhases } from './run-phases.ts';

/** Everything that the executor has recorded about a run. Secrets are not masked. */
export interface RecordedRun extends RecordedEvents, ClusterFacts, AfterOperations {
	readonly spec: RunSpec;
	readonly test: PreparedTest;
	readonly refusedFaults: readonly RefusedFault[];
	readonly assertions: Pick<AssertionLog, 'failed' | 'reached'>;
	/** How the operations and faults have ended. */
	readonly end: Driven | ProgramFailure;
	/** Undefined if the system has no final checks, or the run has ended before them. */
	readonly finalChecks: FinalCheckFacts | undefined;
	/** When the final operations have begun, in nanoseconds. Undefined in a run with `steps` or without final checks. */
	readonly finalPhaseAt: number | undefined;
	readonly members: MemberFacts | undefined;
	/** The exits that no fault has ordered, from the deployment until the last check. */
	readonly exits: readonly Exit[];
	/** False if servers had not come up after a fault in their first start, so that no operation was run. */
	readonly hasStarted: boolean;
	/** False if a run with `steps` has given up its remaining steps. */
	readonly isComplete: boolean;
	/** For the change `later-crash`: when the crash has been injected, in nanoseconds. Undefined if it was not postponed. */
	readonly postponedCrashAt: number | undefined;
	/** What the nodes had logged before the first operation. */
	readonly startLogs: Logs;
	logs(): Logs;
	trace(): Iterable<string>;
}

/** What the cluster reports when the last operation has ended. */
interface ClusterFacts {
	/** See `RunRecord`. */
	readonly processor: RunRecord['processor'];
	readonly traceHash: string | null;
	readonly invariants: InvariantReport | null;
	readonly usedFiles: readonly string[];
	readonly unsimulated: readonly UnsimulatedCall[];
}

export interface ExecutorEnvironment extends RunEnvironment {
	/** Whether the judge calls a run invalid by what it has recorded before the wait for its recovery. */
	isAlreadyInvalid(run: RecordedRun): Promise<boolean>;
}

/**
 * Executes a run: deploy, run operations and faults, wait for the recovery, shut down. It rejects if the run cannot have a verdict,
 * and with an `AbortedError` if the signal aborts. In both cases the nodes are removed, and the folder has what was recorded.
 */
export async function execute(
	spec: RunSpec,
	test: PreparedTest,
	environment: ExecutorEnvironment,
	folder?: RunFolder,
): Promise<RecordedRun> {
	for (let limits: EventLimits = {}; ; folder?.restart()) {
		try {
			environment.signal?.throwIfAborted();
			return await attempt({ spec, test, environment, folder, limits });
		} catch (error) {
			if (environment.signal?.aborted) throw new AbortedError('Interrupted', { cause: error });
			if (!(error instanceof EventStarvedError)) throw error;
			limits = { eventRealMs: error.eventRealMs };
		}
	}
}

/** The facts of a control run: with its attempts and logs, and without its trace. */
export function withoutCluster(run: RecordedRun): RecordedRun {
	const { spec, test, history, end, assertions } = run;
	const logs = run.logs();
	const homes = 'homes' in end ? end.homes : undefined;
	return {
		...run,
		spec: { options: spec.options },
		// The facts of a recovery refer to the run's own attempts.
		attempts: run.recovery ? run.attempts : withShardRedirects(attemptsIn(history, test, homes), run.faults),
		assertions: { failed: assertions.failed, reached: assertions.reached },
		logs: () => logs,
		trace: () => [],
	};
}

/** An overloaded host may need several attempts, each with a longer limit for an event. */
interface Attempt {
	readonly spec: RunSpec;
	readonly test: PreparedTest;
	readonly environment: ExecutorEnvironment;
	readonly folder: RunFolder | undefined;
	readonly limits: EventLimits;
}

async function attempt(run: Attempt): Promise<RecordedRun> {
	const { spec, environment, folder, limits } = run;
	const recorder = new Recorder(folder);
	const plan = planRun(spec, run.test, environment.patience);
	const { test } = plan;
	recorder.beginWith(plan.past);
	environment.onPlanned?.(plan);
	let clock: Clock | undefined;
	const assertions = new AssertionLog(test.system.assertions ?? [], () => clock?.now() ?? 0);
	const cluster = await deploy(plan, environment, { assertions, directory: folder?.path, limits });
	clock = cluster.clock;
	try {
		if (cluster.image !== undefined) folder?.updateTest({ image: cluster.image });
		const hasStarted = cluster.hasStarted !== false;
		const startLogs = logsOf(cluster);
		const { history, faults, refusedFaults } = recorder;
		const workLimit = new WorkLimit(cluster, test.options);
		const recovering = { test, cluster, history, faults, workLimit, patience: environment.patience };
		using phases = new OperationPhases(test, history, cluster.clock);
		const { end, members, finalChecks, ...access } = await runOperations(run, plan, recovering, recorder, phases);
		// The trace hash ends here, so that it does not depend on the chosen checkers.
		const facts = factsOf(cluster);
		const isComplete = plan.recordingRun?.isComplete !== false;
		const recordedWith = (after: AfterOperations): RecordedRun => ({
			spec,
			test,
			history,
			faults,
			refusedFaults,
			assertions,
			end,
			members,
			finalChecks,
			finalPhaseAt: plan.finalPhase?.reachedAt,
			hasStarted,
			isComplete,
			...facts,
			...after,
			exits: cluster.exits(),
			postponedCrashAt: plan.postponedCrashAt?.(),
			startLogs,
			logs: () => logsOf(cluster),
			trace: () => cluster.trace(),
		});
		const soFar = recordedWith({ attempts: [] });
		if ('error' in end) return soFar;
		const isAlreadyInvalid = () => environment.isAlreadyInvalid(soFar);
		return recordedWith(
			await afterOperations(recovering, { spec, environment, driven: end, isComplete, isAlreadyInvalid, ...access }),
		);
	} finally {
		await storeAndShutDown(cluster, run);
	}
}

interface OperationsEnd {
	readonly end: Driven | ProgramFailure;
	readonly operator?: Operator | undefined;
	readonly continueWorkload?: ContinueWorkload | undefined;
	readonly members?: MemberFacts | undefined;
	readonly finalChecks?: FinalCheckFacts | undefined;
}

/** A failure of a program ends the run. Without a fault and before the first success, it is an error and not an anomaly. */
async function runOperations(
	run: Attempt,
	plan: RunPlan,
	recovering: RecoveringRun,
	recorder: Recorder,
	phases: OperationPhases,
): Promise<OperationsEnd> {
	const { cluster } = recovering;
	const checks = new FinalChecks(recovering);
	try {
		const { driven, operator, membership, repeatFinalOperations, continueWorkload } = await driveTest(plan, {
			...recovering,
			recordEvent(event) {
				phases.saw(event.f);
				recorder.recordEvent(event);
			},
			recordFault: (event) => recorder.recordFault(event),
			onDeployed: () => run.environment.onDeployed?.(cluster, recorder),
			awaitedOutages: (homes) => awaitedOutagesOf(recovering, homes),
			onHealed: () => phases.healed(),
			afterSilence: () => checks.lookAfterSilence(),
		});
		const isCutShort = plan.recordingRun?.isComplete === false || plan.endsWhenHealed;
		if (isCutShort || repeatFinalOperations === undefined) return { end: driven, operator, continueWorkload };
		const members = membership && (await awaitMembers(recovering, membership));
		let end = driven;
		const readAgain = async (): Promise<void> => {
			end = await repeatFinalOperations([...recorder.history.events()]);
		};
		await awaitFinalReads(recovering, readAgain);
		const finalChecks = await checks.run();
		// The work for which a check has waited may have changed what the final operations have read.
		if (finalChecks?.checks.some(hasPassedAfterWait)) await readAgain();
		return { end, operator, continueWorkload, members, finalChecks };
	} catch (thrown) {
		const error = await withStackOfLoop(thrown, run);
		const failure = programFailureOf(error, cluster.clock.now());
		if (failure === undefined || (recorder.faults.length === 0 && recorder.history.count().ok === 0)) throw error;
		return { end: failure };
	}
}

/** A WebAssembly program cannot execute an event twice. So the stack of its infinite loop comes from a replay up to that event. */
async function withStackOfLoop(error: unknown, run: Attempt): Promise<unknown> {
	if (!(error instanceof RuntimeError) || error.event === undefined || run.limits.sampledEvent !== undefined)
		return error;
	const environment = { ...unobserved(run.environment), checkers: [], isAlreadyInvalid: async () => false };
	const replay = { ...run, environment, folder: undefined, limits: { ...run.limits, sampledEvent: error.event } };
	return attempt(replay).then(
		({ end }) => ('error' in end ? end.error : error),
		(located: unknown) => located,
	);
}

function factsOf(cluster: Cluster): ClusterFacts {
	const simulation = isDeterministic(cluster) ? cluster : undefined;
	return {
		traceHash: cluster.traceHash(),
		invariants: cluster.invariants(),
		usedFiles: simulation?.usedFiles() ?? [],
		unsimulated: simulation?.unsimulated() ?? [],
		processor: simulation?.usesBreakpoints() ? hostProcessor() : undefined,
	};
}

async function storeAndShutDown(cluster: Cluster, { folder, environment }: Attempt): Promise<void> {
	try {
		folder?.flush();
		// After an interruption, the user should not have to wait.
		if (environment.signal?.aborted !== true) folder?.writeTrace(cluster.trace());
		// The other runtimes write the logs of their nodes themselves during the run.
		if (isDeterministic(cluster)) {
			for (const node of cluster.nodes) folder?.writeNodeLog(node, cluster.logTail(node, Number.POSITIVE_INFINITY));
		}
	} finally {
		await cluster.shutdown();
	}
}

/** Stores the history and the faults in memory, and writes them to the run's folder during the run. */
class Recorder implements RecordedEvents {
	readonly history: History = new History();
	readonly faults: FaultEvent[] = [];
	readonly refusedFaults: RefusedFault[] = [];
	readonly #folder: RunFolder | undefined;
	#firstId = 0;

	constructor(folder: RunFolder | undefined) {
		this.#folder = folder;
	}

	beginWith(past: RunPlan['past']): void {
		for (const event of past?.history ?? []) this.recordEvent(event);
		for (const event of past?.faults ?? []) this.recordFault(event);
		this.#firstId = this.faults.length;
	}

	recordEvent(event: Omit<HistoryEvent, 'index'>): void {
		const index = this.history.append(event);
		this.#folder?.appendEvent(this.history.event(index));
	}

	recordFault(given: FaultEvent | RefusedFault): void {
		const event = given.type === 'refused' ? given : { ...given, id: given.id + this.#firstId };
		if (event.type === 'refused') this.refusedFaults.push(event);
		else this.faults.push(event);
		this.#folder?.appendFault(event);
	}
}
