import { type CreateNode, errorCodes, type JsonValue, type NodeContext } from '../../../harness/model/index.ts';

/** A request or a reply. */
export interface ServiceBody {
	readonly type: string;
	readonly msg_id?: number;
	readonly [field: string]: JsonValue | undefined;
}

/** The reply to a request of one client. */
export type ServiceHandler = (request: ServiceBody, client: string) => ServiceBody;

/** The maximum delay of a reply. Requests of several nodes then overlap in every runtime. */
const latencyMaxMs = 10;

/**
 * A service for the nodes of a cluster. It handles each request when it arrives. An unknown request gets error 10.
 */
export function defineService(handlersOf: (node: NodeContext) => Readonly<Record<string, ServiceHandler>>): CreateNode {
	return (node) => {
		const handlers = new Map(Object.entries(handlersOf(node)));
		let replies = 0;
		return {
			start() {},
			receive(message) {
				const request = message.body as ServiceBody;
				const handler = handlers.get(request.type) ?? (() => notSupported(request));
				const reply = handler(request, message.src);
				node.setTimer(`reply ${replies++}`, node.random.next() * latencyMaxMs, () => node.reply(message, reply));
			},
			inspect: () => ({}),
		};
	};
}

export function errorReply(code: keyof typeof errorCodes, text: string): ServiceBody {
	return { type: 'error', code: errorCodes[code], text };
}

function notSupported({ type }: ServiceBody): ServiceBody {
	return errorReply('notSupported', `there is no request \`${type}\``);
}
