import { SKIPPED, strongComponents } from '../../shared/strong-components.ts';
import { type OrderGraph, REALTIME, RW, SESSION, THROUGH, VISIBLE, WITHIN, WR, WW } from '../graph/order-graph.ts';
import type { KnownOrder } from '../graph/points.ts';
import type { Groups } from '../history/columns.ts';

/** A cycle of the graph: adjacent edges, and the name of the phenomenon. */
export interface Cycle {
	readonly phenomenon: string;
	readonly edges: readonly number[];
}

/** A kind of cycle: one required edge, and the allowed edges for the rest. */
interface Phenomenon {
	readonly name: string;
	readonly must: number;
	readonly rest: ReadonlySet<number>;
}

/** From the most to the least severe (Adya 1999, section 3.2; Kingsbury and Alvaro 2020, section 4.3). */
const basic = [
	{ name: 'G0', must: WW, rest: [WW] },
	{ name: 'G1c', must: WR, rest: [WW, WR] },
	{ name: 'G-single', must: RW, rest: [WW, WR] },
	{ name: 'G-single', must: VISIBLE, rest: [WW, WR, VISIBLE] },
	{ name: 'G2-item', must: RW, rest: [WW, WR, RW, VISIBLE] },
];

/** Cycles without session and real-time edges come first, because they are more serious. */
const phenomena: readonly Phenomenon[] = [
	{ suffix: '', also: [] },
	{ suffix: '-process', also: [SESSION] },
	{ suffix: '-realtime', also: [SESSION, REALTIME] },
].flatMap(({ suffix, also }) =>
	basic.map(({ name, must, rest }) => ({
		name: name + suffix,
		must,
		rest: new Set([...rest, ...also, WITHIN, THROUGH]),
	})),
);

/** The maximum number of start edges to try per component: in total, and after the first cycle to find a shorter one. */
const attemptsMax = 1000;
const improvementsMax = 50;

/** Returns one short cycle for each strongly connected component, of the most severe kind in that component. */
export function findCycles({ graph }: KnownOrder): readonly Cycle[] {
	const outgoing = graph.outgoing();
	const all = componentsOf(graph, outgoing, () => true);
	const paths = new Paths(graph, outgoing);
	const cycles: Cycle[] = [];
	const explained = new Set<number>();
	for (const phenomenon of phenomena) {
		if (explained.size === all.count) break;
		const isAllowed = (edge: number): boolean =>
			phenomenon.rest.has(graph.type.at(edge)) || graph.type.at(edge) === phenomenon.must;
		const parts = componentsOf(graph, outgoing, isAllowed);
		for (const [component, edges] of startingEdges(graph, parts.of, all.of, phenomenon.must)) {
			if (explained.has(component)) continue;
			const shortest = shortestCycle(paths, edges, phenomenon.rest);
			if (shortest === undefined) continue;
			explained.add(component);
			cycles.push({ phenomenon: phenomenon.name, edges: shortest });
		}
	}
	return cycles;
}

/** Returns the strongly connected components of the subgraph of allowed edges. */
function componentsOf(graph: OrderGraph, { start, items }: Groups, isAllowed: (edge: number) => boolean) {
	return strongComponents(graph.count, (point, i) => {
		const at = start[point]! + i;
		if (at === start[point + 1]) return undefined;
		const edge = items[at]!;
		return isAllowed(edge) ? graph.to.at(edge) : SKIPPED;
	});
}

/** Indexed by component of the whole graph: its edges of the required type. */
function startingEdges(
	graph: OrderGraph,
	part: Int32Array,
	component: Int32Array,
	must: number,
): ReadonlyMap<number, readonly number[]> {
	const edges = new Map<number, number[]>();
	for (let edge = 0; edge < graph.edgeCount; edge++) {
		if (graph.type.at(edge) !== must) continue;
		const from = graph.from.at(edge);
		const to = graph.to.at(edge);
		if (part[from] === -1 || part[from] !== part[to]) continue;
		const whole = component[from]!;
		const known = edges.get(whole);
		if (known === undefined) edges.set(whole, [edge]);
		else known.push(edge);
	}
	return edges;
}

function shortestCycle(
	paths: Paths,
	candidates: readonly number[],
	rest: ReadonlySet<number>,
): readonly number[] | undefined {
	let best: readonly number[] | undefined;
	let improvements = 0;
	for (const first of candidates.slice(0, attemptsMax)) {
		if (best !== undefined && (++improvements > improvementsMax || best.length <= 2)) break;
		const path = paths.shortest(first, rest, (best?.length ?? Number.POSITIVE_INFINITY) - 1);
		if (path !== undefined) best = [first, ...path];
	}
	return best;
}

/** Finds paths through a graph, breadth first. All searches reuse the same buffers. */
class Paths {
	readonly #graph: OrderGraph;
	readonly #outgoing: Groups;
	/** Indexed by point: the search that reached it, and the edge to it. */
	readonly #reachedIn: Int32Array;
	readonly #reachedBy: Int32Array;
	readonly #queue: Int32Array;
	#search = 0;

	constructor(graph: OrderGraph, outgoing: Groups) {
		this.#graph = graph;
		this.#outgoing = outgoing;
		this.#reachedIn = new Int32Array(graph.count);
		this.#reachedBy = new Int32Array(graph.count);
		this.#queue = new Int32Array(graph.count);
	}

	/** The shortest path from the end of an edge back to its beginning; undefined if it has `max` or more edges. */
	shortest(edge: number, allowed: ReadonlySet<number>, max: number): readonly number[] | undefined {
		const { from, to, type } = this.#graph;
		const { start, items } = this.#outgoing;
		const search = ++this.#search;
		const begin = to.at(edge);
		const target = from.at(edge);
		let length = 1;
		this.#queue[0] = begin;
		this.#reachedIn[begin] = search;
		for (let head = 0, levelEnd = 1, depth = 1; head < length; head++) {
			if (head === levelEnd) {
				levelEnd = length;
				depth++;
			}
			if (depth >= max) return undefined;
			const point = this.#queue[head]!;
			for (let at = start[point]!; at < start[point + 1]!; at++) {
				const next = items[at]!;
				const reached = to.at(next);
				if (this.#reachedIn[reached] === search || !allowed.has(type.at(next))) continue;
				this.#reachedIn[reached] = search;
				this.#reachedBy[reached] = next;
				if (reached === target) return this.#pathTo(begin, target);
				this.#queue[length++] = reached;
			}
		}
		return undefined;
	}

	#pathTo(begin: number, target: number): readonly number[] {
		const path: number[] = [];
		for (let point = target; point !== begin; point = this.#graph.from.at(path.at(-1)!)) {
			path.push(this.#reachedBy[point]!);
		}
		return path.reverse();
	}
}
