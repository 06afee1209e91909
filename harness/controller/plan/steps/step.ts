import type { Generator, GeneratorEvent, NodeId, TestOptions, Workload } from '../../../model/index.ts';
import type { DeterministicCluster } from '../../../runtimes/simulation/deterministic-cluster.ts';
import type { Restarts } from './restarts.ts';
import type { StepActions } from './step-actions.ts';
import type { Work } from './work.ts';

/** One step of a recording run. It begins when all operations of the previous step have completed. */
export interface RecordingStep {
	readonly generator: Generator;
	/** Whether the step runs to its end even if a fault is injected. */
	readonly isAtomic?: boolean;
}

/** A sequence of steps, written as a JavaScript generator function. Each `yield` returns the completions of its step. */
export type RecordingScript<Result = void> = globalThis.Generator<RecordingStep, Result, readonly GeneratorEvent[]>;

/** What the scripts of a recording run work with. */
export interface StepContext {
	readonly options: TestOptions;
	readonly workload: Workload;
	readonly cluster: Pick<DeterministicCluster, 'unreadyNodes' | 'startingNodes' | 'startNanos'>;
	readonly work: Work;
	readonly restarts: Restarts;
	readonly actions: StepActions;
	readonly startLimit: StartLimit;
	/** The nodes that the recording run restarts until a fault is injected: one of each role. */
	readonly nodes: readonly NodeId[];
}

/** When a recording run stops waiting for a node that does not start. */
export interface StartLimit {
	readonly waitMs: number;
	readonly failedStarts: number;
}

/** How soon a run gives up on a system that is down. By default it waits for minutes, which costs dozens of starts. */
export interface Patience {
	/** The number of consecutive failed starts of a node. */
	readonly failedStarts?: number;
	/** How long a start or a recovery may take, in milliseconds. The node then gets no further restart. */
	readonly startWaitMs?: number;
	/** How long background work may stall, in milliseconds. */
	readonly workWaitMs?: number;
	/** See `SimulationSettings.recoveryBusyMsMax`. */
	readonly busyMsMax?: number;
}

/** Gives up on a node that has exited at two starts in a row. */
export const littlePatience: Patience = { failedStarts: 2 };
