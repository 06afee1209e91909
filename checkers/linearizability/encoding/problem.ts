import { moveToFront } from '../table/branchless.ts';
import { CRASHED } from '../table/operations.ts';
import type { Transitions } from './transition-data.ts';

/** The intervals of operations, in columns. All positions come from one clock, and no two are equal. */
export interface Intervals {
	readonly length: number;
	/** The operation's class in `InternedModel`. */
	readonly operationClass: ArrayLike<number>;
	readonly invoked: ArrayLike<number>;
	/** `CRASHED` or more for a crashed operation: it may take effect at any time after its invocation, or never. */
	readonly completed: ArrayLike<number>;
}

/** The history of one object in the format of the kernel. `kernel/assembly/problem.ts` explains the terms. */
export interface KernelProblem {
	/** The number of completing operations. Their ranks follow the order of their returns. */
	readonly length: number;
	/** Indexed by rank: the row in the intervals. */
	readonly rowOf: Int32Array;
	readonly classOf: Int32Array;
	readonly slotOf: Int32Array;
	readonly slotCount: number;
	/** Indexed by rank: the first rank that returns after the operation's invocation. */
	readonly entersAt: Int32Array;
	readonly invocationOrder: Int32Array;
	readonly invokedBefore: Int32Array;
	readonly crashedClass: Int32Array;
	readonly crashedStart: Int32Array;
	readonly crashedFrom: Int32Array;
	/** Indexed by entry of `crashedFrom`: the row in the intervals. */
	readonly crashedRow: Int32Array;
	readonly crashedGroup: Int32Array;
	readonly crashedFlags: Int32Array;
}

/** Flags of a crashed class, with the numbers of the kernel. */
export const STRONG = 1;
export const COUNTED = 2;

/**
 * Prepares operations for the kernel. Skips crashed operations that are read-only or were invoked after the last
 * return, because they cannot matter.
 */
export function layOut(intervals: Intervals, transitions: Transitions): KernelProblem {
	const rows = rowsByInvocation(intervals);
	const rowOf = rowsByReturn(intervals, rows);
	const window = layOutWindow(intervals, rows, rowOf);
	return {
		length: rowOf.length,
		rowOf,
		classOf: classesOf(rowOf, intervals),
		...window,
		...layOutCrashed(window.crashed, intervals, transitions),
	};
}

function classesOf(rowOf: Int32Array, { operationClass }: Intervals): Int32Array {
	const classes = new Int32Array(rowOf.length);
	for (let rank = 0; rank < rowOf.length; rank++) classes[rank] = operationClass[rowOf[rank]!]!;
	return classes;
}

function rowsByInvocation({ length, invoked }: Intervals): Int32Array {
	const rows = new Int32Array(length);
	let isSorted = true;
	for (let row = 0; row < length; row++) {
		rows[row] = row;
		if (row > 0 && invoked[row - 1]! > invoked[row]!) isSorted = false;
	}
	return isSorted ? rows : rows.sort((a, b) => invoked[a]! - invoked[b]!);
}

/** The rows of completing operations, in the order of their returns. */
function rowsByReturn({ completed, invoked }: Intervals, rows: Int32Array): Int32Array {
	const completing = new Int32Array(rows.length);
	const first = rows.length > 0 ? invoked[rows[0]!]! : 0;
	let count = 0;
	let last = first;
	let areWhole = Number.isInteger(first);
	for (let i = 0; i < rows.length; i++) {
		const row = rows[i]!;
		const position = completed[row]!;
		if (position >= CRASHED) continue;
		completing[count++] = row;
		if (position > last) last = position;
		areWhole &&= Number.isInteger(position);
	}
	const found = completing.subarray(0, count);
	// Positions are usually integers in a small range, so they can be bucketed instead of sorted.
	if (areWhole && last - first < 16 * rows.length + 64) return sortByPlace(found, completed, first, last);
	return found.sort((a, b) => completed[a]! - completed[b]!);
}

