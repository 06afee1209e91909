/** Writes values in Jute, ZooKeeper's wire format: big-endian, with length-prefixed strings and buffers. */
export class Writer {
	#parts: readonly Uint8Array[] = [];

	int(value: number): this {
		const bytes = Buffer.alloc(4);
		bytes.writeInt32BE(value);
		return this.#add(bytes);
	}

	long(value: bigint): this {
		const bytes = Buffer.alloc(8);
		bytes.writeBigInt64BE(value);
		return this.#add(bytes);
	}

	boolean(value: boolean): this {
		return this.#add(Buffer.from([value ? 1 : 0]));
	}

	bytes(value: Uint8Array): this {
		return this.int(value.length).#add(value);
	}

	text(value: string): this {
		return this.bytes(Buffer.from(value));
	}

	append(other: Writer): this {
		return this.#add(other.toBytes());
	}

	toBytes(): Uint8Array {
		return Buffer.concat(this.#parts);
	}

	#add(bytes: Uint8Array): this {
		this.#parts = [...this.#parts, bytes];
		return this;
	}
}

/** Reads values in the order in which they were written. */
export class JuteReader {
	readonly #bytes: Buffer;
	#offset = 0;

	constructor(bytes: Uint8Array) {
		this.#bytes = Buffer.from(bytes);
	}

	int(): number {
		this.#offset += 4;
		return this.#bytes.readInt32BE(this.#offset - 4);
	}

	/** A null string has length -1. */
	text(): string {
		const length = Math.max(0, this.int());
		this.#offset += length;
		return this.#bytes.toString('utf8', this.#offset - length, this.#offset);
	}

	skip(count: number): this {
		this.#offset += count;
		return this;
	}
}
