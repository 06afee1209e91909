import { nowUnlessInterrupted } from '../../../harness/model/support/interruption.ts';
import { budgetOf, cheapestToEnd, costs, type Multipliers } from './multipliers.ts';
import { excessOf, type Paths } from './paths.ts';

export interface CountingLimits {
	/** The maximum number of partial paths to keep. 64 comparisons count as one path. */
	readonly steps: number;
	/** A `performance.now()` timestamp. */
	readonly deadline: number;
}

export interface Guidance {
	readonly multipliers: Multipliers;
	/** Breaks ties: among partial paths with the same counted uses and the same cost, the search keeps the cheapest by `guide`. */
	readonly guide: Multipliers;
	readonly counted: ReadonlySet<number>;
}

/**
 * Searches for a path to the end that respects the bounds of all counted classes and stays within the budget of all
 * classes. Every linearization does both, so `none` proves that the history has none. Otherwise returns the uses by
 * bound of the path that exceeds the fewest bounds, or undefined if a limit was reached.
 *
 * A partial path is dropped if another one to the same node uses no more of any counted class and costs no more: whatever completes
 * the first also completes the second.
 */
export function constrainedPath(
	paths: Paths,
	{ multipliers, guide, counted }: Guidance,
	limits: CountingLimits,
): Int32Array | 'none' | undefined {
	return new LabelSearch(paths, { multipliers, guide, counted }, limits).run();
}

class LabelSearch {
	readonly #paths: Paths;
	readonly #limits: CountingLimits;
	readonly #cost: Float64Array;
	readonly #guide: Float64Array;
	readonly #togo: Float64Array;
	readonly #budget: number;
	readonly #counts: Counts;
	#comparisons = 0;
	/** Indexed by node: its last label, or -1. */
	readonly #lastOf: Int32Array;
	/** Indexed by label: the previous label of its node; -2 once it is dominated. */
	readonly #before: number[] = [];
	readonly #nodes: number[] = [];
	readonly #used: number[] = [];
	readonly #spent: number[] = [];
	readonly #uses: number[] = [];
	/** Indexed by label: its cost by the guide. */
	readonly #guided: number[] = [];
	readonly #isBeaten: boolean[] = [];
	/** The uses of partial paths, as linked lists: the bound and the previous link. */
	readonly #links: (readonly [bound: number, before: number])[] = [];

	constructor(paths: Paths, { multipliers, guide, counted }: Guidance, limits: CountingLimits) {
		this.#paths = paths;
		this.#limits = limits;
		this.#cost = costs(multipliers, paths);
		this.#guide = costs(guide, paths);
		this.#togo = cheapestToEnd(paths, this.#cost);
		this.#budget = budgetOf(multipliers, paths);
		this.#counts = new Counts(paths, counted);
		this.#lastOf = new Int32Array(this.#togo.length).fill(-1);
	}

