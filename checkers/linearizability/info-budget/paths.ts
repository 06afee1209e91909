import type { KernelProblem } from '../encoding/problem.ts';
import type { Explored } from '../kernel/kernel.ts';

/**
 * All paths from the start of a history to its end if every crashed (`info`) operation could be used any number of times, with
 * their uses of crashed operations.
 *
 * Nodes are configurations, in the order of their fronts: node 0 is the start, the last node the end. *Bounds* limit
 * the uses: each crashed operation has one. Example: a class has operations that are available from the fronts 5, 9 and
 * 9 on. An order uses at most one of them before front 9, and at most three in all. The history is linearizable if and
 * only if some path respects every bound.
 */
export interface Paths {
	/** Indexed by layer: its first node. The last entry is the number of nodes. Edges lead within a layer or to a later one. */
	readonly layers: Int32Array;
	/** Indexed by node: its first edge. The last entry is the number of edges. */
	readonly edgesOf: Int32Array;
	/** Indexed by edge: the node that it leads to. */
	readonly to: Int32Array;
	/** Indexed by edge: the first bound on the crashed operation that it uses; -1 if it uses none. It counts for all later ones of the class. */
	readonly uses: Int32Array;
	/** Indexed by crashed class: its first bound. The last entry is the number of bounds. */
	readonly boundsOf: Int32Array;
	/** Indexed by bound: its crashed class. */
	readonly classOf: Int32Array;
}

export function pathsThrough({ fronts, edges }: Explored, { length, crashedStart, crashedFrom }: KernelProblem): Paths {
	const end = fronts.length;
	const count = edges.length / 3;
	const edgesOf = new Int32Array(end + 2);
	for (let edge = 0; edge < count; edge++) edgesOf[edges[3 * edge]! + 1]!++;
	for (let node = 0; node <= end; node++) edgesOf[node + 1]! += edgesOf[node]!;
	const place = edgesOf.slice();
	const to = new Int32Array(count);
	const uses = new Int32Array(count).fill(-1);
	for (let edge = 0; edge < count; edge++) {
		const from = edges[3 * edge]!;
		const move = edges[3 * edge + 1]!;
		const at = place[from]!;
		place[from] = at + 1;
		to[at] = edges[3 * edge + 2]! || end;
		if (move < 0) uses[at] = lastAvailable(-1 - move, fronts[from]!, crashedStart, crashedFrom);
	}
	return {
		layers: layersOf(fronts, length),
		edgesOf,
		to,
		uses,
		boundsOf: crashedStart,
		classOf: classesOf(crashedStart),
	};
}

/** The last operation of a crashed class that was invoked before the operation `front` returned. */
function lastAvailable(crashedClass: number, front: number, crashedStart: Int32Array, crashedFrom: Int32Array): number {
	const end = crashedStart[crashedClass + 1]!;
	let bound = crashedStart[crashedClass]!;
	while (bound + 1 < end && crashedFrom[bound + 1]! <= front) bound++;
	return bound;
}

function layersOf(fronts: Int32Array, length: number): Int32Array {
	const layers = [0, 1];
	for (let node = 2; node < fronts.length; node++) if (fronts[node] !== fronts[node - 1]) layers.push(node);
	if (length > 0 && fronts.length > 1) layers.push(fronts.length);
	layers.push(fronts.length + 1);
	return Int32Array.from(layers);
}

function classesOf(boundsOf: Int32Array): Int32Array {
	const classes = new Int32Array(boundsOf.at(-1)!);
	for (let one = 0; one + 1 < boundsOf.length; one++) classes.fill(one, boundsOf[one], boundsOf[one + 1]);
	return classes;
}

/** Indexed by bound: the uses above the bound; negative if the path stays below it. */
export function excessOf(used: Int32Array, { boundsOf, classOf }: Paths): Int32Array {
	let sum = 0;
	return used.map((some, bound) => {
		const first = boundsOf[classOf[bound]!]!;
		sum = bound === first ? some : sum + some;
		return sum - (bound - first + 1);
	});
}
