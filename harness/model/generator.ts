import type { HistoryEvent, Invocation } from './history/operation.ts';
import type { Random } from './random.ts';

/** A client process, or the single process that injects and heals faults. */
export type ProcessId = number | 'nemesis';

/** The next operation of a generator: what to do, on which process, and the earliest time. */
export interface Scheduled {
	readonly process: ProcessId;
	/** Nanoseconds since the start of the run. At or after `context.time`. */
	readonly time: number;
	readonly invocation: Invocation;
}

/** A generator's reply to the request for the next operation. */
export type Next =
	/** An operation, and the generator that continues after it. */
	| { readonly type: 'operation'; readonly operation: Scheduled; readonly rest: Generator }
	/**
	 * The generator waits for a free process or a completion, or until the time `until` (nanoseconds since the start
	 * of the run). The caller continues with `rest`.
	 */
	| { readonly type: 'pending'; readonly rest: Generator; readonly until?: number }
	/** The generator is exhausted. */
	| { readonly type: 'exhausted' };

/**
 * Produces the operations of clients and nemeses. A generator is an immutable value: `next` and `update` return its
 * successor. The design is that of Jepsen's `jepsen.generator`.
 */
export interface Generator {
	next(context: GeneratorContext): Next;
	/** Informs the generator of an event: the `invoke` of one of its operations, or a completion. */
	update(context: GeneratorContext, event: GeneratorEvent): Generator;
}

/** An event of the history, or an event of the nemesis, which is not part of the history. */
export type GeneratorEvent = Pick<
	HistoryEvent,
	'time' | 'type' | 'f' | 'key' | 'value' | 'error' | 'outcome' | 'status'
> & {
	readonly process: ProcessId;
};

/** The information that a generator receives with each call. */
export interface GeneratorContext {
	/** Nanoseconds since the start of the run. */
	readonly time: number;
	/** Idle processes, in order; includes `nemesis` if it is idle. */
	readonly freeProcesses: readonly ProcessId[];
	/** All live processes, in order. A retired process is replaced by a new one with a number that is larger by `concurrency`. */
	readonly processes: readonly ProcessId[];
	/** The number of client processes at any time. Process `p` runs on thread `p % concurrency`. */
	readonly concurrency: number;
	readonly random: Random;
	/** Whether a retired process still waits for an answer. @internal */
	readonly hasOpenRequests?: boolean;
	/** The real completions of such requests, by process. The generator has seen an `info` instead. @internal */
	readonly lateCompletions?: ReadonlyMap<ProcessId, GeneratorEvent> | undefined;
	/** The factor by which a burst speeds up clients; 1 by default. */
	readonly rateFactor?: number;
}