function sortByPlace(rows: Int32Array, completed: ArrayLike<number>, first: number, last: number): Int32Array {
	/** Indexed by place: the row + 1, or 0. */
	const at = new Int32Array(last - first + 1);
	for (let i = 0; i < rows.length; i++) at[completed[rows[i]!]! - first] = rows[i]! + 1;
	moveToFront(at);
	for (let i = 0; i < rows.length; i++) rows[i] = at[i]! - 1;
	return rows;
}

/** Walks over invocations and returns in time order, and assigns the lowest free slot to each operation. */
function layOutWindow({ invoked, completed, length }: Intervals, rows: Int32Array, rowOf: Int32Array) {
	const rankOf = new Int32Array(length).fill(-1);
	for (let rank = 0; rank < rowOf.length; rank++) rankOf[rowOf[rank]!] = rank;
	const invocationOrder = new Int32Array(rowOf.length);
	const slotOf = new Int32Array(rowOf.length);
	const entersAt = new Int32Array(rowOf.length);
	const invokedBefore = new Int32Array(rowOf.length);
	const crashed: { readonly row: number; readonly from: number }[] = [];
	const freeSlots: number[] = [];
	let slotCount = 0;
	let next = 0;
	let count = 0;
	for (let rank = 0; rank < rowOf.length; rank++) {
		const returned = completed[rowOf[rank]!]!;
		for (; next < length; next++) {
			const row = rows[next]!;
			if (invoked[row]! > returned) break;
			const entering = rankOf[row]!;
			if (entering === -1) crashed.push({ row, from: rank });
			else {
				slotOf[entering] = freeSlots.pop() ?? slotCount++;
				entersAt[entering] = rank;
				invocationOrder[count++] = entering;
			}
		}
		invokedBefore[rank] = count;
		freeSlots.push(slotOf[rank]!);
	}
	return { invocationOrder, slotOf, entersAt, invokedBefore, slotCount, crashed };
}

function layOutCrashed(
	crashed: readonly { readonly row: number; readonly from: number }[],
	{ operationClass }: Intervals,
	transitions: Transitions,
) {
	const byClass = new Map<number, { readonly row: number; readonly from: number }[]>();
	for (const one of crashed) {
		const classId = operationClass[one.row]!;
		if (transitions.isReadOnly(classId)) continue;
		const group = byClass.get(classId);
		if (group === undefined) byClass.set(classId, [one]);
		else group.push(one);
	}
	const { classes, groups } = groupClasses([...byClass.keys()], transitions);
	const members = classes.map((classId) => byClass.get(classId) ?? []);
	const crashedStart = new Int32Array(classes.length + 1);
	for (const [i, { length }] of members.entries()) crashedStart[i + 1] = crashedStart[i]! + length;
	const flat = members.flat();
	return {
		crashedClass: Int32Array.from(classes),
		crashedStart,
		crashedFrom: Int32Array.from(flat, ({ from }) => from),
		crashedRow: Int32Array.from(flat, ({ row }) => row),
		crashedGroup: groups,
		crashedFlags: Int32Array.from(classes, (id) => COUNTED | (transitions.isBlind(id) ? STRONG : 0)),
	};
}

/** Groups classes that leave the same state, with the blind one first: it is possible whenever another one is. */
function groupClasses(classes: readonly number[], transitions: Transitions) {
	const named = classes.map((id, i) => {
		const target = transitions.target(id);
		return {
			id,
			name: target === undefined ? `class ${i}` : `target ${target}`,
			weak: transitions.isBlind(id) ? 0 : 1,
		};
	});
	const numbers = new Map<string, number>();
	for (const { name } of named) if (!numbers.has(name)) numbers.set(name, numbers.size);
	const group = ({ name }: { readonly name: string }) => numbers.get(name)!;
	const sorted = named.toSorted((a, b) => group(a) - group(b) || a.weak - b.weak);
	return { classes: sorted.map(({ id }) => id), groups: Int32Array.from(sorted, group) };
}
