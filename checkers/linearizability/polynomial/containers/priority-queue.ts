import type { OperationTable } from '../../table/operations.ts';
import { describeRow } from '../describe-row.ts';
import { functionCodes } from '../function-codes.ts';
import { type Monitor, type MonitorEvidence, undecided } from '../monitor.ts';
import type { Timeline } from '../timeline.ts';
import {
	type CriticalIntervals,
	coveringValues,
	criticalIntervals,
	gapsOf,
	lastRowOf,
	showing,
} from './critical-intervals.ts';
import { decideMoved, type MovedValues, rowsOf } from './moved-values.ts';
import { betweenBounds, certainValues, findNeverEmpty, neverEmpty } from './stack.ts';

/**
 * `insert`, `poll` and `peek` of the greatest number (nil if the queue is empty), if no number is inserted twice: O(n
 * log n).
 *
 * A value can be polled or read in a gap in which no greater value is certainly present. If each operation has such a
 * gap, all can take effect: greater values are present for the shortest possible time, and smaller ones do not
 * matter. Crashed polls are treated as for a stack.
 */
export const priorityQueueMonitor: Monitor = {
	decide(table, initial) {
		const codes = functionCodes(table, ['insert', 'poll', 'peek']);
		if (codes === undefined) return undecided('it has other operations than insert, poll and peek');
		if (!Array.isArray(initial) || initial.length > 0) return undecided('it is not initially empty');
		if (table.f.some((f, row) => codes[f] === 0 && typeof numberIn(table, row) !== 'number')) {
			return undecided('a value is inserted that is not a number');
		}
		return decideMoved(table, codes, (values, timeline) =>
			betweenBounds(values, timeline, (takenFrom) => check(table, values, timeline, takenFrom)),
		);
	},
};

function numberIn({ values, input }: OperationTable, row: number) {
	return values.value(input[row]!);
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
	const priority = (value: number) => numberIn(table, values.putRow[value]!) as number;
	const greatestFirst = certain.sort((a, b) => priority(b) - priority(a));
	const free = new FreeGaps(timeline.end);
	for (const [rank, value] of greatestFirst.entries()) {
		for (const row of rowsOf(values, value)) {
			if (row === values.putRow[value]) continue;
			const [from, to] = gapsOf(row, value, values, timeline);
			if (free.next(from) <= to) continue;
			return () => passedOver(table, row, value, greatestFirst.slice(0, rank), values, timeline, intervals);
		}
		free.occupy(intervals.from[value]!, intervals.to[value]!);
	}
	return undefined;
}

function passedOver(
	table: OperationTable,
	row: number,
	value: number,
	greater: readonly number[],
	values: MovedValues,
	timeline: Timeline,
	intervals: CriticalIntervals,
): MonitorEvidence {
	const [from, to] = gapsOf(row, value, values, timeline);
	const covering = from <= to ? coveringValues(greater, intervals, from, to) : [];
	return {
		rows: showing(values, [value, ...covering], timeline, timeline.completed[row]!),
		sentence: `${describeRow(table, row)} ignored a greater value: at every moment of the call, one was present.`,
	};
}

/** The gaps without a greater value, found by union-find. */
class FreeGaps {
	/** Indexed by gap: the gap itself while it is free, otherwise a later one. */
	readonly #next: Int32Array;

	constructor(end: number) {
		this.#next = Int32Array.from({ length: end + 3 }, (_, gap) => gap);
	}

	/** The first free gap at or after this one. */
	next(gap: number): number {
		let free = gap;
		while (this.#next[free] !== free) free = this.#next[free]!;
		for (let one = gap; one !== free;) {
			const after = this.#next[one]!;
			this.#next[one] = free;
			one = after;
		}
		return free;
	}

	occupy(from: number, to: number): void {
		for (let gap = this.next(from); gap <= to; gap = this.next(gap)) this.#next[gap] = gap + 1;
	}
}
