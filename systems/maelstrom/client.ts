import {
	type ClientContext,
	type Completion,
	type CreateClient,
	type Invocation,
	isDefinite,
	isError,
	type JsonValue,
	type Message,
	type MessageBody,
	type NodeId,
	outcomeOfCode,
	unknownOperation,
} from '../../harness/model/index.ts';
import { MessageClient } from '../message-client.ts';
import { MaelstromReply, ReplyError } from './reply.ts';

/** A request without its `msg_id`. */
export interface MaelstromRequest {
	readonly type: string;
	readonly [field: string]: JsonValue;
}

/** Converts one kind of operation to a request, and its reply to a result. */
export interface Rpc {
	request(invocation: Invocation): MaelstromRequest;
	/** The value of the completed operation. The reply is `<type>_ok`. */
	result(reply: MaelstromReply, invocation: Invocation): JsonValue;
	/** Whether the operation is read-only. If so, every failure is a `fail`. */
	readonly isRead?: boolean;
	/** The node to ask. Default: the client's home node. */
	node?(invocation: Invocation): NodeId;
	/** Results for error codes that are valid answers: "the key does not exist" is what a read saw. */
	readonly answers?: Readonly<Record<number, JsonValue>>;
}

/** The RPCs by operation name. */
export type Rpcs = Readonly<Record<string, Rpc>>;

/**
 * A client as in Maelstrom: one request at a time, to one node. A definite error is a `fail`, and so is every failure of a read.
 * Any other failure is an `info`. It never retries.
 */
export function maelstromClient(rpcs: Rpcs): CreateClient {
	return (context) => new MaelstromClient(context, rpcs);
}

class MaelstromClient extends MessageClient {
	readonly #rpcs: Rpcs;
	/** The last message that was not the reply to the open request. It may explain why there was none. */
	#stray: string | undefined;

	constructor(context: ClientContext, rpcs: Rpcs) {
		super(context);
		this.#rpcs = rpcs;
	}

	protected begin(invocation: Invocation): void {
		const rpc = this.#rpcs[invocation.f];
		if (rpc === undefined) throw unknownOperation(invocation.f, Object.keys(this.#rpcs));
		this.#stray = undefined;
		const message = this.expectReply(rpc.request(invocation), (body, node) =>
			this.finish(completionOf(rpc, invocation, body, node)),
		);
		this.context.send(rpc.node?.(invocation) ?? this.context.home, message);
	}

	protected override deadlineMs(): number {
		return this.context.operationTimeoutMs - 1;
	}

	override receive(message: Message): void {
		const { src, body } = message;
		if (body.in_reply_to === this.lastId) super.receive(message);
		else this.#stray = `${src} sent \`${body.type}\` with in_reply_to ${JSON.stringify(body.in_reply_to) ?? 'missing'}`;
	}

	protected timeOut({ f }: Invocation): void {
		const stray = this.#stray === undefined ? '' : `; ${this.#stray}, expected ${this.lastId}`;
		const error = `no reply within ${this.context.operationTimeoutMs} ms${stray}`;
		this.finish({ type: this.#rpcs[f]?.isRead ? 'fail' : 'info', outcome: 'unavailable', error });
	}
}

function completionOf(rpc: Rpc, invocation: Invocation, body: MessageBody, node: NodeId): Completion {
	const failed = rpc.isRead ? 'fail' : 'info';
	if (isError(body)) {
		const answer = rpc.answers?.[body.code];
		if (answer !== undefined) return { type: 'ok', value: answer };
		return {
			type: isDefinite(body.code) ? 'fail' : failed,
			outcome: outcomeOfCode(body.code),
			error: `${body.code}: ${body.text}`,
		};
	}
	const expected = `${rpc.request(invocation).type}_ok`;
	if (body.type !== expected)
		return { type: failed, outcome: 'error', error: `${node} answered \`${body.type}\`, expected \`${expected}\`` };
	try {
		return { type: 'ok', value: rpc.result(new MaelstromReply(body), invocation) };
	} catch (error) {
		if (error instanceof ReplyError) return { type: failed, outcome: 'error', error: `${node}: ${error.message}` };
		throw error;
	}
}
