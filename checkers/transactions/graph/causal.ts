import { zeros } from '../../../harness/model/history/growth.ts';
import { groupsOf } from '../history/columns.ts';
import { INFO } from '../history/recorded.ts';
import { ABSENT, type IsolationProblem } from '../problem.ts';
import { addVisible } from './add-visible.ts';
import { OrderGraph } from './order-graph.ts';
import type { KnownOrder } from './points.ts';
import { Writes } from './writes.ts';

/**
 * Causal visibility: a transaction sees the transactions that it reads from, those before it in its session, and
 * everything that these see. Vector clocks track the visible prefix of each session. Only each session's last visible
 * write of a key matters. Takes O(n · sessions) time, and reuses the clocks that are no longer needed.
 */
export function addCausallyVisible(problem: IsolationProblem, order: KnownOrder): void {
	const chains = new Chains(problem);
	const sorted = chains.sorted();
	// A causal cycle is already a cycle in the graph.
	if (sorted === undefined) return;
	const writersOf = new WritersByChain(problem, chains);
	const clocks = new Clocks(chains);
	const { reads, writers } = problem;
	for (const transaction of sorted) {
		const clock = clocks.openFor(transaction);
		for (let read = reads.start[transaction]!; read < reads.start[transaction + 1]!; read++) {
			const version = reads.version[read]!;
			const known = version < 0 ? undefined : clocks.of(writers.items[version]!);
			writersOf.eachLastVisible(reads.key[read]!, clock, known, (visible) => {
				if (visible !== version) addVisible(problem, order, read, visible);
			});
		}
		clocks.close(transaction);
	}
}

/**
 * Sessions as chains. A transaction with an unknown outcome whose writes were read is a separate chain, because
 * nothing in its session follows it.
 */
class Chains {
	readonly chain: Int32Array;
	/** The position in the chain, from 1. */
	readonly place: Int32Array;
	readonly causes: OrderGraph;
	count: number;

	constructor({ recorded, committed, reads, writers }: IsolationProblem) {
		this.chain = zeros(Int32Array, recorded.count).fill(-1);
		this.place = zeros(Int32Array, recorded.count);
		this.causes = new OrderGraph(recorded.count, recorded.count + reads.count);
		this.count = recorded.sessionCount;
		const last = zeros(Int32Array, recorded.sessionCount).fill(-1);
		for (let transaction = 0; transaction < recorded.count; transaction++) {
			if (committed[transaction] === ABSENT) continue;
			const session = recorded.session[transaction]!;
			const before = last[session]!;
			if (before !== -1) this.causes.add(before, transaction, 0);
			const isOpen = recorded.outcome[transaction] === INFO;
			this.chain[transaction] = isOpen ? this.count++ : session;
			this.place[transaction] = isOpen || before === -1 ? 1 : this.place[before]! + 1;
			if (!isOpen) last[session] = transaction;
		}
		for (let read = 0; read < reads.count; read++) {
			const version = reads.version[read]!;
			if (version >= 0) this.causes.add(writers.items[version]!, reads.transaction[read]!, 0);
		}
	}

	sorted(): Int32Array | undefined {
		return this.causes.topologicalOrder();
	}
}

/** The vector clocks of transactions. Each is kept until all its successors have one. */
class Clocks {
	readonly #chains: Chains;
	readonly #causesOf: { readonly start: Int32Array; readonly items: Int32Array };
	readonly #awaited: Int32Array;
	readonly #clocks: (Int32Array | undefined)[];
	readonly #free: Int32Array[] = [];

	constructor(chains: Chains) {
		this.#chains = chains;
		const { causes } = chains;
		this.#causesOf = groupsOf(causes.count, causes.to.all, (edge) => causes.from.at(edge));
		this.#awaited = zeros(Int32Array, causes.count);
		for (const from of causes.from.all) this.#awaited[from] = this.#awaited[from]! + 1;
		this.#clocks = new Array(causes.count);
	}

