import type { Tracee } from '../kernel/tracee.ts';

const pageSize = 4096;
const bytesMax = 1 << 24;

/** Reads the memory of a stopped thread, each page only once. It throws a `RangeError` where the program has no memory. */
export class MemorySnapshot {
	readonly #tracee: Tracee;
	readonly #pages = new Map<number, Buffer>();

	constructor(tracee: Tracee) {
		this.#tracee = tracee;
	}

	/** The pointer at an aligned address. */
	pointer(address: number): number {
		return this.#page(address).readUIntLE(address % pageSize, 6);
	}

	int(address: number): number {
		return this.#page(address).readInt32LE(address % pageSize);
	}

	byte(address: number): number {
		return this.#page(address).readUInt8(address % pageSize);
	}

	bytes(address: number, length: number): Buffer {
		if (!(length >= 0 && length <= bytesMax)) throw new RangeError(`Cannot read ${length} bytes`);
		const parts: Buffer[] = [];
		for (let at = address, end = address + length; at < end; at += parts.at(-1)!.length) {
			const from = at % pageSize;
			if (this.#page(at).length < pageSize) throw new RangeError(`There is no memory at ${at}`);
			parts.push(this.#page(at).subarray(from, from + end - at));
		}
		return parts.length === 1 ? parts[0]! : Buffer.concat(parts);
	}

	/** The Latin-1 string at an address, up to its zero byte or `lengthMax`. */
	text(address: number, lengthMax: number): string {
		let text = '';
		for (let at = address; text.length < lengthMax && this.byte(at) !== 0; at++)
			text += String.fromCharCode(this.byte(at));
		return text;
	}

	#page(address: number): Buffer {
		const start = address - (address % pageSize);
		let page = this.#pages.get(start);
		if (page === undefined) {
			page = Buffer.from(this.#tracee.read(start, pageSize));
			this.#pages.set(start, page);
		}
		return page;
	}
}
