import type { FaultEvent, NodeId, Operation } from '../../model/index.ts';
import type { NodeView } from '../../runtimes/simulation/node-view.ts';
import type { Halt } from './halted-run.ts';

/** The state of all nodes, faults and operations while a run is halted. */
export interface HaltState {
	/** Nanoseconds since the start of the run. */
	readonly time: number;
	readonly nodes: Readonly<Record<NodeId, NodeView & { readonly changedFiles: number }>>;
	/** The injections that are not healed yet. */
	readonly faults: readonly FaultEvent[];
	/** The pending operations, in order of invocation. */
	readonly operations: readonly Operation[];
}

export function stateOf(halt: Halt): HaltState {
	const { time, cluster } = halt;
	const nodes = cluster.nodes.map((node) => [node, { ...viewOf(halt, node), changedFiles: countFiles(halt, node) }]);
	return { time, nodes: Object.fromEntries(nodes), faults: activeFaults(halt), operations: pendingOperations(halt) };
}

export function viewOf({ cluster }: Halt, node: NodeId): NodeView {
	return cluster.view(node);
}

export function activeFaults({ faults }: Pick<Halt, 'faults'>): readonly FaultEvent[] {
	const healed = new Set(faults.filter(({ type }) => type === 'heal').map(({ id }) => id));
	return faults.filter(({ type, id }) => type === 'inject' && !healed.has(id));
}

export function pendingOperations({ history }: Pick<Halt, 'history'>): readonly Operation[] {
	const { types, partners } = history.columns;
	const invocations = Array.from(types, (type, index) => (type === 0 && partners[index] === -1 ? [index] : []));
	return invocations.flat().map((index) => history.operation(index));
}

function countFiles({ cluster }: Halt, node: NodeId): number {
	using files = cluster.openFiles(node);
	return files.changed.length;
}
