import type { Intervals } from '../../encoding/problem.ts';
import { CRASHED, NONE } from '../../table/operations.ts';
import type { HistoryPart } from '../parts.ts';

/**
 * An operation that returned an outdated revision: a higher one had been returned before it was invoked. No order
 * contains both.
 */
export interface Overtaken {
	/** The row of the operation. */
	readonly row: number;
	/** An operation that had returned before with a higher revision. */
	readonly by: number;
	/** The revisions of both replies. */
	readonly revisions: readonly [stated: number, passed: number];
}

/** The operations with a revision in their reply, sorted by revision. All columns are by their place in this order. */
export interface StatedOrder {
	readonly rows: readonly number[];
	readonly revisions: Float64Array;
}

/** @param statedBy by class: the revision in the replies of its operations, or NaN */
export function orderByRevision({ table, operationClass }: HistoryPart, statedBy: Float64Array): StatedOrder {
	const revisionOf = (row: number) => statedBy[operationClass[row]!]!;
	const rows: number[] = [];
	for (let row = 0; row < table.length; row++) {
		if (table.completed[row] !== CRASHED && !Number.isNaN(revisionOf(row))) rows.push(row);
	}
	rows.sort((a, b) => revisionOf(a) - revisionOf(b) || a - b);
	return { rows, revisions: Float64Array.from(rows, revisionOf) };
}

/**
 * The overtaken operation that returned first, with the clearest evidence among the operations that returned before
 * its invocation.
 */
export function findOvertaken(order: StatedOrder, { table }: HistoryPart): Overtaken | undefined {
	const { invoked, completed, processes } = table;
	const { rows, revisions } = order;
	const firstReturnAbove = returnsAbove(order, table.completed);
	let found = NONE;
	for (const [i, row] of rows.entries()) {
		const isOvertaken = firstReturnAbove[i]! < invoked[row]!;
		if (!isOvertaken) continue;
		if (found === NONE || completed[row]! < completed[rows[found]!]!) found = i;
	}
	if (found === NONE) return undefined;
	const row = rows[found]!;
	const earlier = rows.filter((one, i) => revisions[i]! > revisions[found]! && completed[one]! < invoked[row]!);
	const processOf = (one: number) => processes[invoked[one]!];
	const own = earlier.filter((one) => processOf(one) === processOf(row));
	const candidates = own.length > 0 ? own : earlier;
	const by = candidates.reduce((a, b) => (completed[b]! > completed[a]! ? b : a));
	return { row, by, revisions: [revisions[found]!, revisions[rows.indexOf(by)]!] };
}

/**
 * Narrows the intervals of the operations: each takes effect after the invocation of every operation with a lower
 * revision, and before the return of any with a higher one. No linearization is lost.
 */
export function tighten(part: HistoryPart, order: StatedOrder): Intervals {
	const { rows } = order;
	const invoked = Float64Array.from(part.table.invoked);
	const completed = Float64Array.from(part.table.completed);
	const above = returnsAbove(order, part.table.completed);
	const below = invocationsBelow(order, part.table.invoked);
	for (const [i, row] of rows.entries()) {
		// Positions are integers, and no two may be equal.
		const apart = (i + 1) / (2 * rows.length + 2);
		if (below[i]! > invoked[row]!) invoked[row] = below[i]! + apart;
		if (above[i]! < completed[row]!) completed[row] = above[i]! - apart;
	}
	return { length: part.length, operationClass: part.operationClass, invoked, completed };
}

/** Indexed by place: the first return of an operation with a higher revision. */
function returnsAbove({ rows, revisions }: StatedOrder, completed: ArrayLike<number>): Float64Array {
	const first = new Float64Array(rows.length);
	let above = Number.POSITIVE_INFINITY;
	let from = rows.length;
	for (let i = rows.length - 1; i >= 0; i--) {
		if (revisions[i] !== revisions[from - 1]) {
			for (let j = i + 1; j < from; j++) above = Math.min(above, completed[rows[j]!]!);
			from = i + 1;
		}
		first[i] = above;
	}
	return first;
}

/** Indexed by place: the last invocation of an operation with a lower revision. */
function invocationsBelow({ rows, revisions }: StatedOrder, invoked: ArrayLike<number>): Float64Array {
	const last = new Float64Array(rows.length);
	let below = Number.NEGATIVE_INFINITY;
	let from = 0;
	for (let i = 0; i < rows.length; i++) {
		if (revisions[i] !== revisions[from]) {
			for (let j = from; j < i; j++) below = Math.max(below, invoked[rows[j]!]!);
			from = i;
		}
		last[i] = below;
	}
	return last;
}
