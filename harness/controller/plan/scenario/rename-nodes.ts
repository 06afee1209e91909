import type { Fault, NodeId } from '../../../model/index.ts';

/** Renames the nodes in a fault. Parts with nodes that have no new name are removed. */
export function renameNodes(fault: Fault, names: ReadonlyMap<NodeId, NodeId>): Fault {
	const renamed: Record<string, unknown> = { ...fault };
	if ('nodes' in fault) renamed['nodes'] = fault.nodes.flatMap((node) => names.get(node) ?? []);
	if ('peers' in fault) renamed['peers'] = fault.peers.flatMap((node) => names.get(node) ?? []);
	if ('links' in fault) {
		renamed['links'] = fault.links.flatMap(({ from, to }) => {
			const newFrom = names.get(from);
			const newTo = names.get(to);
			return newFrom === undefined || newTo === undefined ? [] : [{ from: newFrom, to: newTo }];
		});
	}
	return renamed as Fault;
}
