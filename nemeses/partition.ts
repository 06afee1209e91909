/**
 * A partition cuts the network between some nodes while all of them keep running. Each side believes that the other
 * is down. A node that decides without a majority then contradicts the others: this finds split brains, stale reads
 * and lost writes. Clients still reach every node.
 */
import type { ClusterView, Fault, Link, Nemesis, NodeChoice, NodeId } from '../harness/model/index.ts';
import { anyNemesis, majorityOf, nodeNemesisNamedByChoice } from './target.ts';

/** Two fixed halves: the first nodes and the others. */
export const partitionHalves: Nemesis = partition(
	'partition-halves',
	'cuts the network between the first half of the nodes and the second',
	({ nodes }) => betweenHalves(nodes),
);

/** Cuts the network between two random halves. */
export const partitionRandomHalves: Nemesis = partition(
	'partition-random-halves',
	'cuts the network between two random halves',
	({ nodes, random }) => betweenHalves(random.shuffle(nodes)),
);

/** Cuts one random node off from all others. */
export const partitionNode: Nemesis = isolation('partition-node', 'cuts one random node off from all others', 'one');

/** Cuts a random third of the nodes, and at least one, off from the others. */
export const partitionMinority: Nemesis = partition(
	'partition-minority',
	'cuts a random third of the nodes, and at least one, off from the others',
	({ nodes, random }) => around(random.shuffle(nodes).slice(0, Math.max(1, Math.floor(nodes.length / 3))), nodes),
);

/** Cuts the leader off from all others: they elect a new leader, and the old one does not know it. */
export const partitionLeader: Nemesis = isolation(
	'partition-leader',
	'cuts the leader off from all others: they elect a new leader, and the old one does not know it',
	'primary',
);

/**
 * Jepsen's majorities ring. The nodes form a random ring, and each hears only the majority around it, so every node
 * has a majority and no two majorities are the same. With 3, 6 or 7 nodes a majority is an even number and cannot be
 * symmetric around a node, so some links are cut in one direction only.
 */
export const partitionRing: Nemesis = partition(
	'partition-ring',
	'leaves every node connected to a majority, a different one for each (majorities ring)',
	({ nodes, random }) => {
		const ring = random.shuffle(nodes);
		return ring.flatMap((to, position) => {
			const heard = majorityAround(ring, position);
			return nodes.filter((from) => !heard.includes(from)).map((from) => ({ from, to }));
		});
	},
);

/** Cuts one direction between two random sides: one side hears the other, but not the reverse. */
export const partitionOneWay: Nemesis = partition(
	'partition-one-way',
	'cuts one direction between two random sides: one side hears the other, but not the reverse',
	({ nodes, random }) => {
		const shuffled = random.shuffle(nodes);
		const size = nodes.length < 2 ? 0 : random.integer(1, nodes.length - 1);
		return oneWay(shuffled.slice(0, size), shuffled.slice(size));
	},
);

/** Cuts the network between two random halves, except for one node that still reaches both. */
export const partitionBridge: Nemesis = partition(
	'partition-bridge',
	'cuts the network between two random halves, except for one node that still reaches both',
	({ nodes, random }) => betweenHalves(random.shuffle(nodes).slice(1)),
);

/** Cuts two random nodes off from each other, while both still reach all others. */
export const partitionPartial: Nemesis = partition(
	'partition-partial',
	'cuts two random nodes off from each other, while both still reach all others',
	({ nodes, random }) => {
		const [a, b] = random.shuffle(nodes);
		return a === undefined || b === undefined ? [] : cutBetween([a], [b]);
	},
);

/** A cut in both directions. */
export function cutBetween(a: readonly NodeId[], b: readonly NodeId[]): readonly Link[] {
	return [...oneWay(a, b), ...oneWay(b, a)];
}

const shapes: readonly Nemesis[] = [
	partitionHalves,
	partitionRandomHalves,
	partitionNode,
	partitionMinority,
	partitionLeader,
	partitionRing,
	partitionOneWay,
	partitionBridge,
	partitionPartial,
];

/** One of the partitions, chosen at random each time. */
export const anyPartition: Nemesis = {
	...anyNemesis('partition', 'one of the partitions, chosen at random each time', shapes),
	aimedAt: (choice) => isolation('partition', 'cuts the nodes off from all others', choice),
};

/** A partition by a firewall that rejects packets, as `iptables -j REJECT --reject-with tcp-reset` does. A live node then looks dead. */
export const partitionReject: Nemesis = rejecting(anyPartition);

export const partitions: readonly Nemesis[] = [...shapes, anyPartition, partitionReject];

function rejecting({ restrictedTo: _, aimedAt, ...dropping }: Nemesis): Nemesis {
	return {
		...dropping,
		name: 'partition-reject',
		description: 'a partition that refuses and resets connections; only for simulated servers',
		deployment: 'reject',
		choose(view) {
			const fault = dropping.choose(view);
			return fault?.kind === 'cut' ? { ...fault, rejects: true } : undefined;
		},
		...(aimedAt && { aimedAt: (choice) => rejecting(aimedAt(choice)) }),
	};
}

/** A nemesis that cuts these links. It has no target if there are none. */
function partition(name: string, description: string, links: (view: ClusterView) => readonly Link[]): Nemesis {
	return {
		name,
		description,
		kinds: ['cut'],
		choose(view): Fault | undefined {
			const cut = links(view);
			return cut.length === 0 ? undefined : { kind: 'cut', links: cut };
		},
	};
}

/** A nemesis that cuts these nodes, as a group, off from all others. */
function isolation(name: string, description: string, choice: NodeChoice): Nemesis {
	return nodeNemesisNamedByChoice({
		name,
		description,
		kinds: ['cut'],
		choice,
		faultOn(nodes, view): Fault | undefined {
			const links = around(nodes, view.nodes);
			return links.length === 0 ? undefined : { kind: 'cut', links };
		},
	});
}

function oneWay(from: readonly NodeId[], to: readonly NodeId[]): readonly Link[] {
	return from.flatMap((source) => to.map((destination) => ({ from: source, to: destination })));
}

function betweenHalves(nodes: readonly NodeId[]): readonly Link[] {
	const middle = Math.floor(nodes.length / 2);
	return cutBetween(nodes.slice(0, middle), nodes.slice(middle));
}

export function around(inner: readonly NodeId[], nodes: readonly NodeId[]): readonly Link[] {
	return cutBetween(
		inner,
		nodes.filter((node) => !inner.includes(node)),
	);
}

/** A majority of the ring, centred at this position. */
function majorityAround(ring: readonly NodeId[], position: number): readonly NodeId[] {
	const size = majorityOf(ring.length);
	const first = position - Math.floor(size / 2) + ring.length;
	return Array.from({ length: size }, (_, i) => ring[(first + i) % ring.length]!);
}
