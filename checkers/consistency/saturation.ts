import type { Budget } from './budget.ts';
import { type Causality, isRead, withForced } from './causality.ts';
import { type Forced, isPossible } from './forced.ts';
import type { Edge, OperationGraph } from './order-graph.ts';
import { walkPasts } from './pasts.ts';
import { initialWrite, type RegisterHistory } from './register-history.ts';
import { initialValueReturned, type LevelViolation, violationOfCycle } from './violation.ts';
import { lastWithin, type Writers, writersByKey } from './writers.ts';

/** The graph of all derived constraints on a total order; or the reason why there is none. */
export type Saturated =
	| { readonly kind: 'graph'; readonly graph: OperationGraph }
	| { readonly kind: 'violation'; readonly violation: LevelViolation };

/**
 * Adds the constraints that every single order of all operations must satisfy, until nothing more follows (Zennou,
 * Bouajjani, Enea and Erradi, CAV 2019). If a write precedes a read of another write's value, it precedes that other
 * write. If a write follows the write whose value was read, it follows the read. Each round costs O(n · sessions). A
 * history without a contradiction is usually sequentially consistent, but not always. Throws an `OutOfBudget`.
 */
export function saturate(causality: Causality, budget: Budget): Saturated {
	const { history } = causality;
	const impossible = causality.forced.find((one) => !isPossible(one));
	if (impossible !== undefined) {
		return { kind: 'violation', violation: initialValueReturned(impossible, 'causal', history) };
	}
	const known = causality.graph.edges.length;
	const facts = { history, writers: writersByKey(history), readers: lastReaders(history) };
	let graph = firstGraph(causality);
	for (;;) {
		const order = graph.order();
		if (order.length < graph.count) {
			return { kind: 'violation', violation: violationOfCycle(graph.cycle()!, history) };
		}
		const more = consequences(graph, order, facts, budget);
		if ('returned' in more) {
			return { kind: 'violation', violation: initialValueReturned(more, 'sequential', history) };
		}
		budget.keep(graph.edges.length - known + more.length);
		if (more.length === 0) return { kind: 'graph', graph };
		graph = graph.with(more);
	}
}

/** Combines causality with the reads of initial values, which precede all writes to their keys. */
export function firstGraph({ graph, forced, history }: Causality): OperationGraph {
	const causal = withForced(graph, forced.filter(isPossible), 'causal');
	return causal.with(readersOfInitialValues(history, writersByKey(history)));
}

interface Facts {
	readonly history: RegisterHistory;
	readonly writers: readonly (readonly Writers[])[];
	/** By write: the last read of its value in each session. */
	readonly readers: readonly (readonly number[])[];
}

/** Derives new edges from the graph; or finds a read of an initial value after a write. */
function consequences(
	graph: OperationGraph,
	order: Int32Array,
	{ history, writers, readers }: Facts,
	budget: Budget,
): Edge[] | Forced {
	const { session, position, readsFrom } = history;
	const comesBefore = (one: number, past: Int32Array) => past[session[one]!]! > position[one]!;
	const more: Edge[] = [];
	let impossible: Forced | undefined;
	walkPasts(graph, order, history, budget, (operation, past, through) => {
		const returned = readsFrom[operation]!;
		for (const one of writers[history.key[operation]!]!) {
			const other = lastWithin(one, past[one.session]!, history);
			if (other === undefined) continue;
			if (isRead(operation, history) && other !== returned) {
				if (returned === initialWrite) impossible ??= { read: operation, returned, other };
				else if (!comesBefore(other, through(returned))) {
					more.push({ from: other, to: returned, cause: { kind: 'forced', read: operation, rule: 'sequential' } });
				}
			}
			if (history.writes[operation] === 0) continue;
			for (const read of readers[other]!) {
				if (read === operation || comesBefore(read, past)) continue;
				more.push({ from: read, to: operation, cause: { kind: 'forced', read, rule: 'overwritten' } });
			}
		}
		budget.keep(more.length);
	});
	return impossible ?? more;
}

function lastReaders(history: RegisterHistory): number[][] {
	const readers: number[][] = history.operations.map(() => []);
	for (const operations of history.sessions) {
		const last = new Map<number, number>();
		for (const operation of operations) {
			const returned = history.readsFrom[operation]!;
			if (returned >= 0) last.set(returned, operation);
		}
		for (const [returned, operation] of last) readers[returned]!.push(operation);
	}
	return readers;
}

/** A read of a key's initial value precedes each session's first write to the key. */
function readersOfInitialValues(history: RegisterHistory, writers: readonly (readonly Writers[])[]): Edge[] {
	const edges: Edge[] = [];
	for (const [key, operations] of history.keys.entries()) {
		const lastBySession = new Map<number, number>();
		for (const operation of operations) {
			if (history.readsFrom[operation] === initialWrite) lastBySession.set(history.session[operation]!, operation);
		}
		for (const read of lastBySession.values()) {
			for (const { writes } of writers[key]!) {
				// A cas that found the initial value precedes the later writes of its own session.
				const to = writes.find((write) => write !== read) as number | undefined;
				if (to !== undefined) edges.push({ from: read, to, cause: { kind: 'forced', read, rule: 'overwritten' } });
			}
		}
	}
	return edges;
}
