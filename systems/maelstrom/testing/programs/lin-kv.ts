import type { CreateNode, JsonValue, Message } from '../../../../harness/model/index.ts';
import { defineNode, type Node, type NodeBody, type ProgramPair } from '../define-node.ts';

export const linKv: ProgramPair = {
	correct: proxy((node) => (body, request) => passOn(node, body, request)),
	/** Caches values and answers reads from the cache. */
	buggy: proxy((node) => {
		const cache = new Map<JsonValue, JsonValue>();
		return (body, request) => {
			const { type, key = null, value, to } = body;
			if (type !== 'read' && !cache.has(key)) cache.set(key, value ?? to ?? null);
			const known = cache.get(key);
			if (type === 'read' && known !== undefined) return { type: 'read_ok', value: known };
			return passOn(node, body, request);
		};
	}),
};

type Handle = (body: NodeBody, request: Message) => NodeBody | undefined;

/** Forwards all operations to the service `lin-kv`. */
function proxy(handlerOf: (node: Node) => Handle): CreateNode {
	return defineNode((node) => {
		const handle = handlerOf(node);
		return { read: handle, write: handle, cas: handle };
	});
}

function passOn(node: Node, body: NodeBody, request: Message): undefined {
	node.ask('lin-kv', body, ({ in_reply_to: _, ...reply }) => node.reply(request, reply));
}
