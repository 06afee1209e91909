import type { CreateNode, JsonValue, Message, NodeContext } from '../../../harness/model/index.ts';

/** A message body. The type is loose, to keep small programs short. */
export interface NodeBody {
	readonly type: string;
	readonly msg_id?: number;
	readonly in_reply_to?: number;
	readonly [field: string]: JsonValue | undefined;
}

/** The handlers by message type. A handler returns the reply, or replies later. */
export type MessageHandlers = Readonly<Record<string, (body: NodeBody, message: Message) => NodeBody | undefined>>;

export interface Node extends NodeContext {
	/** Sends a request, and calls back with the reply. Never calls back if the reply is lost. */
	ask(dest: string, body: NodeBody, then: (reply: NodeBody) => void): void;
}

/** A correct program for a workload, and one with a bug that the workload must find. */
export interface ProgramPair {
	readonly correct: CreateNode;
	readonly buggy: CreateNode;
}

/** A short node program, like those that people write for Maelstrom. */
export function defineNode(handlersOf: (node: Node) => MessageHandlers): CreateNode {
	return (context) => {
		const waiting = new Map<number, (reply: NodeBody) => void>();
		let requests = 0;
		const handlers = handlersOf({
			...context,
			ask(dest, body, then) {
				waiting.set(++requests, then);
				context.send(dest, { ...body, msg_id: requests });
			},
		});
		return {
			start() {
				const body = { type: 'start' };
				handlers['start']?.(body, { src: context.id, dest: context.id, body });
			},
			receive(message) {
				const body = message.body as NodeBody;
				const then = waiting.get(body.in_reply_to ?? 0);
				waiting.delete(body.in_reply_to ?? 0);
				if (then !== undefined) then(body);
				else {
					const reply = handlers[body.type]?.(body, message);
					if (reply !== undefined) context.reply(message, reply);
				}
			},
			inspect: () => ({}),
		};
	};
}
