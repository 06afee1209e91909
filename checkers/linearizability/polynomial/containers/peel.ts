import { NONE } from '../monitor.ts';
import type { Timeline } from '../timeline.ts';
import { type CriticalIntervals, gapsOf } from './critical-intervals.ts';
import { type MovedValues, rowsOf } from './moved-values.ts';
import { CoverTree, IntervalTree } from './segment-tree.ts';

/** If a value has more operations than this, they get their own tree. */
const manyOperations = 16;

/**
 * Returns the values of a stack that no order explains, out of the given ones: none if it is linearizable. O(n log
 * n).
 *
 * An operation is *free* in a gap in which no other value is certainly present, because it may then have the stack to
 * itself. When all operations on a value are free, the value can be removed from the problem, which makes room for
 * others. The value that is removed last goes to the bottom of the stack. The stack is linearizable if and only if
 * all values can be removed (Lee and Mathur 2025, "Efficient decrease-and-conquer linearizability monitoring", on
 * stacks).
 */
export function peel(
	chosen: Iterable<number>,
	values: MovedValues,
	intervals: CriticalIntervals,
	timeline: Timeline,
): number[] {
	const kept = [...chosen].filter((value) => intervals.from[value]! <= intervals.to[value]!);
	return kept.length === 0 ? [] : new Peeling(kept, values, intervals, timeline).run();
}

class Peeling {
	readonly #kept: readonly number[];
	/** Indexed by value: the first of its runs, and the number of its operations that are not free yet. */
	readonly #first: Int32Array;
	readonly #last: Int32Array;
	readonly #left: Int32Array;
	/** Operations in the order in which they begin: their values and runs. */
	readonly #valueAt: Int32Array;
	readonly #begins: Int32Array;
	readonly #ends: Int32Array;
	readonly #atEase: Uint8Array;
	/** Indexed by value: its operations, with a tree if there are many. */
	readonly #own: Map<number, OwnOperations>;
	readonly #all: IntervalTree;
	readonly #covers: CoverTree;
	readonly #who: XorTree;
	/** Indexed by value: the runs in which it is the only present value, linked. */
	readonly #aloneIn: Int32Array;
	readonly #nextAlone: Int32Array;
	readonly #cleared: number[] = [];

	constructor(kept: readonly number[], values: MovedValues, intervals: CriticalIntervals, timeline: Timeline) {
		this.#kept = kept;
		const runOf = numberRuns(kept, intervals, timeline.end);
		const runs = runOf[timeline.end + 1]! + 1;
		this.#first = new Int32Array(values.count);
		this.#last = new Int32Array(values.count);
		this.#left = new Int32Array(values.count);
		const operations: { value: number; begin: number; end: number }[] = [];
		const depth = new Int32Array(runs + 1);
		this.#who = new XorTree(runs + 1);
		for (const value of kept) {
			const first = runOf[intervals.from[value]!]!;
			const last = runOf[intervals.to[value]!]!;
			this.#first[value] = first;
			this.#last[value] = last;
			depth[first] = depth[first]! + 1;
			depth[last + 1] = depth[last + 1]! - 1;
			this.#who.toggle(first, last, value + 1);
			const rows = rowsOf(values, value);
			this.#left[value] = rows.length;
			for (const row of rows) {
				const [from, to] = gapsOf(row, value, values, timeline);
				operations.push({ value, begin: runOf[from]!, end: runOf[to]! });
			}
		}
		for (let run = 1; run <= runs; run++) depth[run] = depth[run]! + depth[run - 1]!;
		this.#covers = new CoverTree(depth.subarray(0, runs));
		operations.sort((a, b) => a.begin - b.begin);
		this.#valueAt = Int32Array.from(operations, ({ value }) => value);
		this.#begins = Int32Array.from(operations, ({ begin }) => begin);
		this.#ends = Int32Array.from(operations, ({ end }) => end);
		this.#atEase = new Uint8Array(operations.length);
		this.#all = new IntervalTree(this.#begins, this.#ends);
		this.#own = groupByValue(this.#valueAt, this.#begins, this.#ends);
		this.#aloneIn = new Int32Array(values.count).fill(NONE);
		this.#nextAlone = new Int32Array(runs).fill(NONE);
	}

