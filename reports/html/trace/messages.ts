import { ChangePattern } from '../../../harness/model/client/change-pattern.ts';
import type { JsonValue } from '../../../harness/model/index.ts';
import { isClient } from '../../../harness/model/node/message.ts';
import { truncate } from '../../../harness/model/secrets/mask-text.ts';
import { escapeControl } from '../../text/format-value.ts';
import { messageLabel } from './message-label.ts';
import { describePacket, isPacket, type PacketWords } from './packet-label.ts';
import { isIn, selectParts } from './select-parts.ts';
import type { ChangeData, MessageData, MessagePart, NodeEventData, TraceData } from './trace-data.ts';
import { byName, partOf, type ReportedNodeState, type TraceRow, withNews } from './trace-row.ts';

/** The maximum length of a message's body, in characters. */
const bodyLengthMax = 240;
const statusChanges: readonly string[] = ['start', 'kill', 'pause', 'resume', 'end'];

/** The messages to keep. */
export interface Selection {
	/** The part of the run. Default: all of it. */
	readonly part?: MessagePart;
	/** If there are more messages, keeps those nearest to `moments`. */
	readonly max?: number;
	/** Default: the end of the part. */
	readonly moments?: readonly number[];
	readonly change?: ChangeData | null;
}

/** A message under construction. */
type Open = { -readonly [Field in Exclude<keyof MessageData, 'type' | 'label' | 'body'>]: MessageData[Field] } & {
	readonly content: TraceRow['body'];
};

/** Messages with the same content, in the order in which they were sent. The first `arrived` of them have arrived. */
interface IdenticalMessages {
	readonly sent: Open[];
	arrived: number;
}

/**
 * Matches sent messages with arrivals. A trace has a line for each, but no common id. A message arrives unchanged, so
 * an arrival belongs to the oldest message in transit with the same body. A duplicate matches the same message.
 */
export class MessageReader {
	readonly #from: number;
	readonly #to: number;
	readonly #selection: Selection;
	readonly #change: ChangeData | null;
	/** Recognizes the change; undefined until its client has sent the request. */
	#pattern: ChangePattern | undefined;
	readonly #places = new Map<string, number>();
	readonly #onTheWay = new Map<string, IdenticalMessages>();
	readonly #messages: Open[] = [];
	readonly #events: NodeEventData[] = [];
	/** Servers whose state is polled. */
	readonly #asked = new Set<string>();
	readonly #states = new Map<string, ReportedNodeState>();
	/** Requests of clients without a reply yet, by client and `msg_id`. */
	readonly #unanswered = new Map<string, Open>();
	/** Whether the trace has the times when nodes send replies. Outside the simulation it has only the arrivals. */
	#seesAnswers = false;
	/** Containers send and receive outside the controller: the trace has only the other end of their messages. */
	readonly #senders = new Set<string>();
	readonly #receivers = new Set<string>();
	#count = 0;

	constructor(selection: Selection = {}) {
		const [from, to] = selection.part ?? [0, Number.POSITIVE_INFINITY];
		this.#from = from;
		this.#to = to;
		this.#selection = selection;
		this.#change = selection.change ?? null;
	}

