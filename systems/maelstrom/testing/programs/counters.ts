import type { CreateNode, NodeId } from '../../../../harness/model/index.ts';
import { defineNode, type Node, type NodeBody, type ProgramPair } from '../define-node.ts';

const gossipMs = 500;

/** The total is stored in the service `seq-kv`. */
export const gCounter: ProgramPair = {
	correct: storedCounter((current, next) => ({
		type: 'cas',
		key: 'total',
		from: current,
		to: next,
		create_if_not_exists: true,
	})),
	/** Writes the new total without checking that the old one is still current. */
	buggy: storedCounter((_, next) => ({ type: 'write', key: 'total', value: next })),
};

function storedCounter(store: (current: number, next: number) => NodeBody): CreateNode {
	return defineNode((node) => {
		const total = (then: (value: number) => void): void =>
			node.ask('seq-kv', { type: 'read', key: 'total' }, ({ value }) => then(Number(value ?? 0)));
		const add = (delta: number, done: () => void): void =>
			total((current) =>
				node.ask('seq-kv', store(current, current + delta), ({ type }) =>
					type === 'error' ? add(delta, done) : done(),
				),
			);
		return {
			add({ delta }, request) {
				add(Number(delta), () => node.reply(request, { type: 'add_ok' }));
				return undefined;
			},
			read(_, request) {
				total((value) => node.reply(request, { type: 'read_ok', value }));
				return undefined;
			},
		};
	});
}

export const pnCounter: ProgramPair = {
	correct: gossipedCounter((node, counts, theirs, from) => {
		if (from !== node.id) counts[from] = theirs[from] ?? 0;
	}),
	/** Keeps the larger count of each node, so subtractions are lost. */
	buggy: gossipedCounter((_, counts, theirs, from) => {
		counts[from] = Math.max(counts[from] ?? 0, theirs[from] ?? 0);
	}),
};

type Counts = Record<NodeId, number>;

/** Each node keeps its own count and sends it to the others. Messages are numbered, so that old ones have no effect. */
function gossipedCounter(merge: (node: Node, counts: Counts, theirs: Counts, from: NodeId) => void): CreateNode {
	return defineNode((node) => {
		const counts: Counts = { [node.id]: 0 };
		const newest = new Map<NodeId, number>();
		let messages = 0;
		const gossip = (): undefined => {
			node.setTimer('gossip', gossipMs, gossip);
			const body = { type: 'merge', number: ++messages, counts: { ...counts } };
			for (const peer of node.peers) node.send(peer, body);
		};
		return {
			start: gossip,
			add({ delta }) {
				counts[node.id] = (counts[node.id] ?? 0) + Number(delta);
				return { type: 'add_ok' };
			},
			merge({ number, counts: theirs }, { src }) {
				if (Number(number) < (newest.get(src) ?? 0)) return undefined;
				newest.set(src, Number(number));
				merge(node, counts, theirs as Counts, src);
				return undefined;
			},
			read: () => ({ type: 'read_ok', value: Object.values(counts).reduce((sum, count) => sum + count, 0) }),
		};
	});
}
