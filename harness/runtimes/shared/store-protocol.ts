import { storeLabelOf, storeValueOf } from '../../model/client/store-values.ts';
import { truncate } from '../../model/index.ts';
import { errorCodes, type Message, type MessageBody } from '../../model/node/message.ts';
import type { JsonValue } from '../../model/support/json.ts';
import { RuntimeError } from '../runtime-error.ts';

/** A request of the store's client, or the runtime's `init`. */
interface Request extends Message {
	readonly body: MessageBody & {
		readonly key?: JsonValue;
		readonly value?: JsonValue;
		/** The controller's clock in milliseconds. Absent in `init`. */
		readonly sent?: number;
	};
}

/** What a node remembers across its restarts. */
export class StoreMemory {
	/** The requests that the program has answered at least once, such as `put`. */
	readonly answered: Set<string> = new Set();
	/** When the newest request was sent. */
	newestSent: number = Number.NEGATIVE_INFINITY;
}

export interface StoreHost {
	readonly node: string;
	readonly memory: StoreMemory;
	log(line: string): void;
	/** How long no fault has been active, in milliseconds; `Infinity` if there never was one. */
	healthyFor(): number;
}

/** The first request after each start. No workload writes this key, and the answer shows that the store is open. */
const probe = 'get ready';
const answerPattern = /^\s*(ok|error|err)(?:[:\s]\s*|$)(.*)$/is;
/** How languages print the absence of a value. */
const absent = /^(?:|none|null|nil|<nil>|undefined|false|b?''|""|\[\])$/i;
/** A program is taken to ignore a kind of request if it leaves the first one unanswered for this many milliseconds. */
const ignoredAfterMs = 5_000;
const rules =
	'Answer each line on stdin with one line on stdout, `ok`, `ok VALUE` or `error MESSAGE`, and flush stdout after it: docs/stores.md';

/**
 * Translates between messages and the lines of a store (docs/stores.md), for one start of its program. The program gets one
 * request at a time, in the order in which clients sent them. Violations of the protocol throw a `RuntimeError`.
 */
export class StoreProtocol {
	readonly #host: StoreHost;
	readonly #queue: Request[] = [];
	/** The request that the program is working on. */
	#current: Request | undefined;
	/** The last line on stdout since that request that was not an answer. */
	#otherLine: string | undefined;
	#lastAnswer: string | undefined;

	constructor(host: StoreHost) {
		this.#host = host;
	}

	/** Queues a request. Returns an error instead if a later request has overtaken it. That is no answer of the program. */
	request(request: Request): Message | undefined {
		const { memory } = this.#host;
		const { sent = memory.newestSent } = request.body;
		if (sent < memory.newestSent)
			return errorReply(request, errorCodes.temporarilyUnavailable, 'not sent to the store: it came late');
		memory.newestSent = sent;
		this.#assertNotIgnored(sent);
		this.#queue.push(request);
		return undefined;
	}

	/** The next line for stdin; undefined if there is no request, or if the program has not answered the last one. */
	nextLine(): string | undefined {
		if (this.#current !== undefined) return undefined;
		this.#current = this.#queue.shift();
		this.#otherLine = undefined;
		return this.#current && lineOf(this.#current, storeValueOf);
	}

	/** Reads a line of stdout, and returns the reply that it means. A line that is not an answer goes to the log. */
	receive(line: string): Message | undefined {
		const [, word, rest = ''] = answerPattern.exec(line) ?? [];
		if (word === undefined) {
			this.#otherLine = line;
			this.#host.log(line);
			return undefined;
		}
		const request = this.#current;
		if (request === undefined) {
			const before = this.#lastAnswer === undefined ? '' : ` after \`${this.#lastAnswer}\``;
			throw this.#violation(
				`printed \`${truncate(line, 100)}\`${before}, although no request was waiting for an answer`,
			);
		}
		this.#current = undefined;
		this.#lastAnswer = cutForTrace(line, 100);
		const reply = word.toLowerCase() === 'ok' ? okReply(request, rest.trim()) : this.#failed(request, rest);
		this.#host.memory.answered.add(request.body.type);
		return reply;
	}

	/** Explains that the program has not answered its current request: `did not answer … within 10 s. …`. */
	describeSilence(waitedMs: number): string {
		const line = this.#current === undefined ? probe : lineOf(this.#current, (label) => `${label}-…`);
		const instead =
			this.#otherLine === undefined
				? 'It printed nothing, so its output may be waiting in a buffer, or its start is too slow'
				: `It printed \`${truncate(this.#otherLine, 100)}\`, which does not begin with \`ok\` or \`error\``;
		return `did not answer \`${line}\` within ${waitedMs / 1000} s. ${instead}. ${rules}`;
	}

	#failed(request: Request, text: string): Message {
		const { memory, healthyFor } = this.#host;
		const { type } = request.body;
		// A change that failed may still have reached the disk, and a store has no reason to refuse a read.
		if (type !== 'init') return errorReply(request, errorCodes.crash, cutForTrace(text, 300));
		if (memory.answered.size === 0 && healthyFor() === Number.POSITIVE_INFINITY)
			throw this.#violation(
				`answered \`${probe}\` with \`${this.#lastAnswer}\`. For a missing key, the answer is \`ok\``,
			);
		this.#host.log(`(answered \`${probe}\` with \`${this.#lastAnswer}\`)`);
		return okReply(request, '');
	}

	#assertNotIgnored(now: number): void {
		const { type, sent } = this.#current?.body ?? {};
		if (type === undefined || sent === undefined || this.#host.memory.answered.has(type)) return;
		if (Math.min(now - sent, this.#host.healthyFor()) < ignoredAfterMs) return;
		throw new RuntimeError('protocol-broken', `${this.#host.node} ${this.describeSilence(ignoredAfterMs)}`);
	}

	#violation(what: string): RuntimeError {
		return new RuntimeError('protocol-broken', `${this.#host.node} ${what}. ${rules}`);
	}
}

function lineOf({ body: { type, key, value } }: Request, expand: (label: string) => string): string {
	if (type === 'init') return probe;
	if (type === 'put') return `put ${key} ${expand(String(value))}`;
	return key === undefined ? type : `${type} ${key}`;
}

function okReply(request: Request, text: string): Message {
	const { type } = request.body;
	if (type !== 'get') return replyTo(request, { type: `${type}_ok` });
	// JSON and Python's `repr` put quotes around a value.
	const value = absent.test(text) ? null : storeLabelOf(/^b?(["'])(.*)\1$/s.exec(text)?.[2] ?? text);
	return replyTo(request, { type: 'get_ok', value });
}

function errorReply(request: Request, code: number, text: string): Message {
	return replyTo(request, { type: 'error', code, text });
}

function replyTo<Body extends MessageBody>({ src, dest, body: { msg_id = 0 } }: Request, body: Body): Message {
	return { src: dest, dest: src, body: { ...body, in_reply_to: msg_id } };
}

/** Replies and logs enter the trace, so they must not be masked yet. `maskText` later recognizes a secret that `…` cuts off. */
function cutForTrace(text: string, length: number): string {
	return text.length > length ? `${text.slice(0, length)}…` : text;
}
