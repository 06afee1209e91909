import { Budget } from './budget.ts';
import type { Forced } from './forced.ts';
import { type Edge, OperationGraph, type OrderCause } from './order-graph.ts';
import { walkPasts } from './pasts.ts';
import { initialWrite, noRead, type RegisterHistory } from './register-history.ts';
import { lastWithin, writersByKey } from './writers.ts';

/**
 * The operations that could have influenced each other: the order of each session, which read returned which write,
 * and the transitive closure of both.
 */
export interface Causality {
	readonly history: RegisterHistory;
	readonly graph: OperationGraph;
	/** All operations in an order that agrees with the graph. */
	readonly order: Int32Array;
	/** The constraints from the whole causal past of each read, unless the graph implies them. */
	readonly forced: readonly Forced[];
}

const session: OrderCause = { kind: 'session' };
const readsFrom: OrderCause = { kind: 'reads-from' };

/** The order of each session, and which read returned which write: `so` and `wr` (or `rf`) in the literature. */
function causalGraph(history: RegisterHistory): OperationGraph {
	const edges: Edge[] = [];
	for (const operations of history.sessions) {
		for (let i = 1; i < operations.length; i++) {
			edges.push({ from: operations[i - 1]!, to: operations[i]!, cause: session });
		}
	}
	for (const [read, from] of history.readsFrom.entries())
		if (from >= 0) edges.push({ from, to: read, cause: readsFrom });
	return OperationGraph.of(history.operations.length, edges);
}

export function isRead(operation: number, { readsFrom }: RegisterHistory): boolean {
	return readsFrom[operation] !== noRead;
}

/**
 * Computes the causality of a history. Returns a cycle if an operation depends on a later one. Throws an
 * `OutOfBudget`.
 */
export function causalityOf(
	history: RegisterHistory,
	budget: Budget = Budget.unlimited,
): Causality | { readonly cycle: readonly Edge[] } {
	const graph = causalGraph(history);
	const order = graph.order();
	if (order.length < graph.count) return { cycle: graph.cycle()! };
	return { history, graph, order, forced: forcedByPasts(history, graph, order, budget) };
}

/** For each session that wrote the key, its last write in a read's past precedes the returned one. O(n · sessions). */
function forcedByPasts(history: RegisterHistory, graph: OperationGraph, order: Int32Array, budget: Budget): Forced[] {
	const writers = writersByKey(history);
	const forced: Forced[] = [];
	walkPasts(graph, order, history, budget, (read, past, through) => {
		const returned = history.readsFrom[read]!;
		if (returned === noRead) return;
		const before = returned === initialWrite ? undefined : through(returned);
		for (const one of writers[history.key[read]!]!) {
			const other = lastWithin(one, past[one.session]!, history);
			if (other === undefined || other === returned) continue;
			const known = before !== undefined && before[one.session]! > history.position[other]!;
			if (!known) forced.push({ read, returned, other });
		}
		budget.keep(forced.length);
	});
	return forced;
}

/** Returns the graph with the additional constraints of a rule. */
export function withForced(graph: OperationGraph, forced: readonly Forced[], rule: string): OperationGraph {
	return graph.with(
		forced.map(({ read, returned, other }) => ({
			from: other,
			to: returned,
			cause: { kind: 'forced', read, rule } as const,
		})),
	);
}
