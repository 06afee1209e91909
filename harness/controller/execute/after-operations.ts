/** What the executor does after the last operation: it waits for a system that does not work yet, and reads its replicas and backups. */
import type { Cluster } from '../../runtimes/cluster.ts';
import type { Driven } from '../drive/drive-test.ts';
import { type ProgramFailure, programFailureOf } from '../drive/program-failure.ts';
import type { RunPlan } from '../plan/plan-run.ts';
import type { RunSpec } from '../plan/run-spec.ts';
import { isQuiet } from '../plan/silence.ts';
import { type AfterRun, checkAfterRun } from '../recover/after-run.ts';
import { attemptsIn, type RecoveryAttempt } from '../recover/attempts.ts';
import { awaitEndOfErrors, type ProbedErrors } from '../recover/await-errors.ts';
import { awaitRecovery, type RecoveryOutcome } from '../recover/await-recovery.ts';
import { staysOverloaded } from '../recover/open-loop.ts';
import { Prober } from '../recover/prober.ts';
import { isWanted, type RecordedEvents, type RunEnvironment } from './environment.ts';

export interface AfterOperations {
	/** The operations of the history. Empty unless the result `recovery` is wanted. */
	readonly attempts: readonly RecoveryAttempt[];
	/** Undefined if there was no outage to wait for. */
	readonly recovery: RecoveryOutcome | undefined;
	/** The errors that were unfinished at the end of the history. */
	readonly probedErrors?: readonly ProbedErrors[];
	/** For a spec with `openLoop`. */
	readonly staysOverloaded?: boolean;
	readonly afterRun: AfterRun;
}

interface DrivenRun {
	readonly spec: RunSpec;
	readonly environment: RunEnvironment;
	readonly plan: RunPlan;
	readonly cluster: Cluster;
	readonly recorded: RecordedEvents;
	readonly end: Driven | ProgramFailure;
}

export async function afterOperations(run: DrivenRun): Promise<AfterOperations> {
	const { spec, environment, plan, cluster, recorded, end } = run;
	const { test, recordingRun } = plan;
	const { history, faults } = recorded;
	const nothing = { attempts: [], recovery: undefined, afterRun: { results: {} } };
	if ('error' in end || spec.timetable !== undefined) return nothing;
	const waits = isWanted(environment, 'recovery');
	const attempts = waits ? attemptsIn(history, test) : [];
	const { patience, onRecoveryWait: onWait } = environment;
	const probing = { test, cluster, attempts, faults, patience, prober: new Prober(test, cluster, history) };
	if (spec.openLoop !== undefined)
		return { ...nothing, staysOverloaded: await staysOverloaded(spec.openLoop, probing) };

	const mustBeReady = recordingRun?.isComplete === false;
	const recovery = waits ? await awaitRecovery({ ...probing, mustBeReady, onWait }) : undefined;
	const waited = { ...nothing, attempts, recovery };
	const { operator } = end;
	const hasRecovered = (recovery?.end ?? 'recovered') === 'recovered' && !mustBeReady;
	if (operator === undefined || !hasRecovered || test.options.heal === 'quorum') return waited;

	let probedErrors: readonly ProbedErrors[] = [];
	try {
		const exitTimes = cluster.exits().map(({ time }) => time);
		// In a quiet run, nobody knows how long errors have lasted.
		if (!isQuiet(test.options)) probedErrors = await awaitEndOfErrors({ ...probing, exitTimes });
	} catch (error) {
		const failure = programFailureOf(error, cluster.clock.now());
		if (failure === undefined) throw error;
		return { ...waited, afterRun: { results: {}, failure } };
	}
	const recovered = { system: test.system, workload: test.workload, cluster, operator, history, faults };
	return { ...waited, probedErrors, afterRun: await checkAfterRun(recovered, (name) => isWanted(environment, name)) };
}