	/** Returns the vector clock of everything that the transaction sees, excluding itself. */
	openFor(transaction: number): Int32Array {
		const clock = this.#free.pop()?.fill(0) ?? zeros(Int32Array, this.#chains.count);
		const { start, items } = this.#causesOf;
		for (let at = start[transaction]!; at < start[transaction + 1]!; at++) {
			const other = this.of(items[at]!);
			for (let chain = 0; chain < clock.length; chain++) {
				if (other[chain]! > clock[chain]!) clock[chain] = other[chain]!;
			}
		}
		this.#clocks[transaction] = clock;
		return clock;
	}

	of(transaction: number): Int32Array {
		return this.#clocks[transaction]!;
	}

	close(transaction: number): void {
		const { chain, place } = this.#chains;
		const own = chain[transaction]!;
		if (own !== -1) this.of(transaction)[own] = place[transaction]!;
		const { start, items } = this.#causesOf;
		for (let at = start[transaction]!; at < start[transaction + 1]!; at++) {
			const cause = items[at]!;
			this.#awaited[cause] = this.#awaited[cause]! - 1;
			if (this.#awaited[cause] === 0) this.#release(cause);
		}
		if (this.#awaited[transaction] === 0) this.#release(transaction);
	}

	#release(transaction: number): void {
		this.#free.push(this.of(transaction));
		this.#clocks[transaction] = undefined;
	}
}

/** The versions of each key by chain, and within a chain by position. */
class WritersByChain {
	readonly #versions: Int32Array;
	readonly #chain: Int32Array;
	readonly #place: Int32Array;
	readonly #start: Int32Array;

	constructor(problem: IsolationProblem, { chain, place }: Chains) {
		const { writers, keys } = problem;
		const { keyOf } = new Writes(problem);
		// A stable linear-time sort, first by position and then by chain, gives the required order of each key's
		// versions.
		const chains = chain.length === 0 ? 0 : chain.reduce((a, b) => Math.max(a, b), -1) + 1;
		const byTransaction = groupsOf(chain.length, writers.items, (version) => version).items;
		const byChain = groupsOf(
			chains,
			byTransaction.map((version) => chain[writers.items[version]!]!),
			(i) => byTransaction[i]!,
		).items;
		const byKey = groupsOf(
			keys.length,
			byChain.map((version) => keyOf[version]!),
			(i) => byChain[i]!,
		);
		this.#start = byKey.start;
		this.#versions = byKey.items;
		this.#chain = byKey.items.map((version) => chain[writers.items[version]!]!);
		this.#place = byKey.items.map((version) => place[writers.items[version]!]!);
	}

	/**
	 * Calls `found` with the last version of each chain within `clock`. Skips versions within `known`, which are
	 * already known to come earlier.
	 */
	eachLastVisible(
		key: number,
		clock: Int32Array,
		known: Int32Array | undefined,
		found: (version: number) => void,
	): void {
		const end = this.#start[key + 1]!;
		let at = this.#start[key]!;
		while (at < end) {
			const chain = this.#chain[at]!;
			const next = this.#endOfChain(at, end, chain);
			const seen = clock[chain]!;
			const last = seen < this.#place[at]! ? -1 : this.#lastUpTo(at, next, seen);
			if (last !== -1 && (known === undefined || this.#place[last]! > known[chain]!)) {
				found(this.#versions[last]!);
			}
			at = next;
		}
	}

	#endOfChain(from: number, end: number, chain: number): number {
		let step = 1;
		while (from + step < end && this.#chain[from + step] === chain) step *= 2;
		let low = from + (step >> 1);
		let high = Math.min(from + step, end);
		while (low + 1 < high) {
			const middle = (low + high) >> 1;
			if (this.#chain[middle] === chain) low = middle;
			else high = middle;
		}
		return high;
	}

	#lastUpTo(from: number, end: number, place: number): number {
		let low = from;
		let high = end;
		while (low + 1 < high) {
			const middle = (low + high) >> 1;
			if (this.#place[middle]! <= place) low = middle;
			else high = middle;
		}
		return low;
	}
}
