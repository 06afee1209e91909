import type { Paths } from './paths.ts';

/**
 * Lagrange multipliers: the cost of using a crashed operation, by bound. Each is an integer of at least 1. An edge costs the sum
 * of the multipliers of all bounds that its use counts for.
 *
 * A path that respects all bounds costs at most `budgetOf(multipliers)`. So if the cheapest path costs more, the
 * history has no linearization, whatever the multipliers are (Lagrangian relaxation; Held and Karp 1971). All sums are
 * integers far below 2^53, and therefore exact.
 */
export type Multipliers = Float64Array;

/** The approximate sum of all multipliers. */
const scale = 2 ** 20;

export function equalMultipliers(bounds: number): Multipliers {
	return new Float64Array(bounds).fill(Math.max(1, Math.round(scale / Math.max(1, bounds))));
}

export function toMultipliers(weights: Float64Array): Multipliers {
	const sum = weights.reduce((a, b) => a + b, 0);
	return weights.map((weight) => Math.max(1, Math.round((scale * weight) / sum)));
}

/** The cost of using every crashed operation once. */
export function budgetOf(multipliers: Multipliers, { boundsOf, classOf }: Paths): number {
	return multipliers.reduce((sum, multiplier, bound) => {
		const first = boundsOf[classOf[bound]!]!;
		return sum + multiplier * (bound - first + 1);
	}, 0);
}

/** Indexed by bound: the cost of an edge whose use counts for this bound and all later ones of the class. */
export function costs(multipliers: Multipliers, { boundsOf, classOf }: Paths): Float64Array {
	const cost = multipliers.slice();
	for (let bound = cost.length - 2; bound >= 0; bound--) {
		const isLast = bound + 1 === boundsOf[classOf[bound]! + 1];
		if (!isLast) cost[bound]! += cost[bound + 1]!;
	}
	return cost;
}

/** Indexed by node: the cost of the cheapest path from there to the end. */
export function cheapestToEnd({ layers, edgesOf, to, uses }: Paths, cost: Float64Array): Float64Array {
	const end = edgesOf.length - 2;
	const togo = new Float64Array(end + 1).fill(Number.POSITIVE_INFINITY);
	togo[end] = 0;
	for (let layer = layers.length - 2; layer >= 0; layer--) {
		// Within a layer, edges may form cycles, because one crashed write can undo another. So iterate to a fixed point.
		for (let hasChanged = true; hasChanged;) {
			hasChanged = false;
			for (let node = layers[layer + 1]! - 1; node >= layers[layer]!; node--) {
				let best = togo[node]!;
				for (let edge = edgesOf[node]!; edge < edgesOf[node + 1]!; edge++) {
					const use = uses[edge]!;
					const one = togo[to[edge]!]! + (use < 0 ? 0 : cost[use]!);
					if (one < best) best = one;
				}
				if (best < togo[node]!) {
					togo[node] = best;
					hasChanged = true;
				}
			}
		}
	}
	return togo;
}

/** Indexed by bound: the uses of a cheapest path that count from this bound on. */
export function usedByCheapest({ edgesOf, to, uses }: Paths, cost: Float64Array, togo: Float64Array): Int32Array {
	const used = new Int32Array(cost.length);
	const end = togo.length - 1;
	for (let node = 0; node !== end;) {
		let edge = edgesOf[node]!;
		for (; ; edge++) {
			const use = uses[edge]!;
			if (togo[to[edge]!]! + (use < 0 ? 0 : cost[use]!) === togo[node]) break;
		}
		const use = uses[edge]!;
		if (use >= 0) used[use]!++;
		node = to[edge]!;
	}
	return used;
}
