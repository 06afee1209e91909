import type { Numbering } from '../../table/numbering.ts';
import { CRASHED, type OperationTable } from '../../table/operations.ts';
import { ValueTable } from '../../table/value-table.ts';
import { describeRow, describeValue } from '../describe-row.ts';
import { withLocalIds } from '../local-ids.ts';
import { illegal, type MonitorDecision, type MonitorEvidence, NONE, undecided } from '../monitor.ts';
import { type Timeline, timelineOf } from '../timeline.ts';

/**
 * The history of each value of a queue, a stack or a priority queue to which every value is added once. All columns
 * are by value and contain positions.
 */
export interface MovedValues {
	readonly count: number;
	/** The rows that added and removed it; `NONE` if no operation is known to have removed it. */
	readonly putRow: Int32Array;
	readonly takeRow: Int32Array;
	/**
	 * The first return of its operations. From this position on it was certainly present, if it had not been removed
	 * again.
	 */
	readonly inFrom: Int32Array;
	/**
	 * The last invocation of its operations. Before this position it had certainly not been removed. `end` if it was
	 * never removed.
	 */
	readonly outFrom: Int32Array;
	/** Whether it was certainly added: its addition returned, or another operation on it did. */
	readonly certain: Uint8Array;
	/** Rows that read it without removing it: the last one by value, and the previous ones by row. */
	readonly lastPeek: Int32Array;
	readonly peekBefore: Int32Array;
	/** Rows that found the object empty. */
	readonly empty: readonly number[];
	/** The rows of crashed removals, whose values are unknown. */
	readonly crashedTakes: readonly number[];
}

/** The codes of functions that `decideMoved` expects. */
export const PUT = 0;
export const TAKE = 1;

/** Collects the history of each value and decides with it, or before that if a violation is obvious. */
export function decideMoved(
	table: OperationTable,
	codes: Uint8Array,
	decide: (values: MovedValues, timeline: Timeline) => MonitorDecision,
): MonitorDecision {
	const timeline = timelineOf(table);
	return withLocalIds(table.values, (ids) => {
		const values = gather(table, codes, ids, timeline);
		return 'outcome' in values ? values : decide(values, timeline);
	});
}

/**
 * Collects the history of each value. Decides simple cases at once. The history does not qualify if a value is added
 * twice, or if null is added, which is also the result of an empty object. It is a violation if a value is removed
 * twice, without having been added, or before.
 */
function gather(
	table: OperationTable,
	codes: Uint8Array,
	ids: Numbering,
	{ invoked, completed, end }: Timeline,
): MovedValues | MonitorDecision {
	const { length, f, input, output } = table;
	const column = (fill: number) => new Int32Array(length + 1).fill(fill);
	const putRow = column(NONE);
	const takeRow = column(NONE);
	const inFrom = column(end);
	const outFrom = column(NONE);
	const lastPeek = column(NONE);
	const peekBefore = new Int32Array(length).fill(NONE);
	const empty: number[] = [];
	const crashedTakes: number[] = [];
	for (let row = 0; row < length; row++) {
		const code = codes[f[row]!]!;
		const crashed = table.completed[row] === CRASHED;
		const id = code === PUT ? input[row]! : output[row]!;
		if (crashed && code !== PUT) {
			if (code === TAKE) crashedTakes.push(row);
			continue;
		}
		if (id === ValueTable.NULL) {
			if (code === PUT) return undecided('null is added, which is also the result of an empty one');
			empty.push(row);
			continue;
		}
		const value = ids.of(id);
		if (code === PUT) {
			if (putRow[value] !== NONE) return undecided(`the value ${describeValue(table, id)} is added twice`);
			putRow[value] = row;
		} else if (code === TAKE) {
			const other = takeRow[value]!;
			if (other !== NONE) return takenTwice(table, putsOf(table, codes, id), other, row);
			takeRow[value] = row;
		} else {
			peekBefore[row] = lastPeek[value]!;
			lastPeek[value] = row;
		}
		inFrom[value] = Math.min(inFrom[value]!, completed[row]!);
		outFrom[value] = Math.max(outFrom[value]!, invoked[row]!);
	}
	const count = ids.count;
	const certain = new Uint8Array(count);
	for (let value = 0; value < count; value++) {
		const put = putRow[value]!;
		const seen = firstSeen(takeRow[value]!, lastPeek[value]!, peekBefore, completed);
		if (put === NONE) return illegal(() => neverPut(table, seen));
		if (seen !== NONE && completed[seen]! < invoked[put]!) {
			return illegal(() => seenBefore(table, seen, put));
		}
		certain[value] = inFrom[value]! < end ? 1 : 0;
		if (takeRow[value] === NONE) outFrom[value] = end;
	}
	return { count, putRow, takeRow, inFrom, outFrom, certain, lastPeek, peekBefore, empty, crashedTakes };
}

/** Returns the operation that returned first among those that removed or read a value. */
function firstSeen(take: number, lastPeek: number, peekBefore: Int32Array, completed: Int32Array): number {
	let first = take;
	for (let row = lastPeek; row !== NONE; row = peekBefore[row]!) {
		if (first === NONE || completed[row]! < completed[first]!) first = row;
	}
	return first;
}

/** The rows that added a value. */
function putsOf({ length, f, input }: OperationTable, codes: Uint8Array, id: number): number[] {
	const puts: number[] = [];
	for (let row = 0; row < length; row++) if (codes[f[row]!] === PUT && input[row] === id) puts.push(row);
	return puts;
}

/** A removal may overlap the second addition of its value, and be invoked before it. */
function takenTwice(table: OperationTable, puts: readonly number[], one: number, other: number): MonitorDecision {
	if (puts.length > 1) {
		return undecided(`the value ${describeValue(table, table.output[one]!)} is added twice`);
	}
	return illegal(() => ({
		rows: [...puts, one, other],
		sentence: `${describeRow(table, one)} and ${describeRow(table, other)} removed the same value, which was added once.`,
		kind: 'duplicate',
	}));
}

function neverPut(table: OperationTable, row: number): MonitorEvidence {
	return {
		rows: [row],
		sentence: `${describeRow(table, row)} returned a value that was never added.`,
		kind: 'invented-value',
	};
}

function seenBefore(table: OperationTable, row: number, put: number) {
	const sentence = `${describeRow(table, row)} returned before ${describeRow(table, put)} was invoked.`;
	return { rows: [row, put], sentence };
}

/** All rows on a value. */
export function rowsOf({ putRow, takeRow, lastPeek, peekBefore }: MovedValues, value: number): number[] {
	const rows = [putRow[value]!];
	if (takeRow[value] !== NONE) rows.push(takeRow[value]!);
	for (let row = lastPeek[value]!; row !== NONE; row = peekBefore[row]!) rows.push(row);
	return rows;
}
