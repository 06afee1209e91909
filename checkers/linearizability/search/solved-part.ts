import type { HistoryPart } from './parts.ts';
import type { Refutation } from './refutation.ts';
import type { Overtaken } from './revisions/stated-order.ts';

/** Whether a part is linearizable, or why that is unknown. */
export type PartOutcome = 'ok' | 'illegal' | 'out-of-time' | 'out-of-memory' | 'too-many-states';

export interface SolvedPart {
	readonly part: HistoryPart;
	readonly outcome: PartOutcome;
	/** The number of expanded configurations, in all attempts. */
	readonly steps: number;
	readonly transitions: number;
	readonly memoryBytes: number;
	/** The proof, if the part is not linearizable. */
	readonly refutation?: Refutation;
	/** Set if the part is not linearizable because revisions in replies contradict real time. */
	readonly overtaken?: Overtaken;
}

export interface SolveLimits {
	/** A `performance.now()` timestamp, in milliseconds. */
	readonly deadline: number;
	readonly memoryBytes: number;
}
