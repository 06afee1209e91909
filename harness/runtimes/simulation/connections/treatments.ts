import type { ConnectionAction, HttpErrorStatus, Random } from '../../../model/index.ts';
import { bytesOf, type Packet, payloadOf } from '../os/network/packet.ts';
import type { Flow, Side } from './flow.ts';

/** What a fault does with the packets of one connection, from the request that it has chosen. */
export interface Treatment {
	/** Returns whether the packet is passed on. */
	passes(packet: Packet, isNewData: boolean): boolean;
	/** Ends what is still pending or held back. Absent if the connection is beyond repair. */
	release?(): void;
	readonly isHalfOpen?: true;
}

export interface TreatmentContext {
	readonly flow: Flow;
	readonly random: Random;
	/** Whether the request can get an HTTP error. */
	readonly isHttp: boolean;
	/** The fault has changed what an end receives. The connection gets the next treatment, or none. */
	hit(next?: Treatment): void;
}

/** The time between the parts of a split write, in milliseconds. It is long enough for a waiting program to read. */
const splitGapMs = 3;
const reasonPhrases: Readonly<Record<HttpErrorStatus, string>> = {
	429: 'Too Many Requests',
	500: 'Internal Server Error',
	503: 'Service Unavailable',
};

/** The treatment of a request. Its first packet is `request`. */
export function treatmentOf(action: ConnectionAction, request: Packet, context: TreatmentContext): Treatment {
	switch (action.kind) {
		case 'connection-reset':
			return atOnce(() => reset(context));
		case 'connection-lost-answer':
			return atAnswer(request, context, () => reset(context));
		case 'connection-half-open':
			return atAnswer(request, context, () => leaveHalfOpen(context));
		case 'connection-late-answer':
			return atAnswer(request, context, (answer) => holdBack(answer, context));
		case 'connection-late-request':
			return atOnce(() => holdBack(request, context));
		case 'connection-truncated-request':
			return atOnce(() => truncate(request, context));
		case 'connection-truncated-answer':
			return atAnswer(request, context, (answer) => truncate(answer, context));
		case 'connection-outage':
			return atOnce(() => (context.isHttp ? respondWith(503, request, context) : reset(context)));
		case 'dns-error':
		case 'dns-slow':
			throw new Error(`Expected a fault of a TCP connection, got ${action.kind}`);
		case 'connection-split':
			return splitExchange(request, context);
		case 'connection-http-error': {
			const respond = (): void => respondWith(action.status, request, context);
			return action.status === 500 ? atAnswer(request, context, respond) : atOnce(respond);
		}
	}
}

/** Drops the request. */
function atOnce(instead: () => void): Treatment {
	return {
		passes() {
			instead();
			return false;
		},
	};
}

/** Drops the first data that the server sends after it has received the request. */
function atAnswer(request: Packet, { flow }: TreatmentContext, instead: (answer: Packet) => void): Treatment {
	return {
		passes(packet, isNewData) {
			const isAnswer = isNewData && flow.senderOf(packet) === 'server' && packet.ack > request.seq;
			if (isAnswer) instead(packet);
			return !isAnswer;
		},
		release() {},
	};
}

function reset({ flow, hit }: TreatmentContext): void {
	flow.sendTo('server', 'reset');
	flow.sendTo('client', 'reset');
	hit();
}

/** The request is acknowledged, so the client has nothing to retransmit (RFC 9293, section 3.5.1). */
function leaveHalfOpen({ flow, hit }: TreatmentContext): void {
	flow.sendTo('server', 'reset');
	flow.sendTo('client', 'ack');
	const release = (): void => flow.sendTo('client', 'reset');
	hit({
		isHalfOpen: true,
		release,
		passes(packet) {
			if (flow.senderOf(packet) === 'server' || packet.kind === 'ack') return false;
			release();
			hit();
			return false;
		},
	});
}

/** Holds back a packet, and what its sender sends after it. */
function holdBack(first: Packet, { flow, hit }: TreatmentContext): void {
	const held = [first];
	hit({
		passes(packet) {
			const isHeld = flow.senderOf(packet) === flow.senderOf(first) && packet.kind !== 'ack';
			if (isHeld) held.push(packet);
			return !isHeld;
		},
		release() {
			for (const packet of held) flow.resend(packet);
		},
	});
}

/**
 * Passes on the start of a packet, and closes the connection as a proxy does that has lost the sender. Half of the cuts are near the end.
 * If earlier data is missing, the cut is there: nobody sends it again, so the receiver would never get to the FIN.
 */
function truncate(packet: Packet, context: TreatmentContext): void {
	const { flow, random } = context;
	const bytes = bytesOf(packet);
	const length = random.integer(random.chance(1 / 2) ? Math.floor(bytes.length * 0.9) : 0, bytes.length - 1);
	const sender = flow.senderOf(packet);
	const receiver = sender === 'client' ? 'server' : 'client';
	const { completeUpTo } = flow[sender];
	if (completeUpTo < packet.seq) closeAfter(receiver, completeUpTo, new Uint8Array(), context);
	else closeAfter(receiver, packet.seq, bytes.subarray(0, length), context);
}

/** Splits the request, and then the start of its answer. */
function splitExchange(request: Packet, context: TreatmentContext): Treatment {
	const splitAnswer = (answer: Packet): void => {
		split(answer, context);
		context.hit();
	};
	return atOnce(() => {
		split(request, context);
		context.hit(atAnswer(request, context, splitAnswer));
	});
}

/** Cuts within a length prefix, at a random byte, and within a terminator. */
function split(packet: Packet, { flow, random }: TreatmentContext): void {
	const { text: _, base64: __, ...header } = packet;
	const bytes = bytesOf(packet);
	const cuts = [...new Set([0, 1, random.integer(0, bytes.length - 1), bytes.length - 1, bytes.length])].sort(
		(a, b) => a - b,
	);
	for (const [i, from] of cuts.slice(0, -1).entries()) {
		const part = { seq: packet.seq + from, ...payloadOf(bytes.subarray(from, cuts[i + 1])) };
		flow.resend({ ...header, ...part, type: i === 0 ? packet.type : 'data' }, i * splitGapMs);
	}
}

/** Answers as a gateway does. */
function respondWith(status: HttpErrorStatus, request: Packet, context: TreatmentContext): void {
	const retry = status === 500 ? '' : 'Retry-After: 1\r\n';
	const head = `HTTP/1.1 ${status} ${reasonPhrases[status]}\r\n${retry}Content-Length: 0\r\nConnection: close\r\n\r\n`;
	closeAfter('client', request.ack, Buffer.from(head), context);
}

/** Sends one end its last bytes and a FIN, and acknowledges what it still sends. The other end gets a reset. */
function closeAfter(side: Side, seq: number, bytes: Uint8Array, { flow, hit }: TreatmentContext): void {
	const end = seq + bytes.length;
	flow.sendTo(side === 'client' ? 'server' : 'client', 'reset');
	if (bytes.length > 0) flow.sendTo(side, 'data', seq, bytes);
	flow.sendTo(side, 'fin', end);
	hit({
		passes(packet) {
			const needsAck = flow.senderOf(packet) === side && packet.kind !== 'ack' && packet.kind !== 'reset';
			if (needsAck) flow.sendTo(side, 'ack', end + 1);
			return false;
		},
	});
}
