import { type MonitorEvidence, NONE } from '../monitor.ts';
import type { Timeline } from '../timeline.ts';
import { type MovedValues, rowsOf } from './moved-values.ts';

/**
 * The gaps in which each value was certainly present: `from[value]` to `to[value]`, none if `to < from`. In every
 * order, the value was added before and removed after these gaps.
 */
export interface CriticalIntervals {
	readonly from: Int32Array;
	readonly to: Int32Array;
}

/**
 * Values without a known removal stay until the end. Crashed removals may have taken them after the position
 * `takenFrom`.
 */
export function criticalIntervals(
	{ count, inFrom, outFrom, takeRow }: MovedValues,
	{ invoked, end }: Timeline,
	lastSeen: (value: number) => number,
	takenFrom?: number,
): CriticalIntervals {
	const to = new Int32Array(count);
	for (let value = 0; value < count; value++) {
		if (takeRow[value] !== NONE) to[value] = outFrom[value]! - 1;
		else if (takenFrom === undefined) to[value] = end;
		else to[value] = Math.max(takenFrom, invoked[lastSeen(value)]!) - 1;
	}
	return { from: inFrom, to };
}

/** The last row on a value in invocation order. */
export function lastRowOf({ putRow, takeRow, lastPeek }: MovedValues, value: number): number {
	return Math.max(putRow[value]!, takeRow[value]!, lastPeek[value]!);
}

/** The gaps in which an operation on a value can have taken effect, given the other operations on this value. */
export function gapsOf(
	row: number,
	value: number,
	{ putRow, takeRow, inFrom, outFrom }: MovedValues,
	{ invoked, completed }: Timeline,
): readonly [from: number, to: number] {
	const began = invoked[row]!;
	if (row === putRow[value]) return [began, inFrom[value]! - 1];
	const returned = completed[row]!;
	if (row === takeRow[value]) return [Math.max(began, outFrom[value]!), returned - 1];
	const put = invoked[putRow[value]!]!;
	const take = takeRow[value]!;
	return [Math.max(began, put), Math.min(returned, take === NONE ? returned : completed[take]!) - 1];
}

/** Indexed by gap: the number of values that were certainly present. */
export function coverage(values: Iterable<number>, { from, to }: CriticalIntervals, end: number): Int32Array {
	const covers = new Int32Array(end + 2);
	for (const value of values) {
		const first = from[value]!;
		const after = to[value]! + 1;
		if (first >= after) continue;
		covers[first] = covers[first]! + 1;
		covers[after] = covers[after]! - 1;
	}
	for (let gap = 1; gap < covers.length; gap++) covers[gap] = covers[gap]! + covers[gap - 1]!;
	return covers;
}

/**
 * The smallest number of these values that together cover all gaps from `first` to `last`: at each step the value
 * that stays longest. They must cover the range.
 */
export function coveringValues(
	values: readonly number[],
	{ from, to }: CriticalIntervals,
	first: number,
	last: number,
): number[] {
	const chosen: number[] = [];
	for (let gap = first; gap <= last;) {
		let best = NONE;
		for (const value of values) {
			if (from[value]! > gap || to[value]! < gap) continue;
			if (best === NONE || to[value]! > to[best]!) best = value;
		}
		if (best === NONE) throw new Error(`Expected something to cover gap ${gap} of ${first} to ${last}`);
		chosen.push(best);
		gap = to[best]! + 1;
	}
	return chosen;
}

/** The rows that prove that a value was present. Excludes crashed removals, which may have taken it, and peeks. */
export function showing(
	values: MovedValues,
	chosen: readonly number[],
	{ invoked }: Timeline,
	until: number,
): MonitorEvidence['rows'] {
	const rows = chosen.flatMap((value) => rowsOf(values, value));
	return [...rows, ...values.crashedTakes.filter((row) => invoked[row]! < until)];
}
