import { zeros } from '../../../harness/model/history/growth.ts';
import type { History, JsonValue } from '../../../harness/model/index.ts';
import { type RecordedStep, stepsOf } from './steps.ts';

/** The outcome of a transaction. */
export const FAIL = 0;
export const OK = 1;
export const INFO = 2;

/** The value of `completed` for a transaction that may take effect at any later time. */
export const NEVER: number = 0x7fffffff;

/** The transactions of a history, in invocation order. All other data refers to them by position. */
export interface RecordedTransactions {
	readonly count: number;
	readonly outcome: Uint8Array;
	/** Positions of the invocation and of the completion in the history; `NEVER` for an unknown outcome. */
	readonly invoked: Int32Array;
	readonly completed: Int32Array;
	readonly process: Float64Array;
	/** Indexed by transaction: its session, numbered from 0. Each process is a session. */
	readonly session: Int32Array;
	readonly sessionCount: number;
	/** The writes of every transaction, and the reads with their results if the outcome is `OK`. */
	readonly steps: readonly (readonly RecordedStep[])[];
	/** The number of events in the history. */
	readonly length: number;
}

/**
 * Returns the operations `txn` of the history. If there are none, returns all operations whose value is a list of
 * steps.
 */
export function recordedTransactions(history: History): RecordedTransactions {
	const { columns } = history;
	const invocations = transactionsIn(history);
	const count = invocations.length;
	const recorded = {
		count,
		outcome: zeros(Uint8Array, count),
		invoked: invocations,
		completed: zeros(Int32Array, count).fill(NEVER),
		process: zeros(Float64Array, count),
		session: zeros(Int32Array, count),
	};
	const sessions = new Map<number, number>();
	const steps: (readonly RecordedStep[])[] = new Array(count);
	for (let transaction = 0; transaction < count; transaction++) {
		const invoked = invocations[transaction]!;
		const partner = columns.partners[invoked]!;
		// A history's `types` column encodes invoke, ok, fail and info, in this order.
		const type = partner === -1 ? 3 : columns.types[partner]!;
		const outcome = type === 1 ? OK : type === 2 ? FAIL : INFO;
		recorded.outcome[transaction] = outcome;
		if (outcome !== INFO) recorded.completed[transaction] = partner;
		const process = columns.processes[invoked]!;
		recorded.process[transaction] = process;
		let session = sessions.get(process);
		if (session === undefined) {
			session = sessions.size;
			sessions.set(process, session);
		}
		recorded.session[transaction] = session;
		steps[transaction] = stepsOf(columns.value(invoked), outcome === OK ? columns.value(partner) : null);
	}
	return { ...recorded, steps, sessionCount: sessions.size, length: history.length };
}

function transactionsIn(history: History): Int32Array {
	const { types, functionIds, functions } = history.columns;
	const txn = functions.indexOf('txn');
	const found = zeros(Int32Array, history.length);
	let count = 0;
	for (let index = 0; index < history.length; index++) {
		if (types[index] !== 0) continue;
		if (txn === -1 ? isListOfSteps(history.columns.value(index)) : functionIds[index] === txn) found[count++] = index;
	}
	return found.slice(0, count);
}

function isListOfSteps(value: JsonValue): boolean {
	return Array.isArray(value) && value.length > 0 && value.every((step) => Array.isArray(step) && step.length >= 2);
}
