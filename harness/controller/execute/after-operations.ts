/** What the executor does after the final checks: it waits for a system that does not work yet, and reads its replicas and backups. */
import type { RuntimeError } from '../../runtimes/runtime-error.ts';
import type { ContinueWorkload, Driven } from '../drive/drive-test.ts';
import type { Operator } from '../drive/faults/operator.ts';
import { nodesAfterError } from '../drive/faults/refusal-watch.ts';
import { type ProgramFailure, programFailureOf } from '../drive/program-failure.ts';
import type { RunSpec } from '../plan/run-spec.ts';
import { attemptsIn, type RecoveryAttempt } from '../recover/attempts.ts';
import { awaitRecovery, type RecoveryFacts } from '../recover/await-recovery.ts';
import {
	checkIntegrity,
	type IntegrityFacts,
	type RestoredBackup,
	type RetriedAction,
	restoreBackups,
	retryActions,
} from '../recover/maintenance.ts';
import { testDuplicates } from '../recover/new-operations.ts';
import { staysOverloaded } from '../recover/open-loop.ts';
import type { RecoveringRun } from '../recover/recovering-run.ts';
import { type ReplicaFacts, readReplicas } from '../recover/replicas.ts';
import { withShardRedirects } from '../recover/shards.ts';
import { isWanted, type RunEnvironment } from './environment.ts';

/** The facts of each step, by the name of its result in the verdict. A step that was not wanted, or had nothing to do, is absent. */
interface StepFacts {
	recovery?: RecoveryFacts | undefined;
	replicas?: ReplicaFacts | undefined;
	integrity?: IntegrityFacts | undefined;
	actions?: readonly RetriedAction[];
	backups?: readonly RestoredBackup[];
}

export interface AfterOperations extends Readonly<StepFacts> {
	/** The operations of the history. Empty unless the result `recovery` is wanted, and its wait has come to an end. */
	readonly attempts: readonly RecoveryAttempt[];
	/** For a spec with `openLoop`. */
	readonly staysOverloaded?: boolean;
	/** Set if a program has ended the run during one of the steps. */
	readonly laterFailure?: ProgramFailure & { readonly step: keyof StepFacts };
	/** Set if a wait has ended before its deadline, in a step or before the first one. That step and the later ones have no facts. */
	readonly abandonedWait?: { readonly step: keyof StepFacts | 'background-work'; readonly error: RuntimeError };
}

interface DrivenRun {
	readonly spec: RunSpec;
	readonly environment: RunEnvironment;
	readonly driven: Driven;
	/** Undefined if the cluster has not started. */
	readonly operator?: Operator | undefined;
	readonly continueWorkload?: ContinueWorkload | undefined;
	/** False if a run with `steps` has given up its remaining steps. */
	readonly isComplete: boolean;
	isAlreadyInvalid(): Promise<boolean>;
}

export async function afterOperations(
	run: RecoveringRun,
	{ spec, environment, driven, operator, continueWorkload, isComplete, isAlreadyInvalid }: DrivenRun,
): Promise<AfterOperations> {
	const { workLimit } = run;
	if (workLimit.error !== undefined)
		return { attempts: [], abandonedWait: { step: 'background-work', error: workLimit.error } };
	if (spec.timetable !== undefined) return { attempts: [] };
	const recorded = isWanted(environment, 'recovery') ? attemptsIn(run.history, run.test, driven.homes) : [];
	const attempts = withShardRedirects(recorded, run.faults);
	if (spec.openLoop !== undefined)
		return { attempts, staysOverloaded: await staysOverloaded(spec.openLoop, run, attempts) };

	const facts: StepFacts = {};
	let step: keyof StepFacts = 'recovery';
	const observe = async <Step extends keyof StepFacts>(name: Step, task: () => Promise<StepFacts[Step]>) => {
		step = name;
		if (!isWanted(environment, name)) return;
		const observed = await task();
		if (workLimit.error !== undefined) throw workLimit.error;
		facts[name] = observed;
	};
	try {
		await observe('recovery', () => awaitRecovery(run, { attempts, spec, mustBeReady: !isComplete, isAlreadyInvalid }));
		const { recovery } = facts;
		const isWhole = operator !== undefined && isComplete && recovery?.hasRecovered !== false;
		if (isWhole) await observe('replicas', () => readReplicas(run, operator, recovery?.emptied));
		// New operations may overwrite a difference between the replicas.
		if (recovery && continueWorkload)
			await observe('recovery', async () => ({
				...recovery,
				...(await testDuplicates(run, recovery, attempts, continueWorkload)),
			}));
		if (!isWhole) return { attempts, ...facts };
		await observe('integrity', () => checkIntegrity(run, operator));
		const afterError = recovery?.hasRestartedAfterErrors ? [] : nodesAfterError(run.faults);
		await observe('actions', () => retryActions(run, operator, spec.finalActions ?? operator.failing(), afterError));
		// A restore may replace the data, so it comes last.
		await observe('backups', () => restoreBackups(run, operator));
		return { attempts, ...facts };
	} catch (error) {
		if (workLimit.error !== undefined && error === workLimit.error)
			return {
				attempts: 'recovery' in facts ? attempts : [],
				...facts,
				abandonedWait: { step, error: workLimit.error },
			};
		const failure = programFailureOf(error, run.cluster.clock.now());
		if (failure === undefined) throw error;
		return { attempts, ...facts, laterFailure: { ...failure, step } };
	}
}
