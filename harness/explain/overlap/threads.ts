import type { TracedCall, TracedStall } from '../../model/index.ts';
import type { Conversation, WireMessage } from '../../wire/conversation.ts';
import { serviceOf } from './tasks.ts';

/** A call or a stall of a thread. */
type ThreadEvent = Pick<TracedCall | TracedStall, 'time' | 'node' | 'thread' | 'frames'>;

/** A thread that continues after a sync sends its answer within this time, in nanoseconds. */
const instantNanos = 50_000;

/** Connects the calls of threads to messages, and to the requests that the threads were serving. */
export class Threads {
	/** By the two ends of their connection. */
	readonly #sends = new Map<string, TracedCall[]>();
	/** The requests that each node has answered, with the thread that sent the answer. */
	readonly #served = new Map<string, { readonly request: Conversation; readonly thread: number | undefined }[]>();
	/** Goroutines move between threads. */
	readonly #goNodes: ReadonlySet<string>;
	readonly #calls: readonly TracedCall[];

	constructor(conversations: readonly Conversation[], calls: readonly TracedCall[]) {
		this.#calls = calls;
		for (const call of calls) if (call.sent) append(this.#sends, `${call.sent.from} ${call.sent.to}`, call);
		for (const request of conversations) {
			const { to, serverAddress, clientAddress, exchanges } = request;
			const { response } = exchanges.at(-1)!;
			if (response)
				append(this.#served, to, { request, thread: this.#send(serverAddress, clientAddress, response)?.thread });
		}
		const inGo = calls.filter(({ frames }) => frames?.some(({ file }) => file?.endsWith('.go')));
		this.#goNodes = new Set(inGo.map(({ node }) => node));
	}

	/** The call that sent a request of a conversation. */
	callOf({ clientAddress, serverAddress }: Conversation, request: WireMessage): TracedCall | undefined {
		return this.#send(clientAddress, serverAddress, request);
	}

	/** The call that sent the response to a request. */
	answerOf({ clientAddress, serverAddress, exchanges }: Conversation): TracedCall | undefined {
		const { response } = exchanges.at(-1)!;
		return response && this.#send(serverAddress, clientAddress, response);
	}

	/**
	 * The sync that a request has waited for, and the writes before it. The evidence is that its answer, and no other, follows the end
	 * of the sync at once. This also holds for event loops and goroutines.
	 */
	commitOf(request: Conversation): readonly TracedCall[] {
		const [from, to] = serviceOf(request);
		const own = this.#calls.filter(({ node, time }) => node === request.to && time >= from && time <= to);
		const isAtAnswer = (time = Infinity): boolean => time <= to && to - time <= instantNanos;
		const [sync, ...others] = own.filter(({ syncs, endTime }) => syncs && isAtAnswer(endTime));
		const answers = (this.#served.get(request.to) ?? []).filter((served) => isAtAnswer(serviceOf(served.request)[1]));
		if (sync === undefined || others.length > 0 || answers.length > 1) return [];
		const before = own.slice(0, own.indexOf(sync)).filter(({ thread }) => thread === sync.thread);
		const start = before.findLastIndex(({ call, time }) => call !== 'write' || sync.time - time > instantNanos);
		return [...before.slice(start + 1), sync];
	}

	/** The request that the thread answered later, if it had no other one in progress. */
	requestOf({ time, node, thread }: ThreadEvent): Conversation | undefined {
		const open = (this.#served.get(node) ?? []).filter((served) => {
			const [from, to] = serviceOf(served.request);
			return from <= time && time <= to && (served.thread === thread || this.#goNodes.has(node));
		});
		return open.length === 1 ? open[0]!.request : undefined;
	}

	/** The request for which a node has sent a request of its own, if the thread shows it. */
	servedBy(outgoing: Conversation): Conversation | undefined {
		const call = this.callOf(outgoing, outgoing.exchanges[0]!.request);
		const request = call && this.requestOf(call);
		return request && this.#isDedicated(request) ? request : undefined;
	}

	/** Whether each request of the node has a thread to itself, so that no timer can run in that thread meanwhile. */
	#isDedicated(request: Conversation): boolean {
		const served = this.#served.get(request.to) ?? [];
		return !this.#goNodes.has(request.to) && new Set(served.map(({ thread }) => thread)).size > 1;
	}

	#send(from: string, to: string, { seq }: WireMessage): TracedCall | undefined {
		return this.#sends
			.get(`${from} ${to}`)
			?.find(({ sent, bytes = 1 }) => sent && sent.seq <= seq && seq < sent.seq + bytes);
	}
}

function append<Item>(lists: Map<string, Item[]>, key: string, item: Item): void {
	if (lists.get(key)?.push(item) === undefined) lists.set(key, [item]);
}