	run(): number[] {
		this.#lookForRoom();
		for (let value = this.#cleared.pop(); value !== undefined; value = this.#cleared.pop()) {
			this.#setAside(value);
			this.#lookForRoom();
		}
		return this.#kept.filter((value) => this.#left[value]! > 0);
	}

	/** Finds the runs in which at most one value is present, each once. */
	#lookForRoom(): void {
		for (let run = this.#covers.takeAtMost(1); run !== NONE; run = this.#covers.takeAtMost(1)) {
			const alone = this.#who.at(run) - 1;
			if (alone === NONE) this.#easeAll(run);
			else {
				this.#nextAlone[run] = this.#aloneIn[alone]!;
				this.#aloneIn[alone] = run;
				this.#easeOwn(alone, run);
			}
		}
	}

	#setAside(value: number): void {
		const first = this.#first[value]!;
		const last = this.#last[value]!;
		this.#covers.add(first, last, -1);
		this.#who.toggle(first, last, value + 1);
		for (let run = this.#aloneIn[value]!; run !== NONE; run = this.#nextAlone[run]!) this.#easeAll(run);
	}

	#easeAll(run: number): void {
		for (let one = this.#all.takeMeeting(run, run); one !== NONE; one = this.#all.takeMeeting(run, run))
			this.#ease(one);
	}

	#easeOwn(value: number, run: number): void {
		const { operations, tree } = this.#own.get(value)!;
		if (tree === undefined) {
			for (const one of operations) {
				if (this.#begins[one]! <= run && this.#ends[one]! >= run) this.#easeOnce(one);
			}
			return;
		}
		for (let i = tree.takeMeeting(run, run); i !== NONE; i = tree.takeMeeting(run, run)) this.#easeOnce(operations[i]!);
	}

	#easeOnce(one: number): void {
		if (this.#atEase[one] === 1) return;
		this.#all.take(one);
		this.#ease(one);
	}

	#ease(one: number): void {
		this.#atEase[one] = 1;
		const value = this.#valueAt[one]!;
		this.#left[value] = this.#left[value]! - 1;
		if (this.#left[value] === 0) this.#cleared.push(value);
	}
}

interface OwnOperations {
	readonly operations: readonly number[];
	readonly tree: IntervalTree | undefined;
}

function groupByValue(valueAt: Int32Array, begins: Int32Array, ends: Int32Array): Map<number, OwnOperations> {
	const groups = new Map<number, number[]>();
	for (const [one, value] of valueAt.entries()) {
		const group = groups.get(value);
		if (group === undefined) groups.set(value, [one]);
		else group.push(one);
	}
	const own = new Map<number, OwnOperations>();
	for (const [value, operations] of groups) {
		const pick = (column: Int32Array) => Int32Array.from(operations, (one) => column[one]!);
		const tree = operations.length > manyOperations ? new IntervalTree(pick(begins), pick(ends)) : undefined;
		own.set(value, { operations, tree });
	}
	return own;
}

/** Adjacent gaps with the same present values form a run. Returns the run of each gap. */
function numberRuns(kept: readonly number[], { from, to }: CriticalIntervals, end: number): Int32Array {
	const runOf = new Int32Array(end + 2);
	for (const value of kept) {
		runOf[from[value]!] = 1;
		runOf[to[value]! + 1] = 1;
	}
	runOf[0] = 0;
	for (let gap = 1; gap < runOf.length; gap++) runOf[gap] = runOf[gap]! + runOf[gap - 1]!;
	return runOf;
}

/**
 * A Fenwick tree that returns the XOR of all numbers that cover a position. If only one does, the result is that number
 * (Fenwick 1994).
 */
class XorTree {
	readonly #nodes: Int32Array;

	constructor(size: number) {
		this.#nodes = new Int32Array(size + 2);
	}

	toggle(first: number, last: number, number: number): void {
		this.#toggleFrom(first, number);
		this.#toggleFrom(last + 1, number);
	}

	at(position: number): number {
		let found = 0;
		for (let node = position + 1; node > 0; node -= node & -node) found ^= this.#nodes[node]!;
		return found;
	}

	#toggleFrom(position: number, number: number): void {
		for (let node = position + 1; node < this.#nodes.length; node += node & -node) {
			this.#nodes[node] = this.#nodes[node]! ^ number;
		}
	}
}
