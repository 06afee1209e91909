import { END, TextByteReader } from './byte-reader.ts';
import { MalformedText } from './malformed-text.ts';

const TAB = 0x09;
const NEWLINE = 0x0a;
const RETURN = 0x0d;
const SPACE = 0x20;
const COMMA = 0x2c;
const QUOTE = 0x22;
const HASH = 0x23;
const SEMICOLON = 0x3b;
const BACKSLASH = 0x5c;
const UNDERSCORE = 0x5f;
const OPEN_LIST = 0x28;
const CLOSE_LIST = 0x29;
const OPEN_VECTOR = 0x5b;
const CLOSE_VECTOR = 0x5d;
const OPEN_MAP = 0x7b;
const CLOSE_MAP = 0x7d;
const APOSTROPHE = 0x27;
const LESS = 0x3c;
const GREATER = 0x3e;

/** By byte: true if it ends a token. */
export const isDelimiter: Uint8Array = new Uint8Array(256);
for (const character of '()[]{}";\\ ,\t\n\r\f') isDelimiter[character.charCodeAt(0)] = 1;

const closingOf: ReadonlyMap<number, number> = new Map([
	[OPEN_LIST, CLOSE_LIST],
	[OPEN_VECTOR, CLOSE_VECTOR],
	[OPEN_MAP, CLOSE_MAP],
]);
const isClosing: ReadonlySet<number> = new Set(closingOf.values());

/** Skips over values of EDN text without interpreting them. */
export abstract class EdnSkipper extends TextByteReader {
	/** Returns the next byte without consuming it, or `END`. Skips white space, comments and discarded values. */
	peek(): number {
		for (;;) {
			const byte = this.peekByte();
			if (byte === SPACE || byte === COMMA || byte === RETURN || byte === TAB) this.position++;
			else if (byte === NEWLINE) this.endLine();
			else if (byte === SEMICOLON) this.#skipComment();
			else if (byte === HASH && this.byteAt(1) === UNDERSCORE) this.#discard();
			else return byte;
		}
	}

	/** Consumes this byte if it is the next one. */
	take(byte: number): boolean {
		if (this.peek() !== byte) return false;
		this.position++;
		return true;
	}

	/** Skips the next value. Clojure prints some exceptions and objects in a form that its own reader rejects. */
	skip(): void {
		const byte = this.peek();
		const closing = closingOf.get(byte);
		if (closing !== undefined) this.nested(() => this.#skipUntil(closing));
		else if (byte === QUOTE) this.#skipString();
		else if (byte === HASH) this.nested(() => this.#skipDispatch());
		else if (byte === END || isClosing.has(byte)) throw this.malformed('a value');
		else this.#skipToken(byte === BACKSLASH ? 2 : 1);
	}

	#skipUntil(closing: number): void {
		const openedAt = this.line;
		this.position++;
		for (let next = this.peek(); next !== closing; next = this.peek()) {
			if (next === END) throw this.unclosed(String.fromCharCode(closing), openedAt);
			this.skip();
		}
		this.position++;
	}

	#skipString(): void {
		const openedAt = this.line;
		let length = 1;
		for (let byte = this.byteAt(length); byte !== QUOTE; byte = this.byteAt(length)) {
			if (byte === END) throw this.unclosed('"', openedAt);
			length += byte === BACKSLASH ? 2 : 1;
		}
		this.pass(length + 1);
	}

	/** Skips to the next delimiter, but at least `least` bytes. */
	#skipToken(least: number): void {
		let length = least;
		while (isDelimiter[this.byteAt(length)] === 0) length++;
		this.pass(length);
	}

	/** A tag or `#object` with its value, `#"regex"`, `#{set}`, `#'var`, or `#<what nothing can read>`. */
	#skipDispatch(): void {
		const second = this.byteAt(1);
		if (second === LESS) this.takeUnreadable();
		else if (second === HASH || second === APOSTROPHE) this.#skipToken(2);
		else {
			if (isDelimiter[second] === 1) this.position++;
			else this.#skipToken(1);
			this.skip();
		}
	}

	/** Skips `#<Conn localhost:2379>`, the format of objects in older versions of Clojure, up to the matching `>`. */
	protected takeUnreadable(): string {
		let length = 2;
		for (let depth = 1; depth > 0; length++) {
			const byte = this.byteAt(length);
			if (byte === END || byte === NEWLINE) throw this.malformed('a > for the #<');
			if (byte === LESS) depth++;
			else if (byte === GREATER) depth--;
		}
		return this.takeText(length);
	}

	protected unclosed(closing: string, openedAt: number): MalformedText {
		return this.malformed(`a ${closing} for what was opened in line ${openedAt}`);
	}

	#skipComment(): void {
		let length = 0;
		for (let byte = this.peekByte(); byte !== NEWLINE && byte !== END; byte = this.byteAt(length)) length++;
		this.takeText(length);
	}

	#discard(): void {
		const { location } = this;
		this.nested(() => {
			this.position += 2;
			if (this.peek() === END) throw new MalformedText(location, 'a value to discard after #_', 'the end of the text');
			this.skip();
		});
	}
}
