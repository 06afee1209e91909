import { RW, VISIBLE, WW } from '../graph/order-graph.ts';
import { CHOICE, COMMITTED, INITIAL } from '../problem.ts';
import type { IsolationSearch } from './candidate.ts';

/** A larger table of predecessors would need more than 256 MB. */
const tableWordsMax = 1 << 26;

/**
 * Adds the constraints that follow from the graph and the reads, until a fixed point is reached. Another writer of a
 * key that was read comes either before the returned version or after the reader's start. If the graph excludes one,
 * the other becomes an edge (Biswas and Enea 2019; Tan et al., *Cobra*, OSDI 2020). After this, few or no choices are
 * left.
 *
 * Returns a topological order, or undefined if there is a cycle.
 */
export function saturate(search: IsolationSearch, onRound: () => void): Int32Array | undefined {
	const { graph, points } = search.known;
	const words = (points.perTransaction * search.problem.recorded.count + 31) >> 5;
	for (;;) {
		onRound();
		const order = graph.topologicalOrder();
		if (order === undefined || words * graph.count > tableWordsMax) return order;
		const edges = graph.edgeCount;
		const before = new Before(search, order, words);
		addFromReads(search, before);
		if (search.definition.visibility === 'snapshot-isolation') addFromConflicts(search, before);
		if (graph.edgeCount === edges) return order;
	}
}

/** Indexed by point: a bit set of its predecessors among the points of transactions, including itself. */
class Before {
	readonly #words: number;
	readonly #bits: Int32Array;

	constructor({ known }: IsolationSearch, order: Int32Array, words: number) {
		const { graph, points } = known;
		this.#words = words;
		this.#bits = new Int32Array(words * graph.count);
		const bits = this.#bits;
		const { start, items } = graph.outgoing();
		for (const point of order) {
			const own = point * words;
			if (points.transactionOf(point) !== -1) {
				bits[own + (point >> 5)] = bits[own + (point >> 5)]! | (1 << (point & 31));
			}
			for (let at = start[point]!; at < start[point + 1]!; at++) {
				const other = graph.to.at(items[at]!) * words;
				for (let word = 0; word < words; word++) {
					bits[other + word] = bits[other + word]! | bits[own + word]!;
				}
			}
		}
	}

	has(earlier: number, later: number): boolean {
		return (this.#bits[later * this.#words + (earlier >> 5)]! & (1 << (earlier & 31))) !== 0;
	}
}

function addFromReads({ problem, known }: IsolationSearch, before: Before): void {
	const { graph, points } = known;
	const { reads, writers, committed } = problem;
	for (let read = 0; read < reads.count; read++) {
		const version = reads.version[read]!;
		if (version === CHOICE) continue;
		const key = reads.key[read]!;
		const reader = reads.transaction[read]!;
		const start = points.start(reader);
		const source = version === INITIAL ? -1 : writers.items[version]!;
		const sourceCommit = source === -1 ? -1 : points.commit(source);
		for (let other = writers.start[key]!; other < writers.start[key + 1]!; other++) {
			const writer = writers.items[other]!;
			if (writer === source || writer === reader || committed[writer] !== COMMITTED) continue;
			const commit = points.commit(writer);
			if (before.has(commit, start)) {
				if (source === -1) graph.add(start, commit, RW, read);
				else if (!before.has(commit, sourceCommit)) graph.add(commit, sourceCommit, VISIBLE, read);
			} else if (source !== -1 && before.has(sourceCommit, commit) && !before.has(start, commit)) {
				graph.add(start, commit, RW, read);
			}
		}
	}
}

/** For two transactions that write the same key: if one starts before the other commits, it also commits before the other starts. */
function addFromConflicts({ problem, known }: IsolationSearch, before: Before): void {
	const { graph, points } = known;
	const { keys, writers, committed } = problem;
	for (let key = 0; key < keys.length; key++) {
		const first = writers.start[key]!;
		const end = writers.start[key + 1]!;
		for (let version = first; version < end; version++) {
			const writer = writers.items[version]!;
			if (committed[writer] !== COMMITTED) continue;
			for (let other = first; other < end; other++) {
				const next = writers.items[other]!;
				if (other === version || committed[next] !== COMMITTED) continue;
				if (!before.has(points.start(writer), points.commit(next))) continue;
				if (before.has(points.commit(writer), points.start(next))) continue;
				graph.add(points.commit(writer), points.start(next), WW, other);
			}
		}
	}
}
