import { SCM_RIGHTS, SOL_SOCKET } from '../../../../shared/linux-abi/socket.ts';
import type { Tracee } from '../../kernel/tracee.ts';
import type { BufferPart } from './buffers.ts';

/** `struct cmsghdr`: the size, the level and the type. */
const headerSize = 16;
const sizeMax = 65_536;

/** The ancillary data of cmsg(3). */
export interface ControlMessage {
	readonly level: number;
	readonly type: number;
	readonly data: Buffer;
}

const aligned = (size: number): number => Math.ceil(size / 8) * 8;

/** Returns undefined if a header has an impossible size. */
export function readControlMessages(tracee: Tracee, { at, size }: BufferPart): readonly ControlMessage[] | undefined {
	if (at === 0 || size < headerSize) return [];
	const bytes = Buffer.from(tracee.read(at, Math.min(size, sizeMax)));
	const messages: ControlMessage[] = [];
	for (let start = 0; start + headerSize <= bytes.length;) {
		const length = Number(bytes.readBigUInt64LE(start));
		if (length < headerSize || start + length > bytes.length) return undefined;
		const data = bytes.subarray(start + headerSize, start + length);
		messages.push({ level: bytes.readInt32LE(start + 8), type: bytes.readInt32LE(start + 12), data });
		start += aligned(length);
	}
	return messages;
}

/** Writes as much as fits, like `put_cmsg` in Linux. Returns the size used, and whether something was cut off. */
export function writeControlMessages(
	tracee: Tracee,
	{ at, size }: BufferPart,
	messages: readonly ControlMessage[],
): { used: number; isTruncated: boolean } {
	let used = 0;
	let isTruncated = false;
	for (const { level, type, data } of messages) {
		const room = at === 0 ? 0 : size - used;
		isTruncated ||= room < headerSize + data.length;
		if (room < headerSize) continue;
		const bytes = Buffer.alloc(Math.min(room, headerSize + data.length));
		bytes.writeUInt32LE(bytes.length);
		bytes.writeInt32LE(level, 8);
		bytes.writeInt32LE(type, 12);
		data.copy(bytes, headerSize);
		tracee.write(at + used, bytes);
		used += Math.min(room, aligned(bytes.length));
	}
	return { used, isTruncated };
}

/** The descriptors that a message contains. */
export function descriptorsIn(tracee: Tracee, control: BufferPart): readonly number[] {
	return (readControlMessages(tracee, control) ?? [])
		.filter(({ level, type }) => level === SOL_SOCKET && type === SCM_RIGHTS)
		.flatMap(({ data }) => Array.from({ length: data.length >> 2 }, (_, i) => data.readInt32LE(4 * i)));
}
