import {
	type ClientContext,
	errorCodes,
	type Invocation,
	isError,
	isSameJson,
	type JsonValue,
	type NodeId,
	outcomeOfCode,
	refusal,
	unknownOperation,
} from '../../../harness/model/index.ts';
import { MessageClient } from '../../message-client.ts';
import { type ClientReply, connectionLost, type Path, type ReadRequest, type WriteRequest } from './messages.ts';
import type { Zxid } from './zxid.ts';

/** An unanswered request is retried after this time. */
const repeatMs = 150;
/** The client leaves a server after this many unanswered retries, unless a write is pending. */
const repeatsMax = 4;
/** The backoff after a refused connection. */
const backoffMs = { min: 10, max: 50 };

/** A request without its connection fields. */
type Request = Unconnected<ReadRequest | WriteRequest>;
type Unconnected<T> = T extends unknown ? Omit<T, 'connection' | 'sequence' | 'msg_id' | 'in_reply_to'> : never;
type ReplyCallback = (reply: ClientReply) => void;

interface Connection {
	readonly server: NodeId;
	readonly id: string;
	sequence: number;
}

/**
 * ZooKeeper's client. It keeps a connection to one server. When that is lost, it connects to another one that has seen everything that
 * this client has seen. It never retries a write over another connection, so the outcome of a pending one is then unknown.
 *
 * Operations are short programs over the tree, as in ZooKeeper's recipes:
 *
 * - `get` reads a register as this server has it. `read` calls `sync` before that;
 * - `write` sets a register, and creates it if there is none;
 * - `cas` reads value and version, and sets the register if it still has this version;
 * - `enqueue` creates a numbered child of the queue. `dequeue` deletes the first one that nobody else has deleted.
 */
export class ZabClient extends MessageClient {
	#server: NodeId;
	#connection: Connection | null = null;
	/** Whether a change was sent, and not answered. */
	#isChanging = false;
	#begin: () => void = () => {};
	#seen: Zxid = 0;

	constructor(context: ClientContext) {
		super(context);
		this.#server = context.home;
	}

	protected begin(invocation: Invocation): void {
		this.#isChanging = false;
		this.#begin = () => this.#run(invocation);
		this.#begin();
	}

