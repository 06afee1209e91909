import { describePayload, type Packet, type PacketKind, payloadOf } from '../os/network/packet.ts';

/** `client` has opened the connection. It may be a node. */
export type Side = 'client' | 'server';

/** Delivers a packet that no machine has sent. No fault of a link affects it. */
export type InsertPacket = (src: string, dest: string, packet: Packet, delayMs: number) => void;

interface End {
	/** The name of its machine. */
	readonly machine: string;
	readonly address: string;
	/** The sequence number after the last byte that has come from it. */
	next: number;
	/** The same without its FIN, which may overtake data. */
	dataEnd: number;
	/** All its bytes below this sequence number have come. */
	completeUpTo: number;
	/** The packets that have overtaken others, as ranges of sequence numbers. */
	early: (readonly [from: number, to: number])[];
	window: number;
	hasClosed: boolean;
}

/** One TCP connection as a proxy on its path sees it. It can send packets in the name of either end. */
export class Flow {
	readonly client: End;
	readonly server: End;
	readonly firstSeq: number;
	/** The server had received the client's bytes below this sequence number when it last sent data. */
	answeredUpTo: number;
	readonly #insert: InsertPacket;

	constructor(src: string, dest: string, syn: Packet, insert: InsertPacket) {
		this.client = endOf(src, syn.from, syn.seq + 1);
		this.server = endOf(dest, syn.to, 0);
		this.firstSeq = syn.seq;
		this.answeredUpTo = syn.seq + 1;
		this.#insert = insert;
	}

	senderOf({ from }: Packet): Side {
		return from === this.client.address ? 'client' : 'server';
	}

	/** Whether the packet has data, and neither it nor later data has passed before. */
	isNewData(packet: Packet): boolean {
		return packet.kind === 'data' && packet.seq >= this[this.senderOf(packet)].dataEnd;
	}

	/** Call it for each packet, before it is passed on or dropped. */
	note(packet: Packet): void {
		const side = this.senderOf(packet);
		const end = this[side];
		if (side === 'server' && this.isNewData(packet)) this.answeredUpTo = packet.ack;
		if (packet.kind === 'reset') return;
		const after = packet.seq + lengthOf(packet);
		end.next = Math.max(end.next, after);
		if (packet.kind === 'data') end.dataEnd = Math.max(end.dataEnd, after);
		if (packet.kind === 'syn-ack') end.completeUpTo = Math.max(end.completeUpTo, after);
		if (packet.kind === 'data') noteRange(end, packet.seq, after);
		end.window = packet.window;
		end.hasClosed ||= packet.kind === 'fin';
	}

	/** Passes on a packet that was dropped, or a part of it. */
	resend(packet: Packet, delayMs = 0): void {
		const [from, to] = this.senderOf(packet) === 'client' ? [this.client, this.server] : [this.server, this.client];
		this.#insert(from.machine, to.machine, packet, delayMs);
	}

	/** Sends a packet to one end in the name of the other. It acknowledges everything that this end has sent. */
	sendTo(side: Side, kind: PacketKind, seq?: number, bytes?: Uint8Array): void {
		const [from, to] = side === 'server' ? [this.client, this.server] : [this.server, this.client];
		const payload = bytes && payloadOf(bytes);
		const type = payload === undefined ? kind : describePayload(kind, payload);
		const header = { from: from.address, to: to.address, seq: seq ?? from.next, ack: to.next, window: from.window };
		this.resend({ type, kind, ...header, ...payload });
	}
}

function endOf(machine: string, address: string, next: number): End {
	return { machine, address, next, dataEnd: 0, completeUpTo: next, early: [], window: 0, hasClosed: false };
}

function noteRange(end: End, from: number, to: number): void {
	end.early.push([from, to]);
	end.early.sort(([a], [b]) => b - a);
	while (end.early.length > 0 && end.early.at(-1)![0] <= end.completeUpTo)
		end.completeUpTo = Math.max(end.completeUpTo, end.early.pop()![1]);
}

/** The sequence numbers that a packet takes up. */
function lengthOf({ kind, text, base64 }: Packet): number {
	if (kind === 'syn' || kind === 'syn-ack' || kind === 'fin') return 1;
	return base64 === undefined ? (text?.length ?? 0) : Buffer.byteLength(base64, 'base64');
}
