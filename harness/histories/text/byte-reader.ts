import type { ByteSource } from './byte-source.ts';
import { MalformedText, type TextLocation } from './malformed-text.ts';

/** The result of `peek` at the end of the text. */
export const END = -1;

const NEWLINE = 0x0a;
/** The maximum nesting depth. Deeper input would overflow the stack. */
const depthMax = 500;

export interface ByteReaderOptions {
	/** The initial size of the window; 64 KB by default. */
	readonly windowBytes?: number;
	/** The position of the beginning, for errors. */
	readonly start?: TextLocation;
}

/**
 * A sliding buffer over a stream of UTF-8 text, with a position. It drops consumed text, so a file of gigabytes needs only the
 * memory of its longest token. Readers of formats extend it.
 */
export abstract class TextByteReader {
	/** The window. Read it between `position` and `end`. Both may change when `fill` is called. */
	protected bytes: Buffer;
	protected position = 0;
	protected end = 0;
	readonly #source: ByteSource;
	#isOver = false;
	/** Bytes of the text before the window. */
	#dropped = 0;
	#line = 1;
	/** The byte offset of the current line. */
	#lineStart = 0;
	/** Continuation bytes of UTF-8 characters in the line so far. */
	#continuationBytes = 0;
	#depth = 0;

	constructor(source: ByteSource, { windowBytes = 1 << 16, start }: ByteReaderOptions = {}) {
		this.#source = source;
		this.bytes = Buffer.allocUnsafe(Math.max(4, windowBytes));
		if (start !== undefined) {
			this.#line = start.line;
			this.#lineStart = 1 - start.column;
		}
		this.#skipByteOrderMark();
	}

	/** The 1-based line of the next byte. */
	get line(): number {
		return this.#line;
	}

	/** The 1-based column of the next byte, in characters. */
	get column(): number {
		return this.#dropped + this.position - this.#lineStart - this.#continuationBytes + 1;
	}

	/** Returns the next byte without consuming it, or `END`. */
	protected peekByte(): number {
		return this.position < this.end || this.fill() ? this.bytes[this.position]! : END;
	}

	/** Returns the byte at this offset from the next one, or `END`. */
	protected byteAt(offset: number): number {
		const at = this.position + offset;
		return at < this.end ? this.bytes[at]! : this.#byteBeyond(offset);
	}

	#byteBeyond(offset: number): number {
		while (this.position + offset >= this.end) if (!this.fill()) return END;
		return this.bytes[this.position + offset]!;
	}

	/** Reads more bytes into the window, and keeps all from `position` on. Returns false at the end of the text. */
	protected fill(): boolean {
		if (this.#isOver) return false;
		const kept = this.end - this.position;
		if (kept === this.bytes.length) this.bytes = Buffer.concat([this.bytes], 2 * this.bytes.length);
		else this.bytes.copyWithin(0, this.position, this.end);
		this.#dropped += this.position;
		this.position = 0;
		const count = this.#source.read(this.bytes, kept);
		this.end = kept + count;
		this.#isOver = count === 0;
		return count > 0;
	}

	/** Consumes the next byte, which ends a line. */
	protected endLine(): void {
		this.position++;
		this.#line++;
		this.#lineStart = this.#dropped + this.position;
		this.#continuationBytes = 0;
	}

	/** Consumes the next bytes as text, and counts the lines in it. Throws if they are not UTF-8. */
	protected takeText(byteCount: number): string {
		const start = this.position;
		const end = start + byteCount;
		if (isPlain(this.bytes, start, end)) {
			this.position = end;
			return this.bytes.toString('latin1', start, end);
		}
		const text = this.#decode(this.bytes.subarray(start, end));
		this.#pass(end);
		return text;
	}

	/** Skips bytes that `peek` has already returned. */
	protected pass(byteCount: number): void {
		this.#pass(Math.min(this.position + byteCount, this.end));
	}

	#pass(end: number): void {
		while (this.position < end) {
			const byte = this.bytes[this.position]!;
			if (byte === NEWLINE) this.endLine();
			else {
				if ((byte & 0xc0) === 0x80) this.#continuationBytes++;
				this.position++;
			}
		}
	}

	#decode(bytes: Uint8Array): string {
		try {
			return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
		} catch {
			throw this.malformed('text in UTF-8', Buffer.from(bytes.subarray(0, 60)).toString('latin1'));
		}
	}

	/** Reads a value that contains other values. */
	protected nested<Value>(read: () => Value): Value {
		if (this.#depth === depthMax) throw this.malformed(`at most ${depthMax} levels of nested values`, this.rest());
		this.#depth++;
		const value = read();
		this.#depth--;
		return value;
	}

	/** Creates the error for unexpected text at the current position. */
	malformed(expected: string, found: string = this.rest()): MalformedText {
		return new MalformedText(this, expected, found);
	}

	/** The current position, for later errors. */
	get location(): TextLocation {
		return { line: this.line, column: this.column };
	}

	/** The rest of the line, for errors. */
	protected rest(): string {
		if (this.peekByte() === END) return 'the end of the text';
		this.byteAt(200);
		const rest = this.bytes.subarray(this.position, Math.min(this.end, this.position + 200));
		const text = new TextDecoder().decode(rest).split('\n', 1)[0]!;
		return text === '' ? 'the end of the line' : text;
	}

	#skipByteOrderMark(): void {
		while (this.end < 3 && this.fill());
		if (this.bytes[0] !== 0xef || this.bytes[1] !== 0xbb || this.bytes[2] !== 0xbf || this.end < 3) return;
		this.position = 3;
		this.#lineStart += 3;
	}
}

/** Whether the bytes are ASCII without a line break. */
function isPlain(bytes: Uint8Array, start: number, end: number): boolean {
	for (let i = start; i < end; i++) {
		const byte = bytes[i]!;
		if (byte >= 0x80 || byte === NEWLINE) return false;
	}
	return true;
}
