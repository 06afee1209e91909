import type { Generator, GeneratorEvent, NodeId, TestOptions, Workload } from '../../model/index.ts';
import type { DeterministicCluster } from '../../runtimes/simulation/deterministic-cluster.ts';
import type { Restarts } from './restarts.ts';
import type { TourActions } from './tour-actions.ts';
import type { Work } from './work.ts';

/** One step of a tour. It begins when all operations of the previous step have completed. */
export interface Step {
	readonly generator: Generator;
	/** Whether the step runs to its end even if a fault strikes. */
	readonly isAtomic?: boolean;
}

/** A sequence of steps, written as a JavaScript generator function. Each `yield` returns the completions of its step. */
export type Script<Result = void> = globalThis.Generator<Step, Result, readonly GeneratorEvent[]>;

/** What the scripts of a tour work with. */
export interface TourContext {
	readonly options: TestOptions;
	readonly workload: Workload;
	readonly cluster: Pick<DeterministicCluster, 'unreadyNodes' | 'startingNodes' | 'startNanos'>;
	readonly work: Work;
	readonly restarts: Restarts;
	readonly actions: TourActions;
	readonly startLimit: StartLimit;
	/** Whether to skip repeated reads and the last writes. A value that appears late then looks lost, so it must not accuse. */
	readonly isQuick: boolean;
	/** The nodes that the tour restarts until a fault strikes: one of each role. */
	readonly nodes: readonly NodeId[];
}

/** When a tour stops waiting for a node that does not start. */
export interface StartLimit {
	readonly waitMs: number;
	readonly failedStarts: number;
}
