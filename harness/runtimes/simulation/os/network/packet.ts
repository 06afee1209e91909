import type { MessageBody } from '../../../../model/index.ts';

/** The type of a packet. `unreachable` is the ICMP error for a `datagram` to a closed port. All others are TCP. */
export type PacketKind = 'syn' | 'syn-ack' | 'data' | 'fin' | 'ack' | 'probe' | 'reset' | 'datagram' | 'unreachable';

/** A TCP or UDP packet: the body of one simulated message. */
export interface Packet extends MessageBody {
	/** A label for trace readers: the kind, or the first line of an HTTP message. */
	readonly type: string;
	readonly kind: PacketKind;
	/** `10.0.0.1:40000` */
	readonly from: string;
	readonly to: string;
	/** The sequence number of its first byte. */
	readonly seq: number;
	/** The next sequence number that the sender expects. */
	readonly ack: number;
	/** The sender's receive window, in bytes. */
	readonly window: number;
	/** The time of the retransmission, by the sender's clock. Absent in a first transmission. */
	readonly repeatedAt?: number;
	/** `repeatedAt` of the packet that this one acknowledges (RFC 7323, section 4). */
	readonly echo?: number;
	/** Set for the FIN of a socket that its program has not closed itself. */
	readonly isAtExit?: true;
	/** Set if the sender of a datagram has chosen it. */
	readonly ttl?: number;
	readonly tos?: number;
	readonly text?: string;
	readonly base64?: string;
}

export function isPacket(body: MessageBody): body is Packet {
	return 'kind' in body && 'window' in body;
}

/** An ICMP error quotes at most this many bytes of the datagram (RFC 1812, section 4.3.2.3). */
const quotedMax = 520;

/** The answer of a closed port. An error gets none. */
export function refusalOf(packet: Packet): Packet | undefined {
	if (packet.kind === 'reset' || packet.kind === 'unreachable') return undefined;
	return packet.kind === 'datagram' ? unreachableFor(packet) : resetFor(packet);
}

export function resetFor({ from, to, seq, ack }: Packet): Packet {
	return { type: 'reset', kind: 'reset', from: to, to: from, seq: ack, ack: seq + 1, window: 0 };
}

export function unreachableFor(datagram: Packet): Packet {
	const { from, to } = datagram;
	const quoted = payloadOf(bytesOf(datagram).subarray(0, quotedMax));
	return { type: 'unreachable', kind: 'unreachable', from: to, to: from, seq: 0, ack: 0, window: 0, ...quoted };
}

/** The fields that carry a packet's bytes. Text stays readable. */
export type Payload = { readonly text: string } | { readonly base64: string };

/** Copies the bytes. */
export function payloadOf(bytes: Uint8Array): Payload {
	const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
	return isText(bytes) ? { text: buffer.toString('latin1') } : { base64: buffer.toString('base64') };
}

export function bytesOf({ text, base64 }: Pick<Packet, 'text' | 'base64'>): Uint8Array {
	return base64 === undefined ? Buffer.from(text ?? '', 'latin1') : Buffer.from(base64, 'base64');
}

/** `GET /kv/x`, `HTTP 200`, or the kind. */
export function describePayload(kind: PacketKind, payload: Payload): string {
	if (!('text' in payload)) return kind;
	const { text } = payload;
	const request = /^([A-Z]{3,7} \/\S*) HTTP\//.exec(text);
	if (request !== null) return request[1]!.slice(0, 80);
	const status = /^HTTP\/[\d.]+ (\d+)/.exec(text)?.[1];
	return status === undefined ? kind : `HTTP ${status}`;
}

/** Printable ASCII, tabs and line breaks. */
function isText(bytes: Uint8Array): boolean {
	for (let i = 0; i < bytes.length; i++) {
		const byte = bytes[i]!;
		if (byte > 0x7e || (byte < 0x20 && byte !== 0x0a && byte !== 0x0d && byte !== 0x09)) return false;
	}
	return true;
}
