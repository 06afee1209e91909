import { larger, moveToFront, smaller } from '../../table/branchless.ts';
import { NONE } from '../monitor.ts';
import type { Timeline } from '../timeline.ts';

/**
 * The history of each value of a register with unique values: its writer, the previous value if the writer was a cas,
 * and its reads. Value 0 is the initial one. All columns are by value.
 */
export interface ChainedValues {
	readonly count: number;
	/** The row that wrote the value; `NONE` for the initial value, and for values that were never written. */
	readonly writer: Int32Array;
	/** For a value that a cas wrote: the value that it replaced. `NONE` for a plain write. */
	readonly from: Int32Array;
	/** The position of the first return of a read of the value; `NEVER` without reads. */
	readonly firstRead: Int32Array;
	/** The position of the last invocation of a read of the value; -1 without reads. */
	readonly lastRead: Int32Array;
}

export const INITIAL = 0;

/** Later than all positions, and close enough to -1 for `smaller`. */
const NEVER = 2 ** 30;

export function emptyChains(capacity: number): ChainedValues & { count: number } {
	const column = (content: number) => new Int32Array(capacity).fill(content);
	return { count: 0, writer: column(NONE), from: column(NONE), firstRead: column(NEVER), lastRead: column(-1) };
}

/** Records a read of this value. Rows must come in invocation order. */
export function noteRead({ firstRead, lastRead }: ChainedValues, value: number, row: number, timeline: Timeline): void {
	firstRead[value] = smaller(firstRead[value]!, timeline.completed[row]!);
	lastRead[value] = timeline.invoked[row]!;
}

export function isRead({ firstRead }: ChainedValues, value: number): boolean {
	return firstRead[value] !== NEVER;
}

/** Why no order can explain the values. */
export type ChainViolation =
	/** `row` read or compared a value that was never written. */
	| { readonly kind: 'unwritten'; readonly row: number; readonly value: number }
	/** Two cas replaced the same value. */
	| { readonly kind: 'fork'; readonly value: number; readonly next: readonly [number, number] }
	/** Each of these values was derived from another of them. */
	| { readonly kind: 'cycle'; readonly values: readonly number[] }
	/**
	 * `returned` is an operation on the value `later`, and `invoked` one on the value `earlier`, which must come
	 * first. But `returned` returned before `invoked` was invoked.
	 */
	| {
			readonly kind: 'order';
			readonly earlier: number;
			readonly invoked: number;
			readonly later: number;
			readonly returned: number;
	  }
	/** The zones of these two blocks overlap, so neither can come first. */
	| { readonly kind: 'overlap'; readonly blocks: readonly [ChainBlock, ChainBlock] };

/**
 * The value of a plain write, with all values that cas derived from it. The register holds them one directly after
 * the other.
 */
export interface ChainBlock {
	readonly root: number;
	/** The first return and the last invocation of the operations on its values. */
	readonly firstReturn: number;
	readonly lastInvocation: number;
}

/**
 * Decides in linear time whether a register with these values is linearizable (Gibbons and Korach 1997, "Testing
 * shared memories", section 4, for reads and writes; cas is added here).
 *
 * A cas from `a` to `b` connects the values: no other value can come between them. So values form blocks, each a
 * chain that begins with a plain write. A block is correct if no operation on a later value returned before an
 * operation on an earlier value was invoked. Block X must come before block Y if and only if some operation on X
 * returned before some operation on Y was invoked: `r(X) < i(Y)`, with r the first return and i the last invocation.
 * If the blocks cannot be ordered, two of them must each come before the other: on a longer cycle X1, X2, … without
 * such a pair, `r(Xj) >= i(Xj-1) > r(Xj-2)` would hold for every j, which is impossible on a cycle. So it is enough
 * to check pairs. A block with `r < i` is a *forward zone* from r to i. It must neither overlap another forward zone
 * nor contain a *backward zone*, from i to r.
 *
 * Crashed reads have no influence. A crashed write whose value was never read can be ignored. If its value was read,
 * it is treated like any other write, but without a return.
 */
export function findChainViolation(values: ChainedValues, timeline: Timeline): ChainViolation | undefined {
	const neededBy = findNeeds(values, timeline);
	const next = new Int32Array(values.count).fill(NONE);
	return linkChains(values, neededBy, next, timeline) ?? checkBlocks(values, neededBy, next, timeline);
}

/**
 * By value, the reason why the register must have held it: the value itself if its write returned or if it was read,
 * the value that a required cas derived from it, or `NONE` if it need not have been written.
 */
export function findNeeds(values: ChainedValues, { completed, end }: Timeline): Int32Array {
	const { count, writer, from } = values;
	const neededBy = new Int32Array(count).fill(NONE);
	neededBy[INITIAL] = INITIAL;
	for (let start = 0; start < count; start++) {
		const row = writer[start]!;
		if ((row === NONE || completed[row] === end) && !isRead(values, start)) continue;
		let why = start;
		for (let value = start; value !== NONE && neededBy[value] === NONE; value = from[value]!) {
			neededBy[value] = why;
			why = value;
		}
	}
	return neededBy;
}

