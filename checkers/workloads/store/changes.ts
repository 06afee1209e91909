import { type CheckerInput, type Operation, UsageError } from '../../../harness/model/index.ts';

/** A `put` or a `delete` that may have taken effect. */
export interface StoreChange extends Operation {
	/** An operation that begins after this position in the history is executed after it. `Infinity` if there is no such position. */
	readonly ended: number;
}

/** The operations on one key, in the order of their invocations. */
export interface KeyHistory {
	readonly changes: StoreChange[];
	/** The puts that certainly had no effect. */
	readonly refused: Operation[];
	readonly gets: Operation[];
}

/**
 * Splits a history by key. Throws a `UsageError` for an operation of another workload.
 *
 * @param isOrdered whether the store executes requests in the order of their invocations. Otherwise a request whose
 * client has given up may still be executed, until the next crash.
 */
export function historiesByKey({ history, faults }: CheckerInput, isOrdered: boolean): readonly KeyHistory[] {
	const crashes = faults
		.filter(({ type, fault }) => type === 'inject' && fault.kind === 'crash')
		.map(({ time }) => time);
	const lastAt = (time: number): number => countWhile(history.length, (index) => history.event(index).time <= time) - 1;
	const endOf = ({ type, invoked, invokedAt }: Operation): number => {
		const completed = history.columns.partners[invoked]!;
		if (completed < 0) return Number.POSITIVE_INFINITY;
		if (isOrdered) return Math.min(completed, lastAt(invokedAt));
		if (type === 'ok') return completed;
		const crash = crashes.find((time) => time >= history.event(completed).time);
		return crash === undefined ? Number.POSITIVE_INFINITY : lastAt(crash);
	};
	const keys = new Map<string, KeyHistory>();
	for (const operation of history.operations()) {
		const { f, key, type } = operation;
		if (f === 'compact') continue;
		if (!['put', 'delete', 'get'].includes(f) || key === undefined)
			throw new UsageError(`Expected \`compact\`, or \`put\`, \`delete\` or \`get\` with a key, got \`${f}\``);
		const name = JSON.stringify(key);
		if (!keys.has(name)) keys.set(name, { changes: [], refused: [], gets: [] });
		const { changes, refused, gets } = keys.get(name)!;
		if (f === 'get') gets.push(operation);
		else if (type !== 'fail') changes.push({ ...operation, ended: endOf(operation) });
		else if (f === 'put') refused.push(operation);
	}
	return [...keys.values()];
}

/** Counts the indices from 0 for which a condition holds. It must hold for none after the first for which it does not. */
export function countWhile(length: number, holds: (index: number) => boolean): number {
	let low = 0;
	let high = length;
	while (low < high) {
		const middle = (low + high) >> 1;
		if (holds(middle)) low = middle + 1;
		else high = middle;
	}
	return low;
}
