import {
	type ClientContext,
	type Completion,
	errorCodes,
	type Invocation,
	isDefinite,
	isError,
	type JsonValue,
	type Message,
	type MessageBody,
	type NodeId,
	outcomeOfCode,
	unknownOperation,
} from '../../../harness/model/index.ts';
import { MessageClient } from '../../message-client.ts';
import { type KvError, type KvReply, sessionExpired } from './messages.ts';

/**
 * Attempt timeouts, after which the client tries another node. Half of the clients have short timeouts and reach
 * short-lived leaders. The others wait through an election, and may receive late answers.
 */
const attemptTimeoutsMs = [
	{ min: 100, max: 250 },
	{ min: 1000, max: 2000 },
] as const;
/** The delay between a rejection that names no leader and the next attempt. An election takes time. */
const backoffMs = { min: 10, max: 40 };
/** Two nodes may name each other as leader during an election. After this many redirects in a row, the client waits. */
const referralsMax = 2;

/**
 * A client of the cluster. It retries until the operation times out. A session makes retries idempotent: a command with its
 * sequence number takes effect once, however many attempts arrive (thesis, section 6.3).
 *
 * The outcome depends on the attempts:
 *
 * - an answer from the state machine is the outcome of all attempts, because they are one command;
 * - `fail` if every attempt was refused with a definite error: the command was never accepted;
 * - `info` if an attempt got no answer or an indefinite error. It may be in a log and take effect at any time, even
 *   if every later attempt was refused;
 * - `fail` without a session, because the command was never sent.
 */
export class KvClient extends MessageClient {
	/** The operations that `requestOf` supports. */
	protected readonly operations: readonly string[] = ['read', 'write', 'cas'];
	readonly #attemptTimeoutMs: (typeof attemptTimeoutsMs)[number];
	/** The node to ask first. */
	#leader: NodeId;
	#session: Session | null = null;
	#current: Current | null = null;

	constructor(context: ClientContext) {
		super(context);
		this.#attemptTimeoutMs = context.random.pick(attemptTimeoutsMs);
		this.#leader = context.home;
	}

	protected begin(invocation: Invocation): void {
		this.#current = { invocation, openAttempts: new Set(), registrations: new Set(), sequence: null, referrals: 0 };
		this.#attempt(this.#leader);
	}

	override receive({ src, body }: Message): void {
		const current = this.#current;
		const id = body.in_reply_to;
		if (current === null || id === undefined) return;
		if (current.registrations.has(id)) this.#registered(current, src, body);
		else if (current.openAttempts.has(id)) this.#answered(current, id, src, body as KvReply & MessageBody);
	}

	override close(): void {
		super.close();
		this.#current = null;
	}

