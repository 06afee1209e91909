import type { OperationTable } from '../../table/operations.ts';
import { describeRow, describeValue } from '../describe-row.ts';
import { functionCodes } from '../function-codes.ts';
import { illegal, type Monitor, type MonitorDecision, type MonitorEvidence, ok, undecided } from '../monitor.ts';
import type { Timeline } from '../timeline.ts';
import {
	type CriticalIntervals,
	coverage,
	coveringValues,
	criticalIntervals,
	lastRowOf,
	showing,
} from './critical-intervals.ts';
import { decideMoved, type MovedValues } from './moved-values.ts';
import { peel } from './peel.ts';
import { smallestBad } from './quick-xplain.ts';

/**
 * `push`, `pop` and `peek` (nil if the stack is empty), if no value is pushed twice: O(n log n); see `peel`.
 *
 * Crashed pops are difficult, because each may have removed any remaining value. If the stack is linearizable without
 * them, it is linearizable. If it is not linearizable even when every remaining value may have been removed since the
 * first of them was invoked, it is not linearizable. Between these bounds the search decides.
 */
export const stackMonitor: Monitor = {
	decide(table, initial) {
		const codes = functionCodes(table, ['push', 'pop', 'peek']);
		if (codes === undefined) return undecided('it has other operations than push, pop and peek');
		if (!Array.isArray(initial) || initial.length > 0) return undecided('it is not initially empty');
		return decideMoved(table, codes, (values, timeline) =>
			betweenBounds(values, timeline, (takenFrom) => check(table, values, timeline, takenFrom)),
		);
	},
};

/** Decides with two bounds if removals crashed; see `stackMonitor`. */
export function betweenBounds(
	{ crashedTakes }: MovedValues,
	{ invoked }: Timeline,
	findEvidence: (takenFrom?: number) => (() => MonitorEvidence) | undefined,
): MonitorDecision {
	const ignoring = findEvidence();
	if (ignoring === undefined) return ok;
	const [firstCrashed] = crashedTakes;
	if (firstCrashed === undefined) return illegal(ignoring);
	const optimistic = findEvidence(invoked[firstCrashed]!);
	if (optimistic !== undefined) return illegal(optimistic);
	return undecided('the verdict depends on the values that crashed operations removed');
}

function check(
	table: OperationTable,
	values: MovedValues,
	timeline: Timeline,
	takenFrom?: number,
): (() => MonitorEvidence) | undefined {
	const intervals = criticalIntervals(values, timeline, (value) => lastRowOf(values, value), takenFrom);
	const certain = certainValues(values);
	const full = findNeverEmpty(certain, values, timeline, intervals);
	if (full !== undefined) return () => neverEmpty(table, full, certain, values, timeline, intervals);
	const stuck = peel(certain, values, intervals, timeline);
	if (stuck.length === 0) return undefined;
	return () => {
		const few = smallestBad(stuck, (some) => peel(some, values, intervals, timeline).length > 0);
		const names = few.map((value) => describeValue(table, table.input[values.putRow[value]!]!));
		return {
			rows: showing(values, few, timeline, timeline.end),
			sentence: `The values ${names.join(', ')} cannot have been popped in this order, whatever the order of the pushes.`,
		};
	};
}

/** Values that were certainly added. The others can be ignored. */
export function certainValues({ count, certain }: MovedValues): number[] {
	const values: number[] = [];
	for (let value = 0; value < count; value++) if (certain[value] === 1) values.push(value);
	return values;
}

/** Finds an operation that found the object empty, although it was never empty during the call. */
export function findNeverEmpty(
	certain: readonly number[],
	{ empty }: MovedValues,
	{ invoked, completed, end }: Timeline,
	intervals: CriticalIntervals,
): number | undefined {
	if (empty.length === 0) return undefined;
	const covers = coverage(certain, intervals, end);
	/** Indexed by gap: the first later gap in which the object may be empty. */
	const next = new Int32Array(end + 2).fill(end + 1);
	for (let gap = end; gap >= 0; gap--) next[gap] = covers[gap] === 0 ? gap : next[gap + 1]!;
	return empty.find((row) => next[invoked[row]!]! >= completed[row]!);
}

export function neverEmpty(
	table: OperationTable,
	row: number,
	certain: readonly number[],
	values: MovedValues,
	timeline: Timeline,
	intervals: CriticalIntervals,
): MonitorEvidence {
	const until = timeline.completed[row]!;
	const covering = coveringValues(certain, intervals, timeline.invoked[row]!, until - 1);
	return {
		rows: [row, ...showing(values, covering, timeline, until)],
		sentence: `${describeRow(table, row)} found it empty, but it was never empty during the call.`,
	};
}