	read(row: TraceRow): void {
		const { kind, src = '', dest = '' } = row;
		if (kind === 'send') this.#senders.add(src);
		else if (kind === 'deliver' || kind === 'drop') this.#receivers.add(dest);
		if (kind === 'send') this.#send(row);
		else if (kind === 'deliver' && !this.#senders.has(src)) this.#answer(row);
		else if (kind === 'deliver' && !this.#seesAnswers && isClient(dest)) this.#answer(row);
		else if (kind === 'deliver' || kind === 'drop') this.#arrive(row);
		else if (row.node !== undefined) this.#happen(row, row.node);
	}

	/** @param decoded the requests and responses in the packets, if they were decoded */
	data(decoded?: PacketWords): TraceData {
		const names = [...this.#places.keys()];
		const { moments = [this.#to], max = Number.POSITIVE_INFINITY } = this.#selection;
		const times = this.#messages.map(({ sentAt }) => sentAt);
		const parts = selectParts(times, moments, [this.#from, this.#to], max);
		const messages = this.#messages
			.filter(({ sentAt }) => isIn(parts, sentAt))
			.map((message) => this.#withFate(message, names));
		const sorted = [...names].sort(byName);
		const places = names.map((name) => sorted.indexOf(name));
		const packetTypes = new Set<string>();
		const describe = (body: TraceRow['body']): Pick<MessageData, 'type' | 'label' | 'body'> => {
			if (!isPacket(body)) return describeMessage(body);
			const { isTransport, ...texts } = describePacket(body, decoded);
			if (isTransport) packetTypes.add(texts.type);
			return texts;
		};
		return {
			participants: sorted.map(escapeControl),
			messages: messages.map(({ content, ...message }) => ({
				...message,
				...describe(content),
				src: places[message.src]!,
				dest: places[message.dest]!,
			})),
			events: this.#events
				.filter(({ time }) => isIn(parts, time))
				.map((event) => ({ ...event, node: places[event.node]! })),
			parts,
			change: this.#change,
			messagesInAll: this.#count,
			packetTypes: [...packetTypes],
		};
	}

	/** The reply of a service to a container has no arrival in the trace. */
	#withFate(message: Open, names: readonly string[]): Open {
		const { src, dest, fate, sentAt } = message;
		const isUnseen = !isClient(names[src]!) && !this.#receivers.has(names[dest]!);
		return fate === 'under-way' && isUnseen ? { ...message, fate: 'arrived', arrivedAt: sentAt } : message;
	}

	#send({ time, src = '', dest = '', body }: TraceRow): void {
		this.#count++;
		this.#seesAnswers ||= isClient(dest);
		if (time < this.#from || time > this.#to) return;
		const message = this.#add({ sentAt: time, arrivedAt: null, fate: 'under-way' }, src, dest, body);
		if (isClient(src)) this.#unanswered.set(`${src} ${body?.['msg_id']}`, message);
		const key = keyOf(src, dest, body);
		const alike = this.#onTheWay.get(key);
		if (alike === undefined) this.#onTheWay.set(key, { sent: [message], arrived: 0 });
		else alike.sent.push(message);
	}

	#add(way: Pick<Open, 'sentAt' | 'arrivedAt' | 'fate'>, src: string, dest: string, body: TraceRow['body']): Open {
		const message: Open = {
			...way,
			again: false,
			hasChange: this.#hasChange(src, body),
			src: this.#place(src),
			dest: this.#place(dest),
			content: body,
		};
		this.#messages.push(message);
		return message;
	}

	#hasChange(src: string, body: TraceRow['body']): boolean {
		if (this.#change === null) return false;
		const content = body as JsonValue | undefined;
		if (src === `c${this.#change.process}`) this.#pattern ??= ChangePattern.from(this.#change, content ?? null);
		return this.#pattern?.isIn(content) === true;
	}

	#arrive({ time, kind, src = '', dest = '', body }: TraceRow): void {
		// A message that arrives before the part begins was also sent before it.
		if (time < this.#from) return;
		const alike = this.#onTheWay.get(keyOf(src, dest, body));
		if (alike === undefined) return;
		const next = alike.sent[alike.arrived];
		if (next !== undefined) {
			alike.arrived++;
			next.fate = kind === 'drop' ? 'lost' : 'arrived';
			next.arrivedAt = kind === 'drop' ? null : time;
			return;
		}
		const copied = alike.sent.at(-1);
		if (copied !== undefined && kind === 'deliver') {
			this.#messages.push({ ...copied, arrivedAt: time, fate: 'arrived', again: true });
		}
	}

	/** A reply without a send event in the trace. It proves that its request had arrived. */
	#answer({ time, src = '', dest = '', body }: TraceRow): void {
		this.#count++;
		if (time < this.#from || time > this.#to) return;
		const request = this.#unanswered.get(`${dest} ${body?.['in_reply_to']}`);
		if (request?.fate === 'under-way') Object.assign(request, { fate: 'arrived', arrivedAt: request.sentAt });
		this.#add({ sentAt: time, arrivedAt: time, fate: 'arrived' }, src, dest, body);
	}

	#happen({ time, kind, detail }: TraceRow, node: string): void {
		if (time > this.#to) return;
		if (kind === 'inspected') this.#asked.add(node);
		const isStatusChange = statusChanges.includes(kind);
		if (!isStatusChange && kind !== 'state' && kind !== 'log') return;
		if (kind === 'start') this.#states.delete(node);
		const text =
			kind === 'log'
				? escapeControl(truncate(String(detail), 120))
				: kind === 'state'
					? this.#news(node, detail)
					: kind;
		if (text === undefined || time < this.#from) return;
		this.#events.push({ time, node: this.#place(node), kind: kind as NodeEventData['kind'], text });
	}

	/** A node reports its state after every event; only a change of its role is an event here. */
	#news(node: string, detail: TraceRow['detail']): string | undefined {
		const before = this.#states.get(node) ?? {};
		const state = withNews(before, detail);
		this.#states.set(node, state);
		const part = wordsOf(state);
		if (part === '' || part === wordsOf(before)) return undefined;
		return this.#asked.has(node) ? `${part} (seen late)` : part;
	}

	#place(name: string): number {
		let place = this.#places.get(name);
		if (place === undefined) {
			place = this.#places.size;
			this.#places.set(name, place);
		}
		return place;
	}
}

function describeMessage(body: TraceRow['body']): Pick<MessageData, 'type' | 'label' | 'body'> {
	return {
		type: escapeControl(truncate(String(body?.type ?? ''), 40)),
		label: messageLabel(body),
		body: escapeControl(truncate(JSON.stringify(body ?? null), bodyLengthMax)),
	};
}

function wordsOf(state: ReportedNodeState): string {
	const { role, reign } = partOf(state);
	return escapeControl(`${role}${reign === null ? '' : ` ${reign}`}`.trim());
}

function keyOf(src: string, dest: string, body: TraceRow['body']): string {
	return `${src} ${dest} ${JSON.stringify(body)}`;
}
