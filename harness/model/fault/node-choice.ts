import type { NodeId } from '../node/message.ts';
import { didYouMean, findByName, UsageError } from '../support/errors.ts';
import type { ClusterView, Nemesis, NodeChoice } from './nemesis.ts';

/** The words that choose nodes, as in `crash:majority`. */
export const nodeChoiceWords: readonly Extract<NodeChoice, string>[] = [
	'one',
	'minority',
	'majority',
	'primary',
	'all',
];

/**
 * Parses a choice of nodes: `majority`, `n1`, `n1+n3`. Throws a `UsageError`.
 *
 * @param where what the text is part of, for the message
 * @param nodes the nodes with custom names
 */
export function parseNodeChoice(text: string, where: string, nodes: readonly NodeId[] = []): NodeChoice {
	const word = nodeChoiceWords.find((candidate) => candidate === text);
	if (word !== undefined && nodesNamed(word, nodes).length === 0) return word;
	const named = text.split(/[+,]/).map((name) => nodesNamed(name, nodes));
	if (named.every((some) => some.length > 0)) return [...new Set(named.flat())];
	const own = nodes.filter((node) => !/^n\d+$/.test(node));
	const names = own.length === 0 ? 'nodes as in n1+n3' : `the nodes ${own.join(', ')}`;
	throw new UsageError(
		`Expected the nodes of \`${where}\` to be one of ${nodeChoiceWords.join(', ')}, or ${names}, got \`${text}\`.${didYouMean(text, [...nodeChoiceWords, ...own])}`,
	);
}

/** The nodes that a word names: one node, or all replicas of a role (`api` for `api-1` and `api-2`). Empty if none. */
export function nodesNamed(word: string, nodes: readonly NodeId[] = []): readonly NodeId[] {
	if (isNodeName(word, nodes)) return [word];
	return nodes.filter((node) => roleNameOf(node) === word);
}

/** The names of the roles that have several replicas among these nodes. */
export function roleNamesOf(nodes: readonly NodeId[]): readonly string[] {
	return [...new Set(nodes.map(roleNameOf))].filter((name) => !nodes.includes(name));
}

function roleNameOf(node: NodeId): string {
	return node.replace(/-\d+$/, '');
}

/** Whether a word names a node: `n1`, or one of `nodes`. */
export function isNodeName(word: string, nodes: readonly NodeId[] = []): boolean {
	return /^n\d+$/.test(word) || nodes.includes(word);
}

/**
 * Parses the name of a nemesis with an optional choice of nodes: `crash`, `crash:majority`, `pause:n1+n3`. Throws a
 * `UsageError`.
 */
export function findNemesis(nemeses: readonly Nemesis[], name: string, nodes: readonly NodeId[] = []): Nemesis {
	const colon = name.indexOf(':');
	if (colon === -1) return findByName(nemeses, name, 'nemesis');
	const nemesis = findByName(nemeses, name.slice(0, colon), 'nemesis');
	const choice = parseNodeChoice(name.slice(colon + 1), name, nodes);
	if (nemesis.aimedAt === undefined) {
		throw new UsageError(`Expected a nemesis that can target nodes, got \`${name}\`: \`${nemesis.name}\` cannot`);
	}
	return { ...nemesis.aimedAt(choice), name, ...(typeof choice !== 'string' && { nodes: choice }) };
}

/** Resolves a choice to nodes; empty if there is no match. */
export function chosenNodes(choice: NodeChoice, view: ClusterView): readonly NodeId[] {
	const { nodes } = view;
	if (choice === 'one') return drawn(view, 1);
	if (choice === 'minority') return drawn(view, minorityOf(nodes.length));
	if (choice === 'majority') return drawn(view, majorityOf(nodes.length));
	if (choice === 'all') return nodes;
	if (choice !== 'primary') return choice;
	const leader = leaderOf(view);
	return leader === undefined ? [] : [leader];
}

function drawn({ nodes, random }: ClusterView, count: number): readonly NodeId[] {
	return random.shuffle(nodes).slice(0, count);
}

/** The smallest number of nodes that is more than half. */
export function majorityOf(nodeCount: number): number {
	return Math.floor(nodeCount / 2) + 1;
}

/** The largest number of nodes that is less than half: without them a majority is left. */
export function minorityOf(nodeCount: number): number {
	return nodeCount - majorityOf(nodeCount);
}

/**
 * Returns the current leader, or undefined. If several nodes claim to lead after a partition, the one with the newest
 * term is the leader.
 */
export function leaderOf(view: ClusterView): NodeId | undefined {
	let leader: NodeId | undefined;
	let newestTerm = Number.NEGATIVE_INFINITY;
	for (const node of view.nodes) {
		const state = view.inspect(node);
		const role = state?.['role'];
		if (role !== 'leader' && role !== 'coordinator') continue;
		const term = typeof state?.['term'] === 'number' ? state['term'] : 0;
		if (term > newestTerm) {
			leader = node;
			newestTerm = term;
		}
	}
	return leader;
}
