/** Why one operation comes before another. */
export type OrderCause =
	/** One process ran both, in this order. */
	| { readonly kind: 'session' }
	/** The second read the value that the first wrote. */
	| { readonly kind: 'reads-from' }
	/** `read` returned the value of one of the two writes, which determines their order by `rule`. */
	| { readonly kind: 'forced'; readonly read: number; readonly rule: string };

export interface Edge {
	readonly from: number;
	readonly to: number;
	readonly cause: OrderCause;
}

/** The number of edges of a cycle from which a shorter cycle is searched. */
const triesMax = 30;

/** A precedence relation on operations, numbered from 0. A total order exists if and only if there is no cycle. */
export class OperationGraph {
	readonly count: number;
	readonly edges: readonly Edge[];
	/** The edges that leave each operation. */
	readonly successors: readonly (readonly Edge[])[];
	/** By operation: the number of incoming edges. */
	readonly #entering: Int32Array;

	private constructor(edges: readonly Edge[], successors: readonly (readonly Edge[])[], entering: Int32Array) {
		this.count = successors.length;
		this.edges = edges;
		this.successors = successors;
		this.#entering = entering;
	}

	static of(count: number, edges: readonly Edge[]): OperationGraph {
		const successors: Edge[][] = Array.from({ length: count }, () => []);
		const entering = new Int32Array(count);
		for (const edge of edges) {
			successors[edge.from]!.push(edge);
			entering[edge.to] = entering[edge.to]! + 1;
		}
		return new OperationGraph(edges, successors, entering);
	}

	/** Returns this graph with additional edges. Copies only the changed parts. */
	with(more: readonly Edge[]): OperationGraph {
		const successors = this.successors.slice() as Edge[][];
		const entering = this.#entering.slice();
		const copied = new Set<number>();
		for (const edge of more) {
			if (!copied.has(edge.from)) successors[edge.from] = successors[edge.from]!.slice();
			copied.add(edge.from);
			successors[edge.from]!.push(edge);
			entering[edge.to] = entering[edge.to]! + 1;
		}
		return new OperationGraph(this.edges.concat(more), successors, entering);
	}

	/**
	 * An order that agrees with every edge (Kahn's algorithm, 1962). Operations on a cycle, and those after one, are
	 * missing.
	 */
	order(): Int32Array {
		const waitingFor = this.#entering.slice();
		const order = new Int32Array(this.count);
		let placed = 0;
		for (let i = 0; i < this.count; i++) if (waitingFor[i] === 0) order[placed++] = i;
		for (let at = 0; at < placed; at++) {
			for (const { to } of this.successors[order[at]!]!) {
				const left = waitingFor[to]! - 1;
				waitingFor[to] = left;
				if (left === 0) order[placed++] = to;
			}
		}
		return order.subarray(0, placed);
	}

	/**
	 * Returns a cycle with few edges, or nothing if there is none. Consecutive edges within one session count as one.
	 */
	cycle(): readonly Edge[] | undefined {
		const inOrder = new Uint8Array(this.count);
		for (const placed of this.order()) inOrder[placed] = 1;
		const open = this.edges.filter(({ from, to }) => inOrder[from] === 0 && inOrder[to] === 0);
		const found = anyCycle(open);
		// Session edges alone form no cycle. If a rule adds constraints, a cycle without them does not violate the
		// rule.
		const forced = open.filter(({ cause }) => cause.kind === 'forced');
		const starts = [...found.filter(({ cause }) => cause.kind !== 'session'), ...forced].slice(0, triesMax);
		let best: readonly Edge[] | undefined;
		for (const edge of starts) {
			const back = this.path(edge.to, edge.from, best?.length);
			if (back !== undefined && (best === undefined || back.length + 1 < best.length)) best = [edge, ...back];
			if (best?.length === 2) break;
		}
		return best;
	}

	/**
	 * Returns a shortest path below a limit. Consecutive session edges are merged into one at the end, but count
	 * individually.
	 */
	path(from: number, to: number, limit: number = Number.POSITIVE_INFINITY): readonly Edge[] | undefined {
		if (from === to) return [];
		const cameBy: (Edge | undefined)[] = new Array(this.count);
		let front = [from];
		for (let steps = 1; front.length > 0 && steps < limit; steps++) {
			const next: number[] = [];
			for (const operation of front) {
				for (const edge of this.successors[operation]!) {
					if (cameBy[edge.to] !== undefined || edge.to === from) continue;
					cameBy[edge.to] = edge;
					if (edge.to === to) return withoutHops(walkBack(cameBy, from, to));
					next.push(edge.to);
				}
			}
			front = next;
		}
		return undefined;
	}
}

/** Every edge has a predecessor among these edges, so following them backwards leads to a cycle. */
function anyCycle(edges: readonly Edge[]): readonly Edge[] {
	const before = new Map(edges.map((edge) => [edge.to, edge]));
	let [at] = before.keys();
	const met = new Set<number>();
	for (; at !== undefined && !met.has(at); at = before.get(at)!.from) met.add(at);
	const cycle: Edge[] = [];
	for (const end = at; at !== undefined && (cycle.length === 0 || at !== end);) {
		const edge = before.get(at)!;
		cycle.push(edge);
		at = edge.from;
	}
	return cycle;
}

function walkBack(cameBy: readonly (Edge | undefined)[], from: number, to: number): Edge[] {
	const path: Edge[] = [];
	for (let at = to; at !== from;) {
		const edge = cameBy[at]!;
		path.push(edge);
		at = edge.from;
	}
	return path.reverse();
}

/** Merges consecutive steps within a session. */
function withoutHops(path: readonly Edge[]): readonly Edge[] {
	const short: Edge[] = [];
	for (const edge of path) {
		const last = short.at(-1);
		if (last?.cause.kind === 'session' && edge.cause.kind === 'session') {
			short[short.length - 1] = { ...last, to: edge.to };
		} else short.push(edge);
	}
	return short;
}