	run(): Int32Array | 'none' | undefined {
		const { layers } = this.#paths;
		if (this.#togo[0]! > this.#budget) return 'none';
		this.#arrive(0, 0, 0, -1);
		for (let layer = 0; layer + 1 < layers.length; layer++) {
			if (this.#isSpent() || nowUnlessInterrupted() > this.#limits.deadline) return undefined;
			this.#passLayer(layers[layer]!, layers[layer + 1]!);
		}
		return this.#isSpent() ? undefined : this.#bestAtEnd();
	}

	#isSpent(): boolean {
		return this.#nodes.length + this.#comparisons / 64 > this.#limits.steps;
	}

	/** Processes labels in FIFO order, so that a label that is dominated later is expanded at most once. */
	#passLayer(begin: number, end: number): void {
		const waiting: number[] = [];
		for (let node = begin; node < end; node++) waiting.push(...this.#labelsAt(node));
		for (const label of waiting) {
			if (this.#isBeaten[label] === true) continue;
			if (this.#isSpent()) return;
			const first = this.#nodes.length;
			this.#expand(label);
			for (let one = first; one < this.#nodes.length; one++) if (this.#nodes[one]! < end) waiting.push(one);
		}
	}

	#expand(label: number): void {
		const { edgesOf, to, uses } = this.#paths;
		const node = this.#nodes[label]!;
		const used = this.#used[label]!;
		const spent = this.#spent[label]!;
		for (let edge = edgesOf[node]!; edge < edgesOf[node + 1]!; edge++) {
			const target = to[edge]!;
			const bound = uses[edge]!;
			const sum = bound < 0 ? spent : spent + this.#cost[bound]!;
			if (sum + this.#togo[target]! > this.#budget) continue;
			const more = bound < 0 ? used : this.#counts.withUse(used, bound);
			if (more >= 0) this.#arrive(target, more, sum, bound < 0 ? -1 : bound, label);
		}
	}

	#arrive(node: number, used: number, spent: number, bound: number, from = -1): void {
		const guided = (from < 0 ? 0 : this.#guided[from]!) + (bound < 0 ? 0 : this.#guide[bound]!);
		for (let other = this.#lastOf[node]!; other >= 0; other = this.#before[other]!) {
			if (this.#isBeaten[other] === true) continue;
			this.#comparisons++;
			const otherUsed = this.#used[other]!;
			const otherSpent = this.#spent[other]!;
			if (otherSpent === spent && otherUsed === used) {
				if (this.#guided[other]! <= guided) return;
			} else if (otherSpent <= spent && this.#counts.isAtMost(otherUsed, used)) return;
			if (spent <= otherSpent && this.#counts.isAtMost(used, otherUsed)) this.#isBeaten[other] = true;
		}
		this.#guided.push(guided);
		const label = this.#nodes.length;
		this.#nodes.push(node);
		this.#used.push(used);
		this.#spent.push(spent);
		this.#isBeaten.push(false);
		this.#before.push(this.#lastOf[node]!);
		this.#lastOf[node] = label;
		const links = from < 0 ? -1 : this.#uses[from]!;
		this.#uses.push(bound < 0 ? links : this.#links.push([bound, links]) - 1);
	}

	*#labelsAt(node: number): Generator<number> {
		for (let label = this.#lastOf[node]!; label >= 0; label = this.#before[label]!) {
			if (this.#isBeaten[label] !== true) yield label;
		}
	}

	#bestAtEnd(): Int32Array | 'none' {
		let best: Int32Array | 'none' = 'none';
		let least = Number.POSITIVE_INFINITY;
		for (const label of this.#labelsAt(this.#lastOf.length - 1)) {
			const used = this.#usedBy(label);
			const exceeded = excessOf(used, this.#paths).filter((excess) => excess > 0).length;
			if (exceeded < least) {
				best = used;
				least = exceeded;
			}
		}
		return best;
	}

	#usedBy(label: number): Int32Array {
		const used = new Int32Array(this.#cost.length);
		for (let link = this.#uses[label]!; link >= 0;) {
			const [bound, before] = this.#links[link] as readonly [number, number];
			used[bound]!++;
			link = before;
		}
		return used;
	}
}

/** How many operations of each counted class have been used, as interned lists; list 0 is the empty one. */
class Counts {
	readonly #paths: Paths;
	/** Indexed by crashed class: its place in the lists, or -1. */
	readonly #placeOf: Int32Array;
	readonly #lists: Uint16Array[];
	readonly #numbers = new Map<string, number>();

	constructor(paths: Paths, counted: ReadonlySet<number>) {
		this.#paths = paths;
		this.#placeOf = new Int32Array(paths.boundsOf.length - 1).fill(-1);
		let places = 0;
		for (const one of counted) this.#placeOf[one] = places++;
		this.#lists = [new Uint16Array(places)];
		this.#numbers.set(`${this.#lists[0]}`, 0);
	}

	/** The list with one more use; -1 if no operation is left. */
	withUse(number: number, bound: number): number {
		const { classOf, boundsOf } = this.#paths;
		const crashedClass = classOf[bound]!;
		const place = this.#placeOf[crashedClass]!;
		if (place < 0) return number;
		const list = this.#lists[number]!.slice();
		const available = bound - boundsOf[crashedClass]! + 1;
		if (list[place]! >= available) return -1;
		list[place]!++;
		const name = `${list}`;
		const known = this.#numbers.get(name);
		if (known !== undefined) return known;
		this.#numbers.set(name, this.#lists.length);
		return this.#lists.push(list) - 1;
	}

	isAtMost(a: number, b: number): boolean {
		if (a === b || a === 0) return true;
		const left = this.#lists[a]!;
		const right = this.#lists[b]!;
		return left.every((count, place) => count <= right[place]!);
	}
}
