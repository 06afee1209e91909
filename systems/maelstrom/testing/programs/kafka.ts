import type { CreateNode, JsonValue, NodeId } from '../../../../harness/model/index.ts';
import { defineNode, type Node, type NodeBody, type ProgramPair } from '../define-node.ts';

type Offsets = Readonly<Record<string, number>>;

export const kafka: ProgramPair = {
	correct: leaderOfAll({ pollsCopies: false }),
	/** Answers polls from copies that receive records one at a time and out of order. */
	buggy: leaderOfAll({ pollsCopies: true }),
};

/** The first node has all logs. The others forward requests to it. */
function leaderOfAll({ pollsCopies }: { readonly pollsCopies: boolean }): CreateNode {
	return defineNode((node) => {
		const leader = [node.id, ...node.peers].sort()[0]!;
		const logs = new Map<string, JsonValue[]>();
		const committed: Record<string, number> = {};
		const append = (key: string, offset: number, message: JsonValue): void => {
			const log = logs.get(key) ?? [];
			log[offset] = message;
			logs.set(key, log);
		};
		const poll = ({ offsets }: NodeBody): NodeBody => {
			const msgs = Object.entries(offsets as Offsets).map(([key, from]) => [
				key,
				recordsFrom(logs.get(key) ?? [], from),
			]);
			return { type: 'poll_ok', msgs: Object.fromEntries(msgs) };
		};
		const copy = ({ key, offset, msg = null }: NodeBody): undefined =>
			append(String(key), Number(offset), msg) as undefined;
		if (node.id !== leader) return { ...passingOn(node, leader), copy, ...(pollsCopies && { poll }) };
		return {
			poll,
			send({ key, msg = null }) {
				const offset = logs.get(String(key))?.length ?? 0;
				append(String(key), offset, msg);
				for (const peer of node.peers) node.send(peer, { type: 'copy', key, offset, msg });
				return { type: 'send_ok', offset };
			},
			commit_offsets({ offsets }) {
				for (const [key, offset] of Object.entries(offsets as Offsets)) {
					committed[key] = Math.max(committed[key] ?? 0, offset);
				}
				return { type: 'commit_offsets_ok' };
			},
			list_committed_offsets: () => ({ type: 'list_committed_offsets_ok', offsets: { ...committed } }),
		};
	});
}

function recordsFrom(log: readonly JsonValue[], from: number): JsonValue[] {
	return log.flatMap((message, offset) => (offset >= from ? [[offset, message]] : []));
}

function passingOn(node: Node, leader: NodeId) {
	const passOn = (body: NodeBody, request: Parameters<Node['reply']>[0]): undefined => {
		node.ask(leader, body, ({ in_reply_to: _, ...reply }) => node.reply(request, reply));
	};
	return { send: passOn, poll: passOn, commit_offsets: passOn, list_committed_offsets: passOn };
}
