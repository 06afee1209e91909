/** Reads a buffer from front to back. It throws a `RangeError` at the end. */
export class BufferReader {
	readonly #bytes: Buffer;
	at: number;

	constructor(bytes: Buffer, at: number) {
		this.#bytes = bytes;
		this.at = at;
	}

	/** A little-endian number of 1 to 6 bytes. */
	unsigned(size = 1): number {
		const value = this.#bytes.readUIntLE(this.at, size);
		this.at += size;
		return value;
	}

	/** A number in LEB128 (DWARF 5, section 7.6). */
	leb(isSigned = false): number {
		for (let value = 0, scale = 1; ;) {
			const byte = this.unsigned();
			value += (byte & 0x7f) * scale;
			scale *= 0x80;
			if (byte < 0x80) return isSigned && byte >= 0x40 ? value - scale : value;
		}
	}
}

/** Decodes a number whose lowest bit is its sign. */
export const fromZigzag = (value: number): number => (value % 2 === 0 ? value / 2 : -(value + 1) / 2);

export const numberAt = (bytes: Buffer, at: number): number => Number(bytes.readBigUInt64LE(at));

export const textAt = (bytes: Buffer, at: number): string => bytes.toString('utf8', at, bytes.indexOf(0, at));

/** The index of the last of `count` ascending keys that is at most `value`; -1 if there is none. */
export function lastAtMost(count: number, keyAt: (index: number) => number, value: number): number {
	let low = -1;
	let high = count;
	while (high - low > 1) {
		const middle = (low + high) >> 1;
		if (keyAt(middle) <= value) low = middle;
		else high = middle;
	}
	return low;
}