	#run({ f, key, value }: Invocation): void {
		const path = `/${key ?? 'queue'}`;
		switch (f) {
			case 'get':
				this.#get(path);
				break;
			case 'read':
				this.#ask({ type: 'sync' }, () => this.#get(path));
				break;
			case 'write':
				this.#set(path, value);
				break;
			case 'cas':
				this.#compareAndSet(path, value as readonly [JsonValue, JsonValue]);
				break;
			case 'enqueue':
				this.#enqueue(path, value);
				break;
			case 'dequeue':
				this.#ask({ type: 'sync' }, () => this.#dequeue(path));
				break;
			default:
				throw unknownOperation(f, ['get', 'read', 'write', 'cas', 'enqueue', 'dequeue']);
		}
	}

	#get(path: Path): void {
		this.#ask({ type: 'get', path }, (reply) => this.succeed(reply.type === 'get_ok' ? reply.value : null));
	}

	#set(path: Path, value: JsonValue): void {
		this.#ask({ type: 'set', path, value }, (reply) => {
			if (isRefused(reply, errorCodes.keyDoesNotExist)) this.#create(path, value);
			else this.#end(reply, value);
		});
	}

	#create(path: Path, value: JsonValue): void {
		this.#ask({ type: 'create', path, value }, (reply) => {
			if (isRefused(reply, errorCodes.keyAlreadyExists)) this.#set(path, value);
			else this.#end(reply, value);
		});
	}

	#compareAndSet(path: Path, [from, to]: readonly [JsonValue, JsonValue]): void {
		this.#ask({ type: 'get', path }, (reply) => {
			if (reply.type !== 'get_ok') this.#end(reply, null);
			else if (!isSameJson(reply.value, from)) this.finish(refusal('It has another value'));
			else {
				const { version } = reply;
				this.#ask({ type: 'set', path, value: to, version }, (answer) => this.#end(answer, [from, to]));
			}
		});
	}

	#enqueue(queue: Path, value: JsonValue): void {
		this.#ask({ type: 'create', path: `${queue}/item`, value, isSequential: true }, (reply) => {
			if (!isRefused(reply, errorCodes.keyDoesNotExist)) this.#end(reply, value);
			else this.#ask({ type: 'create', path: queue, value: null }, () => this.#enqueue(queue, value));
		});
	}

	#dequeue(queue: Path): void {
		this.#ask({ type: 'children', path: queue }, (reply) => {
			if (reply.type !== 'children_ok' || reply.value.length === 0) this.succeed(null);
			else this.#takeFirst(queue, reply.value);
		});
	}

	/**
	 * Numbers only grow, so the first child that is still there is the head of the queue. If others have deleted all, there may be new ones.
	 */
	#takeFirst(queue: Path, [first, ...others]: readonly string[]): void {
		if (first === undefined) {
			this.#dequeue(queue);
			return;
		}
		const path = `${queue}/${first}`;
		this.#ask({ type: 'get', path }, (item) => {
			if (item.type !== 'get_ok') this.#takeFirst(queue, others);
			else {
				this.#ask({ type: 'delete', path }, (reply) => {
					if (isRefused(reply, errorCodes.keyDoesNotExist)) this.#takeFirst(queue, others);
					else this.#end(reply, item.value);
				});
			}
		});
	}

	/** Sends a request over the connection, and opens one if there is none. */
	#ask(request: Request, then: ReplyCallback): void {
		const connection = this.#connection;
		if (connection === null) {
			this.#connect(() => this.#ask(request, then));
			return;
		}
		this.#isChanging = request.type !== 'get' && request.type !== 'children' && request.type !== 'sync';
		const { server, id } = connection;
		this.#send(server, { ...request, connection: id, sequence: ++connection.sequence }, (reply) => {
			if (isRefused(reply, connectionLost)) {
				this.#lost('The connection was lost');
				return;
			}
			this.#isChanging = false;
			if ('zxid' in reply) this.#seen = Math.max(this.#seen, reply.zxid ?? 0);
			then(reply);
		});
	}

	#connect(then: () => void): void {
		const server = this.#server;
		this.#send(server, { type: 'connect', seen: this.#seen }, (reply) => {
			if (reply.type === 'connect_ok') {
				this.#connection = { server, id: reply.connection, sequence: 0 };
				then();
			} else {
				this.#server = this.#anotherServer();
				const pauseMs = this.context.random.integer(backoffMs.min, backoffMs.max);
				this.retry(pauseMs, () => this.#connect(then));
			}
		});
	}

	/** Retries the request until it is answered. The server executes it once. */
	#send(
		server: NodeId,
		body: { readonly type: string } & Readonly<Record<string, unknown>>,
		then: ReplyCallback,
	): void {
		let isAnswered = false;
		const message = this.expectReply(body, (reply) => {
			if (isAnswered) return;
			isAnswered = true;
			then(reply as ClientReply);
		});
		const attempt = (repeats: number): void => {
			if (repeats > repeatsMax && !this.#isChanging) {
				this.#lost('The server is silent');
				return;
			}
			this.context.send(server, message);
			this.retry(repeatMs, () => attempt(repeats + 1));
		};
		attempt(0);
	}

	/** Read-only operations restart on another connection. */
	#lost(reason: string): void {
		this.#connection = null;
		this.#server = this.#anotherServer();
		if (this.#isChanging) this.#giveUp(reason);
		else this.#begin();
	}

	#anotherServer(): NodeId {
		const others = this.context.nodes.filter((node) => node !== this.#server);
		return others.length === 0 ? this.#server : this.context.random.pick(others);
	}

	/** A request that the tree rejects has no effect. */
	#end(reply: ClientReply, value: JsonValue): void {
		if (isError(reply))
			this.finish({ type: 'fail', outcome: outcomeOfCode(reply.code) ?? 'refused', error: reply.text });
		else this.succeed(value);
	}

	protected timeOut(): void {
		this.#giveUp('No answer in time');
	}

	#giveUp(error: string): void {
		this.#connection = null;
		this.finish({ type: this.#isChanging ? 'info' : 'fail', outcome: 'unavailable', error });
	}
}

function isRefused(reply: ClientReply, code: number): boolean {
	return isError(reply) && reply.code === code;
}
