import { transfer } from '../../../../shared/linux-abi/libc.ts';
import type { Tracee } from '../../kernel/tracee.ts';

/** A buffer in the program's memory. */
export interface BufferPart {
	readonly at: number;
	readonly size: number;
}

export function vector(tracee: Tracee, at: number, count: number): readonly BufferPart[] {
	const bytes = Buffer.from(tracee.read(at, count * 16));
	return Array.from({ length: bytes.length / 16 }, (_, i) => ({
		at: Number(bytes.readBigUInt64LE(i * 16)),
		size: Number(bytes.readBigUInt64LE(i * 16 + 8)),
	}));
}

/** Ends where the program's memory ends. */
function readAll(tracee: Tracee, { at, size }: BufferPart): readonly Buffer[] {
	const blocks: Buffer[] = [];
	for (let done = 0; done < size;) {
		const block = Buffer.from(tracee.read(at + done, size - done));
		if (block.length === 0) break;
		blocks.push(block);
		done += block.length;
	}
	return blocks;
}

/** A copy of what the program sends. */
export function gather(tracee: Tracee, parts: readonly BufferPart[]): Uint8Array {
	const [first] = parts;
	const isSmall = parts.length === 1 && first !== undefined && first.size <= transfer.bytes.length;
	if (isSmall) return new Uint8Array(tracee.read(first.at, first.size));
	return new Uint8Array(Buffer.concat(parts.flatMap((part) => readAll(tracee, part))));
}

export function scatter(tracee: Tracee, parts: readonly BufferPart[], bytes: Uint8Array): void {
	let from = 0;
	for (const { at, size } of parts) {
		if (from >= bytes.length) break;
		tracee.write(at, bytes.subarray(from, from + size));
		from += size;
	}
}

export const sizeOf = (parts: readonly BufferPart[]): number => parts.reduce((sum, { size }) => sum + size, 0);

/** The buffers without their first `count` bytes. */
export function skip(parts: readonly BufferPart[], count: number): readonly BufferPart[] {
	let left = count;
	return parts.flatMap(({ at, size }) => {
		const skipped = Math.min(left, size);
		left -= skipped;
		return skipped === size ? [] : [{ at: at + skipped, size: size - skipped }];
	});
}

/** The first `count` bytes of the buffers. */
export function take(parts: readonly BufferPart[], count: number): readonly BufferPart[] {
	let left = count;
	return parts.map(({ at, size }) => {
		const taken = Math.min(left, size);
		left -= taken;
		return { at, size: taken };
	});
}
