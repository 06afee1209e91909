import type {
	Client,
	ClientContext,
	Completion,
	Invocation,
	JsonValue,
	Message,
	MessageBody,
	NodeId,
} from '../harness/model/index.ts';

/** A request without its `msg_id`. */
export type RequestBody = { readonly type: string } & Readonly<Record<string, unknown>>;

/** Where a request is sent, and when it is retried. */
export interface Delivery {
	/** The nodes to send an attempt to. Attempts are numbered from 0. */
	to(attempt: number): readonly NodeId[];
	readonly resendMs: number;
	/** Whether a reply stops the retries. Default: every reply does. */
	accepts?(reply: MessageBody, node: NodeId): boolean;
}

/**
 * The base class of clients that exchange messages with nodes. It sets the deadline of each operation, retries requests, matches
 * replies to them, and completes the operation once. A subclass defines `begin` and `timeOut`.
 */
export abstract class MessageClient implements Client {
	protected readonly context: ClientContext;
	/** The `msg_id` of the last request. */
	protected lastId = 0;
	#complete: ((completion: Completion) => void) | undefined;
	#onReply: ((reply: MessageBody, node: NodeId) => void) | undefined;

	constructor(context: ClientContext) {
		this.context = context;
	}

	/** Sends the first request of an operation. */
	protected abstract begin(invocation: Invocation): void;

	/** Calls `finish` at the deadline: with `fail` only if the operation can never take effect. */
	protected abstract timeOut(invocation: Invocation): void;

	/**
	 * This deadline comes before the controller's, because the controller cannot tell whether an operation may still take
	 * effect.
	 */
	protected deadlineMs(_invocation: Invocation): number {
		return Math.max(this.context.operationTimeoutMs - 10, 0);
	}

	invoke(invocation: Invocation, complete: (completion: Completion) => void): void {
		this.#complete = complete;
		this.context.setTimer('deadline', this.deadlineMs(invocation), () => this.timeOut(invocation));
		this.begin(invocation);
	}

	receive({ src, body }: Message): void {
		if (body.in_reply_to === this.lastId) this.#onReply?.(body, src);
	}

	/** Runs at the end of each operation too. */
	close(): void {
		this.#complete = undefined;
		this.#onReply = undefined;
		this.context.cancelTimer('deadline');
		this.context.cancelTimer('retry');
	}

	/**
	 * Retries a request until it is answered. Nodes must tolerate duplicate requests, and `then` must tolerate a duplicate
	 * reply.
	 */
	protected ask(request: RequestBody, { to, resendMs, accepts }: Delivery, then: (reply: MessageBody) => void): void {
		const message = this.expectReply(request, then, accepts);
		const send = (attempt: number): void => {
			for (const node of to(attempt)) this.context.send(node, message);
			this.retry(resendMs, () => send(attempt + 1));
		};
		send(0);
	}

	/** Gives a request its `msg_id`, for the caller to send. From now on, replies to earlier requests are ignored. */
	protected expectReply(
		request: RequestBody,
		then: (reply: MessageBody, node: NodeId) => void,
		accepts?: Delivery['accepts'],
	): MessageBody {
		this.#onReply = (reply, node) => {
			if (accepts?.(reply, node) === false) return;
			this.context.cancelTimer('retry');
			then(reply, node);
		};
		return { ...request, msg_id: ++this.lastId };
	}

	/** Continues after a delay, unless a reply, another `retry` or the end of the operation comes first. */
	protected retry(delayMs: number, then: () => void): void {
		this.context.setTimer('retry', delayMs, then);
	}

	protected succeed(value: JsonValue): void {
		this.finish({ type: 'ok', value });
	}

	protected finish(completion: Completion): void {
		const complete = this.#complete;
		this.close();
		complete?.(completion);
	}
}
