import { isClient } from '../../model/node/message.ts';
import type { Conversation } from '../../wire/conversation.ts';

/** What a node did in one go: for a request, or for a reason that the trace does not show. */
export interface NodeTask {
	readonly node: string;
	/** Absent unless there is evidence that the task served this request. */
	readonly request?: Conversation;
	/** The node's own requests, in order. */
	readonly outgoing: readonly Conversation[];
}

/** A node that has been silent for this time has dealt with all its input, in nanoseconds. */
const idleNanos = 20e6;

/** A node receives or sends a message of a conversation. */
interface NodeEvent {
	readonly time: number;
	readonly isInput: boolean;
	readonly conversation: Conversation;
}

/**
 * Groups conversations into tasks. A message is the reaction to an input if the node had no other input to react to, or sent it in
 * the very nanosecond of the arrival. A chain of reactions belongs to a request if it leads from its arrival or to its response.
 *
 * @param servedBy other evidence for the request that a conversation belongs to
 */
export function tasksOf(
	conversations: readonly Conversation[],
	servedBy: (outgoing: Conversation) => Conversation | undefined = () => undefined,
): readonly NodeTask[] {
	const nodes = new Set(conversations.flatMap(({ from, to }) => (isClient(from) ? [to] : [from, to])));
	return [...nodes].flatMap((node) => {
		const own = conversations.filter(({ from, to }) => from === node || to === node);
		const groups = new Map(own.map((conversation) => [conversation, [conversation]]));
		const join = (one: Conversation, other: Conversation | undefined): void => {
			const first = groups.get(one);
			const second = other && groups.get(other);
			if (first === undefined || second === undefined || first === second) return;
			const [small, large] = first.length < second.length ? [first, second] : [second, first];
			for (const conversation of small) groups.set(conversation, large);
			large.push(...small);
		};
		const unexplained = new Set(own);
		for (const outgoing of own) {
			const request = outgoing.from === node ? servedBy(outgoing) : undefined;
			if (request !== undefined) unexplained.delete(outgoing);
			join(outgoing, request);
		}
		for (const [cause, effect] of reactionsIn(eventsOf(node, own)))
			if (unexplained.has(cause) && unexplained.has(effect)) join(cause, effect);
		return [...new Set(groups.values())].flatMap((group) => asTasks(node, group));
	});
}

/** The time of the first request of a conversation. */
export function startOf({ exchanges }: Conversation): number {
	return exchanges[0]!.request.sentAt;
}

/** The times at which a node got a request and answered it. Either is `Infinity` if it did not happen. */
export function serviceOf({ exchanges }: Conversation): readonly [from: number, to: number] {
	return [exchanges[0]!.request.arrivedAt ?? Infinity, exchanges.at(-1)!.response?.sentAt ?? Infinity];
}

function eventsOf(node: string, conversations: readonly Conversation[]): readonly NodeEvent[] {
	const events = conversations.flatMap((conversation) =>
		conversation.exchanges.flatMap(({ request, response }) => {
			const [input, output] = conversation.from === node ? [response, request] : [request, response];
			return [
				...(typeof input?.arrivedAt === 'number' ? [{ time: input.arrivedAt, isInput: true, conversation }] : []),
				...(output === undefined ? [] : [{ time: output.sentAt, isInput: false, conversation }]),
			];
		}),
	);
	events.sort((a, b) => a.time - b.time || Number(b.isInput) - Number(a.isInput));
	// Pipelined messages count as one.
	return events.filter(({ time, isInput, conversation }, i) => {
		const before = events[i - 1];
		return before?.time !== time || before.isInput !== isInput || before.conversation !== conversation;
	});
}

/** An input with several outputs is left out: it may have freed a connection for another request. */
function* reactionsIn(events: readonly NodeEvent[]): Iterable<readonly [cause: Conversation, effect: Conversation]> {
	let waiting = 0;
	for (const [i, event] of events.entries()) {
		const earlier = events[i - 2];
		const before = events[i - 1];
		const after = events[i + 1];
		if (before === undefined || event.time - before.time > idleNanos) waiting = 0;
		const isInstant = before?.time === event.time && !(earlier?.isInput && earlier.time === event.time);
		if (!event.isInput && before?.isInput && after?.isInput !== false && (waiting === 1 || isInstant))
			yield [before.conversation, event.conversation];
		waiting = Math.max(0, waiting + (event.isInput ? 1 : -1));
	}
}

/** A group that contradicts itself falls apart: it has several requests, or a part outside of its request. */
function asTasks(node: string, group: readonly Conversation[]): readonly NodeTask[] {
	const outgoing = group.filter(({ from }) => from === node).sort((a, b) => startOf(a) - startOf(b));
	const [request, ...others] = group.filter(({ from }) => from !== node);
	if (request === undefined) return [{ node, outgoing }];
	const [from, to] = serviceOf(request);
	if (others.length === 0 && outgoing.every((one) => startOf(one) >= from && startOf(one) <= to))
		return [{ node, request, outgoing }];
	return group.map((one) => (one.from === node ? { node, outgoing: [one] } : { node, request: one, outgoing: [] }));
}
