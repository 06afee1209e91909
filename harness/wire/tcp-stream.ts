import { maskPattern } from '../model/secrets/credentials.ts';

/** The fields of a packet in the trace that reassembly needs. */
export interface TracedPacket {
	readonly kind: string;
	readonly from: string;
	readonly to: string;
	readonly seq: number;
	readonly ack: number;
	readonly text?: string;
	readonly base64?: string;
	/** The number of bytes that each mask in the payload has replaced. */
	readonly masked?: readonly number[];
}

/** Later bytes of a stream are not decoded. */
const bytesMax = 32 * 1024 * 1024;

interface Segment {
	readonly start: number;
	readonly time: number;
	readonly packet: TracedPacket;
}

/** The stream had `end` bytes without a hole at this time. */
type Progress = readonly { readonly end: number; readonly time: number }[];

/** The bytes of one direction of a connection. */
export interface AssembledStream {
	readonly bytes: Buffer;
	/** The sequence number of the first byte. */
	readonly seq: number;
	/** Whether the sender has closed the stream after these bytes. */
	readonly isClosed: boolean;
	/** When the byte at this offset was first sent. */
	sentAt(offset: number): number;
	/** When all bytes up to this offset had arrived; null if they never did. */
	arrivedAt(offset: number): number | null;
}

/** Collects the packets of one direction of a TCP connection. They may be lost, repeated, reordered, split and joined. */
export class TcpStream {
	readonly firstSeq: number;
	readonly #sent: Segment[] = [];
	readonly #delivered: Segment[] = [];
	#length: number | undefined;

	/** @param firstSeq the sequence number of the SYN */
	constructor(firstSeq: number) {
		this.firstSeq = firstSeq;
	}

	add(event: 'send' | 'deliver', time: number, packet: TracedPacket): void {
		const start = packet.seq - this.firstSeq - 1;
		if (packet.kind === 'fin') this.#length = start;
		if (packet.kind !== 'data' || start < 0 || start > bytesMax) return;
		(event === 'send' ? this.#sent : this.#delivered).push({ start, time, packet });
	}

	/**
	 * The receiver has sent a reset. If that answers a packet and does not acknowledge it, no program has got the packet: its socket
	 * was closed, or a crash has removed it.
	 */
	reset(time: number, { ack }: TracedPacket): void {
		const last = this.#delivered.at(-1);
		if (last?.time === time && ack < last.packet.seq + withBytes(last).bytes.length) this.#delivered.pop();
	}

	/** A fault may replace bytes on their way. The stream then has those that arrived. */
	assemble(): AssembledStream {
		const sent = this.#sent.map(withBytes);
		const delivered = this.#delivered.map(withBytes);
		const sending = progressOf(sent);
		const arriving = progressOf(delivered);
		const bytes = Buffer.alloc(sending.at(-1)?.end ?? 0);
		for (const segment of [...sent, ...delivered])
			if (segment.start < bytes.length) segment.bytes.copy(bytes, segment.start);
		return {
			bytes,
			seq: this.firstSeq + 1,
			isClosed: this.#length === bytes.length,
			sentAt: (offset) => timeOf(sending, offset) ?? 0,
			arrivedAt: (offset) => timeOf(arriving, offset) ?? null,
		};
	}
}

/** Each mask gets the length of its secret, so that sequence numbers and length prefixes are right. */
function withBytes(segment: Segment): Segment & { readonly bytes: Buffer } {
	const { text, base64 = '', masked } = segment.packet;
	const bytes = text === undefined ? Buffer.from(base64, 'base64') : Buffer.from(text, 'latin1');
	if (masked === undefined) return { ...segment, bytes };
	let index = 0;
	const padded = bytes.toString('latin1').replace(maskPattern, () => '*'.repeat(masked[index++] ?? 0));
	return { ...segment, bytes: Buffer.from(padded, 'latin1') };
}

function progressOf(segments: readonly (Segment & { readonly bytes: Buffer })[]): Progress {
	const progress: { end: number; time: number }[] = [];
	let end = 0;
	let waiting: (typeof segments)[number][] = [];
	for (const segment of segments) {
		waiting.push(segment);
		if (segment.start > end) continue;
		const before = end;
		for (const { start, bytes } of waiting.sort((a, b) => a.start - b.start))
			if (start <= end) end = Math.max(end, start + bytes.length);
		waiting = waiting.filter(({ start }) => start > end);
		if (end > before) progress.push({ end, time: segment.time });
	}
	return progress;
}

function timeOf(progress: Progress, offset: number): number | undefined {
	let low = 0;
	let high = progress.length;
	while (low < high) {
		const middle = (low + high) >> 1;
		if (progress[middle]!.end <= offset) low = middle + 1;
		else high = middle;
	}
	return progress[low]?.time;
}
