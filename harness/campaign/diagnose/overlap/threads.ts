import type { TracedCall, TracedStall } from '../../../model/index.ts';
import type { Conversation, Message } from '../../../wire/conversation.ts';
import { serviceOf } from './tasks.ts';

/** A call or a stall of a thread. */
type ThreadEvent = Pick<TracedCall | TracedStall, 'time' | 'node' | 'thread' | 'frames'>;

/** Connects the calls of threads to messages, and to the requests that the threads were serving. */
export class Threads {
	/** By the two ends of their connection. */
	readonly #sends = new Map<string, TracedCall[]>();
	/** The requests that each node has answered, with the thread that sent the answer. */
	readonly #served = new Map<string, { readonly request: Conversation; readonly thread: number | undefined }[]>();
	/** Goroutines move between threads. */
	readonly #goNodes: ReadonlySet<string>;

	constructor(conversations: readonly Conversation[], calls: readonly TracedCall[]) {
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
	callOf({ clientAddress, serverAddress }: Conversation, request: Message): TracedCall | undefined {
		return this.#send(clientAddress, serverAddress, request);
	}

	/** The request that the thread answered later, if it had no other one in progress. */
	requestOf({ time, node, thread }: ThreadEvent): Conversation | undefined {
		const open = (this.#served.get(node) ?? []).filter((served) => {
			const [from, to] = serviceOf(served.request);
			return from <= time && time <= to && (served.thread === thread || this.#goNodes.has(node));
		});
		return open.length === 1 ? open[0]!.request : undefined;
	}

	/** Whether each request of the node has a thread to itself, so that no timer can run in that thread meanwhile. */
	isDedicated(request: Conversation): boolean {
		const served = this.#served.get(request.to) ?? [];
		return !this.#goNodes.has(request.to) && new Set(served.map(({ thread }) => thread)).size > 1;
	}

	#send(from: string, to: string, { seq }: Message): TracedCall | undefined {
		return this.#sends
			.get(`${from} ${to}`)
			?.find(({ sent, bytes = 1 }) => sent && sent.seq <= seq && seq < sent.seq + bytes);
	}
}

function append<Item>(lists: Map<string, Item[]>, key: string, item: Item): void {
	if (lists.get(key)?.push(item) === undefined) lists.set(key, [item]);
}
