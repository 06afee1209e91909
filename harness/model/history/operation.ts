import type { JsonValue } from '../support/json.ts';

/** An operation for a client: `f` is its function, `key` the object if the workload has several. */
export interface Invocation {
	readonly f: string;
	readonly key?: JsonValue;
	readonly value: JsonValue;
}

/** Checkers assume that no write follows a `final-read`, a `final-drain` or a `final-poll`. */
export function isFinalRead(f: string): boolean {
	return f.startsWith('final-');
}

/**
 * The number that the system has given to a change, such as a revision or a sequence number. For a read, it is that of the
 * change whose value was read. Lists are compared from their first item: `[epoch, counter]`.
 */
export type Version = number | readonly number[];

export const operationOutcomes = ['served', 'refused', 'redirected', 'unavailable', 'error'] as const;

/**
 * What the end of an operation says about the system.
 *
 * - `served`: it has done the work. Every `ok` is served.
 * - `refused`: it works, and has declined by its rules: a lock is taken, or an account is empty.
 * - `redirected`: another node is in charge, or is being elected.
 * - `unavailable`: it has not answered, or cannot serve now.
 * - `error`: it has failed.
 */
export type OperationOutcome = (typeof operationOutcomes)[number];

/** How an operation that is not `ok` has ended. A client that uses `http` gets both fields from its last response. */
export interface OutcomeFields {
	/** Without it, a run without faults shows which failures are ordinary. */
	readonly outcome?: OperationOutcome | undefined;
	/** The HTTP status. It gives `outcome` its default. */
	readonly status?: number | undefined;
}

/**
 * Whether an operation took effect, in Jepsen's terms. The text of `error` only describes it.
 *
 * - `ok`: it took effect, and `value` is its result.
 * - `fail`: it did not take effect and never will.
 * - `info`: nobody knows. It may take effect at any later time, or never. A timeout is always `info`.
 */
export type Completion =
	| { readonly type: 'ok'; readonly value: JsonValue; readonly version?: Version }
	| ({ readonly type: 'fail'; readonly error: string } & OutcomeFields)
	| ({ readonly type: 'info'; readonly error: string } & OutcomeFields);

/** The type of an event in a history: an invocation, or an outcome. */
export type EventType = 'invoke' | Completion['type'];

/** One line of `history.jsonl`. `time` is in nanoseconds since the start of the run. */
export interface HistoryEvent extends OutcomeFields {
	readonly index: number;
	readonly time: number;
	readonly process: number;
	readonly type: EventType;
	readonly f: string;
	readonly key?: JsonValue;
	/** The argument in an `invoke`; the result in an `ok` (a read's value, a cas' `[old, new]`, …). */
	readonly value: JsonValue;
	readonly error?: string;
	readonly version?: Version;
}

/**
 * An invocation with its completion, for checkers.
 *
 * `invoked` and `completed` are positions in the history. They define the order of operations: `a` precedes `b`
 * exactly if `a.completed < b.invoked`. An `info` operation has `completed: Infinity`, because it may take effect at
 * any later time. So does an operation that was still open at the end of the history.
 */
export interface Operation extends OutcomeFields {
	readonly process: number;
	readonly f: string;
	readonly key?: JsonValue;
	readonly input: JsonValue;
	readonly output: JsonValue;
	readonly type: Completion['type'];
	readonly invoked: number;
	readonly completed: number;
	/** Nanoseconds since the start of the run; `completedAt` is `Infinity` for an `info`. */
	readonly invokedAt: number;
	readonly completedAt: number;
	readonly error?: string;
}
