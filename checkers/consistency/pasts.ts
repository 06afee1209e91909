import type { Budget } from './budget.ts';
import type { OperationGraph } from './order-graph.ts';
import type { RegisterHistory } from './register-history.ts';

/** A vector clock: by session, the length of a prefix. */
export type VectorClock = Int32Array;

/**
 * `past` has the predecessors of the operation. `through` returns the past of a direct predecessor, including itself.
 */
export type Visit = (operation: number, past: VectorClock, through: (predecessor: number) => VectorClock) => void;

/**
 * Visits operations in an order that agrees with a graph, with the predecessors of each: vector clocks over the
 * sessions (Fidge 1988, Mattern 1989). The graph must contain the order of each session. A clock is valid only during
 * the call. Throws an `OutOfBudget`.
 */
export function walkPasts(
	graph: OperationGraph,
	order: Int32Array,
	history: RegisterHistory,
	budget: Budget,
	visit: Visit,
): void {
	const predecessors = predecessorsOf(graph);
	const awaited = Int32Array.from(graph.successors, (edges) => edges.length);
	const clocks: (VectorClock | undefined)[] = new Array(graph.count);
	const spare: VectorClock[] = [];
	const through = (operation: number) => clocks[operation]!;
	for (const operation of order) {
		budget.spend();
		const past = spare.pop() ?? new Int32Array(history.sessions.length);
		past.fill(0);
		for (const predecessor of predecessors.of(operation)) join(past, through(predecessor));
		visit(operation, past, through);
		for (const predecessor of predecessors.of(operation)) {
			awaited[predecessor] = awaited[predecessor]! - 1;
			if (awaited[predecessor] !== 0) continue;
			spare.push(through(predecessor));
			clocks[predecessor] = undefined;
		}
		past[history.session[operation]!] = history.position[operation]! + 1;
		if (awaited[operation] === 0) spare.push(past);
		else clocks[operation] = past;
	}
}

function join(into: VectorClock, other: VectorClock): void {
	for (let session = 0; session < into.length; session++) {
		const count = other[session]!;
		if (count > into[session]!) into[session] = count;
	}
}

/** The predecessors of every operation, once for each edge, in one array. */
function predecessorsOf({ count, edges }: OperationGraph): { of(operation: number): Int32Array } {
	const start = new Int32Array(count + 1);
	for (const { to } of edges) start[to + 1] = start[to + 1]! + 1;
	for (let i = 0; i < count; i++) start[i + 1] = start[i + 1]! + start[i]!;
	const next = start.slice();
	const list = new Int32Array(edges.length);
	for (const { from, to } of edges) {
		list[next[to]!] = from;
		next[to] = next[to]! + 1;
	}
	return { of: (operation) => list.subarray(start[operation], start[operation + 1]) };
}
