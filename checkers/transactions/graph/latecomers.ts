import { COMMITTED, type IsolationProblem } from '../problem.ts';
import { type OrderGraph, RW, THROUGH } from './order-graph.ts';
import type { Points } from './points.ts';

/** Up to this number of writers, one edge for each is cheaper. */
const directMax = 4;

/**
 * Two chains of points. A point before `upTo[i]` comes before the first `i + 1` writers, and one before `from[i]`
 * comes before the `i`-th and all later ones.
 */
interface Chains {
	readonly writers: readonly number[];
	readonly places: ReadonlyMap<number, number>;
	readonly upTo: readonly number[];
	readonly from: readonly number[];
}

/**
 * The writers of a key whose order is unknown. A reader of an older version comes before all of them, except itself.
 * With two chains of points, this takes two edges for each reader.
 */
export class Latecomers {
	readonly #problem: IsolationProblem;
	readonly #graph: OrderGraph;
	readonly #points: Points;
	readonly #chains = new Map<number, Chains>();

	constructor(problem: IsolationProblem, graph: OrderGraph, points: Points) {
		this.#problem = problem;
		this.#graph = graph;
		this.#points = points;
	}

	comeAfter(reader: number, key: number, read: number): void {
		const { writers, places, upTo, from } = this.#chainsOf(key);
		const start = this.#points.start(reader);
		if (writers.length <= directMax) {
			for (const writer of writers) {
				if (writer !== reader) this.#graph.add(start, this.#points.commit(writer), RW, read);
			}
			return;
		}
		const place = places.get(reader) ?? writers.length;
		for (const point of [upTo[place - 1], from[place + 1]]) {
			if (point !== undefined) this.#graph.add(start, point, RW, read);
		}
	}

	#chainsOf(key: number): Chains {
		let chains = this.#chains.get(key);
		if (chains === undefined) {
			chains = this.#makeChains(this.#writersOf(key));
			this.#chains.set(key, chains);
		}
		return chains;
	}

	#writersOf(key: number): readonly number[] {
		const { writers, ordered, committed } = this.#problem;
		const first = writers.start[key]! + ordered[key]!;
		const all = writers.items.subarray(first, writers.start[key + 1]);
		return [...all].filter((writer) => committed[writer] === COMMITTED);
	}

	#makeChains(writers: readonly number[]): Chains {
		if (writers.length <= directMax) return { writers, places: new Map(), upTo: [], from: [] };
		const places = new Map(writers.map((writer, place) => [writer, place]));
		return { writers, places, upTo: this.#chain(writers), from: this.#chain(writers.toReversed()).toReversed() };
	}

	/** Creates a chain of points in which each point precedes one more writer than the previous point. */
	#chain(writers: readonly number[]): number[] {
		const chain: number[] = [];
		for (const writer of writers) {
			const point = this.#graph.addPoint();
			this.#graph.add(point, this.#points.commit(writer), THROUGH);
			const before = chain.at(-1);
			if (before !== undefined) this.#graph.add(point, before, THROUGH);
			chain.push(point);
		}
		return chain;
	}
}