function linkChains(
	values: ChainedValues,
	neededBy: Int32Array,
	next: Int32Array,
	{ completed }: Timeline,
): ChainViolation | undefined {
	const { count, writer, from, firstRead } = values;
	for (let value = 0; value < count; value++) {
		if (neededBy[value] === NONE) continue;
		if (writer[value] === NONE && value !== INITIAL && isRead(values, value)) {
			return { kind: 'unwritten', row: completed.indexOf(firstRead[value]!), value };
		}
		const source = from[value]!;
		if (source === NONE) continue;
		if (source !== INITIAL && writer[source] === NONE) {
			return { kind: 'unwritten', row: writer[value]!, value: source };
		}
		if (next[source] !== NONE) return findCycle(values, neededBy) ?? fork(source, next[source]!, value);
		next[source] = value;
	}
	return undefined;
}

function fork(value: number, one: number, other: number): ChainViolation {
	return { kind: 'fork', value, next: [one, other] };
}

function checkBlocks(
	values: ChainedValues,
	neededBy: Int32Array,
	next: Int32Array,
	timeline: Timeline,
): ChainViolation | undefined {
	const zones: Zones = { firstReturn: new Int32Array(values.count), lastInvocation: new Int32Array(values.count) };
	/** Indexed by position: `root + 1` of the block whose zone begins there. */
	const beginning = new Int32Array(timeline.end + 1);
	let left = 0;
	for (let value = 0; value < values.count; value++) if (neededBy[value] !== NONE) left++;
	for (let root = 0; root < values.count; root++) {
		if (neededBy[root] === NONE || values.from[root] !== NONE) continue;
		const walked = walkChain(root, values, next, timeline, zones);
		if (typeof walked === 'object') return walked;
		left -= walked;
		const position = smaller(zones.firstReturn[root]!, zones.lastInvocation[root]!);
		if (root !== INITIAL) beginning[position] = root + 1;
	}
	return left > 0 ? findCycle(values, neededBy) : checkZones(beginning, zones);
}

/** Columns by root. */
interface Zones {
	readonly firstReturn: Int32Array;
	readonly lastInvocation: Int32Array;
}

/** Stores the zone of a chain. Returns the number of its values, or the violation in it. */
function walkChain(
	root: number,
	values: ChainedValues,
	next: Int32Array,
	timeline: Timeline,
	zones: Zones,
): number | ChainViolation {
	const { writer, firstRead, lastRead } = values;
	const { invoked, completed, end } = timeline;
	let first = end;
	let last = -1;
	let length = 0;
	for (let value = root; value !== NONE; value = next[value]!) {
		length++;
		const row = writer[value]!;
		const returned = row === NONE ? -1 : completed[row]!;
		if (returned < last) return outOfOrder(last, value, returned, values, timeline);
		last = larger(last, row === NONE ? -1 : invoked[row]!);
		const readReturned = firstRead[value]!;
		if (readReturned < last) return outOfOrder(last, value, readReturned, values, timeline);
		first = smaller(first, smaller(returned, readReturned));
		last = larger(last, lastRead[value]!);
	}
	zones.firstReturn[root] = first;
	zones.lastInvocation[root] = last;
	return length;
}

function outOfOrder(
	last: number,
	later: number,
	returned: number,
	{ writer, from, lastRead }: ChainedValues,
	timeline: Timeline,
): ChainViolation {
	const invoked = timeline.invoked.indexOf(last);
	let earlier = later;
	while (writer[earlier] !== invoked && lastRead[earlier] !== last) earlier = from[earlier]!;
	return { kind: 'order', earlier, invoked, later, returned: timeline.completed.indexOf(returned) };
}

function findCycle({ count, from }: ChainedValues, neededBy: Int32Array): ChainViolation | undefined {
	/** Indexed by value: the number of the first walk that visited it, plus one. */
	const metBy = new Int32Array(count);
	for (let start = 0; start < count; start++) {
		if (neededBy[start] === NONE) continue;
		let value = start;
		for (; value !== NONE && metBy[value] === 0; value = from[value]!) metBy[value] = start + 1;
		if (value !== NONE && metBy[value] === start + 1) return { kind: 'cycle', values: cycleThrough(value, from) };
	}
	return undefined;
}

function cycleThrough(start: number, from: Int32Array): number[] {
	const values = [start];
	for (let value = from[start]!; value !== start; value = from[value]!) values.push(value);
	return values;
}

/** Visits zones in the order of their beginnings. Only forward zones extend beyond the current position. */
function checkZones(beginning: Int32Array, { firstReturn, lastInvocation }: Zones): ChainViolation | undefined {
	const count = moveToFront(beginning);
	// The initial block begins before all positions.
	let openUntil = lastInvocation[INITIAL]!;
	for (let i = 0; i < count; i++) {
		const root = beginning[i]! - 1;
		if (firstReturn[root]! < openUntil) {
			const blocks = [lastInvocation.indexOf(openUntil), root].map((one) => ({
				root: one,
				firstReturn: firstReturn[one]!,
				lastInvocation: lastInvocation[one]!,
			}));
			return { kind: 'overlap', blocks: blocks as [ChainBlock, ChainBlock] };
		}
		openUntil = larger(openUntil, lastInvocation[root]!);
	}
	return undefined;
}
