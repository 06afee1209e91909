import type { NodeId } from '../../model/index.ts';

/** The text of `/etc/hosts` (hosts(5)) for nodes with these names. */
export function hostsFile(names: ReadonlyMap<NodeId, readonly string[]>, addressOf: (node: NodeId) => string): string {
	const lines = [...names].map(([node, own]) => `${addressOf(node)} ${own.join(' ')}`);
	return ['127.0.0.1 localhost', ...lines, ''].join('\n');
}