	/** Sends the command, or registers a session first. Tries another node if there is no answer. */
	#attempt(node: NodeId): void {
		const current = this.#current;
		if (current === null) return;
		const { f } = current.invocation;
		const msg_id = ++this.lastId;
		if (inSession(f) && this.#session === null) {
			current.registrations.add(msg_id);
			this.context.send(node, { type: 'register_client', msg_id } as MessageBody);
		} else {
			if (inSession(f)) current.sequence ??= ++this.#session!.sequence;
			current.openAttempts.add(msg_id);
			this.context.send(
				node,
				this.requestOf(current.invocation, { msg_id, session: this.#session?.id, sequence: current.sequence }),
			);
		}
		const { random } = this.context;
		const timeoutMs = random.integer(this.#attemptTimeoutMs.min, this.#attemptTimeoutMs.max);
		this.retry(timeoutMs, () => this.#attempt(this.#anotherNode(node)));
	}

	/** Requests of a system's own operations. They must be idempotent. */
	protected requestOf({ f, key, value }: Invocation, attempt: Attempt): MessageBody {
		switch (f) {
			case 'read':
				return { type: f, msg_id: attempt.msg_id, key } as MessageBody;
			case 'write':
				return { type: f, ...attempt, key, value } as MessageBody;
			case 'cas': {
				const [from, to] = value as readonly [JsonValue, JsonValue];
				return { type: f, ...attempt, key, from, to } as MessageBody;
			}
			default:
				throw unknownOperation(f, this.operations);
		}
	}

	#registered(current: Current, node: NodeId, body: MessageBody): void {
		// A second answer, to an attempt that seemed lost. The session is never used, and expires.
		if (this.#session !== null) return;
		if (isError(body)) {
			this.#refused(current, node, body);
			return;
		}
		this.#leader = node;
		this.#session = { id: (body as MessageBody & { readonly session: number }).session, sequence: 0 };
		this.#attempt(node);
	}

	#answered(current: Current, id: number, node: NodeId, reply: KvReply & MessageBody): void {
		if (!isError(reply)) {
			this.#leader = node;
			this.finish({ type: 'ok', value: resultOf(current.invocation, reply) });
			return;
		}
		const outcome = outcomeOf(current.invocation, reply);
		if (outcome !== null) {
			this.#leader = node;
			this.finish(outcome);
			return;
		}
		if (isDefinite(reply.code) || reply.code === sessionExpired) current.openAttempts.delete(id);
		if (reply.code === sessionExpired) this.#sessionExpired(current, node);
		else this.#refused(current, node, reply);
	}

	/**
	 * This attempt had no effect. If the same is true of all attempts, the command is sent again in a new session;
	 * otherwise its outcome is unknown.
	 */
	#sessionExpired(current: Current, node: NodeId): void {
		this.#session = null;
		current.sequence = null;
		if (current.openAttempts.size === 0) this.#attempt(node);
		else
			this.finish({
				type: 'info',
				outcome: 'unavailable',
				error: 'The session expired, and an earlier attempt was not answered',
			});
	}

	/** Tries the leader named in the answer, or another node after a delay. */
	#refused(current: Current, node: NodeId, { leader }: KvError): void {
		if (leader && leader !== node && current.referrals < referralsMax) {
			current.referrals++;
			this.#attempt(leader);
			return;
		}
		current.referrals = 0;
		const pauseMs = this.context.random.integer(backoffMs.min, backoffMs.max);
		this.retry(pauseMs, () => this.#attempt(this.#anotherNode(node)));
	}

	#anotherNode(node: NodeId): NodeId {
		const others = this.context.nodes.filter((other) => other !== node);
		return others.length === 0 ? node : this.context.random.pick(others);
	}

	protected timeOut(): void {
		const current = this.#current;
		if (current === null) return;
		this.#leader = this.context.home;
		if (current.openAttempts.size > 0)
			this.finish({ type: 'info', outcome: 'unavailable', error: 'No answer in time' });
		else this.finish({ type: 'fail', outcome: 'unavailable', error: 'No server accepted the request in time' });
	}
}

interface Session {
	readonly id: number;
	/** The number of the last command. Each operation uses the next. */
	sequence: number;
}

/** Identifies an attempt. Commands also have the fields of the session. */
export interface Attempt {
	readonly msg_id: number;
	readonly session: number | undefined;
	readonly sequence: number | null;
}

interface Current {
	readonly invocation: Invocation;
	/** Attempts that may have taken effect, or still may: unanswered, or answered with an indefinite error. By `msg_id`. */
	readonly openAttempts: Set<number>;
	readonly registrations: Set<number>;
	sequence: number | null;
	referrals: number;
}

/** The completion that follows from an answer of the state machine. */
export function completionOf(invocation: Invocation, reply: KvReply): Completion {
	if (reply.type !== 'error') return { type: 'ok', value: resultOf(invocation, reply) };
	return outcomeOf(invocation, reply) ?? { type: 'info', outcome: outcomeOfCode(reply.code), error: reply.text };
}

/** Commands are sent in a session. Reads change nothing, so they are safe to retry without one. */
function inSession(f: string): boolean {
	return f === 'write' || f === 'cas';
}

/** A read returns the value; other operations return their argument. */
function resultOf({ value }: Invocation, reply: KvReply): JsonValue {
	return reply.type === 'read_ok' ? reply.value : value;
}

/**
 * The outcome that follows from an error: known only for errors of the state machine, and for requests that no server
 * supports.
 */
function outcomeOf({ f }: Invocation, { code, text }: KvError): Completion | null {
	switch (code) {
		case errorCodes.keyDoesNotExist:
			return f === 'read' ? { type: 'ok', value: null } : { type: 'fail', outcome: outcomeOfCode(code), error: text };
		case errorCodes.preconditionFailed:
		case errorCodes.notSupported:
		case errorCodes.malformedRequest:
			return { type: 'fail', outcome: outcomeOfCode(code), error: text };
		default:
			return null;
	}
}
