import type { JsonValue } from '../../model/index.ts';
import { TextByteReader } from './byte-reader.ts';
import type { ByteSource } from './byte-source.ts';
import { exactDigits, isDigit } from './digits.ts';
import { addField, type ParsedFields } from './fields.ts';
import { MalformedText, type TextLocation } from './malformed-text.ts';
import { hashWith, TextCache } from './token-cache.ts';

const QUOTE = 0x22;
const COMMA = 0x2c;
const MINUS = 0x2d;
const POINT = 0x2e;
const ZERO = 0x30;
const COLON = 0x3a;
const BACKSLASH = 0x5c;
const OPEN_LIST = 0x5b;
const CLOSE_LIST = 0x5d;
const OPEN_OBJECT = 0x7b;
const CLOSE_OBJECT = 0x7d;
const TAB = 0x09;
const NEWLINE = 0x0a;
const RETURN = 0x0d;
const SPACE = 0x20;
/** Shared by all readers. */
const strings = new TextCache();

const strictNumber = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/;
const wholeNumber = /^-?\d+$/;

/**
 * A strict reader of JSON (RFC 8259), value by value. It also rejects objects with duplicate names.
 *
 * An integer that a double cannot represent exactly is returned as a string of its digits, so that equal numbers
 * stay equal and different ones different.
 */
export class JsonReader extends TextByteReader {
	readonly #isOneLine: boolean;
	#valueLine = 1;
	#valueColumn = 1;

	/** @param isOneLine a value must end on its line, as in JSON Lines */
	constructor(source: ByteSource, { isOneLine = false }: { readonly isOneLine?: boolean } = {}) {
		super(source);
		this.#isOneLine = isOneLine;
	}

	/** Returns the next byte after white space, or `END`. In JSON Lines, the end of a line is not white space. */
	peek(): number {
		for (;;) {
			const byte = this.peekByte();
			if (byte === SPACE || byte === RETURN || byte === TAB) this.position++;
			else if (byte === NEWLINE && !this.#isOneLine) this.endLine();
			else return byte;
		}
	}

	/** Consumes this byte after white space, if it is the next one. */
	take(byte: number): boolean {
		if (this.peek() !== byte) return false;
		if (byte === NEWLINE) this.endLine();
		else this.position++;
		return true;
	}

	/** Returns the next value. Throws a `MalformedText` if there is none. */
	read(): JsonValue {
		const byte = this.peek();
		switch (byte) {
			case QUOTE:
				return this.#readString();
			case OPEN_OBJECT:
				return this.nested(() => this.#readObject());
			case OPEN_LIST:
				return this.nested(() => this.#readList());
			case 0x74:
				return this.#readWord('true', true);
			case 0x66:
				return this.#readWord('false', false);
			case 0x6e:
				return this.#readWord('null', null);
			default:
				if (byte === MINUS || isDigit(byte)) return this.#readNumber();
				throw this.malformed('a JSON value');
		}
	}

	/** The position of the value that `readFields` visits. */
	get valueLocation(): TextLocation {
		return { line: this.#valueLine, column: this.#valueColumn };
	}

	/** Visits the fields of an object while reading it, or only the wanted ones. Names may occur twice. */
	readFields(visit: (name: string, value: JsonValue) => void, isWanted?: (name: string) => boolean): void {
		if (!this.take(OPEN_OBJECT)) throw this.malformed('a JSON object');
		if (this.take(CLOSE_OBJECT)) return;
		do {
			const name = this.#readName();
			this.peek();
			const { line, column } = this;
			const value = this.read();
			this.#valueLine = line;
			this.#valueColumn = column;
			if (isWanted === undefined || isWanted(name)) visit(name, value);
		} while (this.take(COMMA));
		if (!this.take(CLOSE_OBJECT)) throw this.malformed('a `,` or the `}` of an object');
	}

	#readObject(): JsonValue {
		const fields: ParsedFields = {};
		this.readFields((name, value) => {
			if (!addField(fields, name, value)) throw this.malformed(`an object with \`${name}\` only once`);
		});
		return fields;
	}

	#readName(): string {
		if (this.peek() !== QUOTE) throw this.malformed('the name of a field in quotes');
		const name = this.#readString();
		if (!this.take(COLON)) throw this.malformed(`a \`:\` behind the name \`${name}\``);
		return name;
	}

	#readList(): JsonValue[] {
		this.take(OPEN_LIST);
		const items: JsonValue[] = [];
		if (this.take(CLOSE_LIST)) return items;
		do items.push(this.read());
		while (this.take(COMMA));
		if (!this.take(CLOSE_LIST)) throw this.malformed('a `,` or the `]` of a list');
		return items;
	}

	/** Reads a string. Strings of ASCII without escapes take a fast path, with a cache for repeated ones. */
	#readString(): string {
		let length = 1;
		let hash = 0;
		for (;;) {
			if (this.position + length === this.end && !this.fill()) throw this.malformed('a string that ends');
			const byte = this.bytes[this.position + length]!;
			if (byte === QUOTE) break;
			if (byte === BACKSLASH || byte >= 0x80 || byte < SPACE) return this.#readOddString(length);
			hash = hashWith(hash, byte);
			length++;
		}
		const start = this.position + 1;
		const end = this.position + length;
		this.position = end + 1;
		return strings.text(this.bytes, start, end, hash);
	}

	#readOddString(plainBytes: number): string {
		let length = plainBytes;
		for (;;) {
			if (this.position + length >= this.end) {
				if (!this.fill()) throw this.malformed('a string that ends');
				continue;
			}
			const byte = this.bytes[this.position + length]!;
			if (byte === QUOTE) break;
			if (byte < SPACE) throw this.malformed('a string that ends in its line and contains no control characters');
			length += byte === BACKSLASH ? 2 : 1;
		}
		const { location } = this;
		const literal = this.takeText(length + 1);
		try {
			return JSON.parse(literal) as string;
		} catch {
			throw new MalformedText(location, 'a string with the escapes of JSON', literal);
		}
	}

	#readNumber(): number | string {
		const isNegative = this.bytes[this.position] === MINUS;
		let length = isNegative ? 1 : 0;
		const first = this.byteAt(length);
		let number = 0;
		for (let byte = first; isDigit(byte); byte = this.byteAt(++length)) number = number * 10 + byte - ZERO;
		const digits = isNegative ? length - 1 : length;
		const next = this.byteAt(length);
		const isPlain = digits > 0 && digits <= exactDigits && (first !== ZERO || digits === 1);
		if (!isPlain || next === POINT || (next | 0x20) === 0x65) return this.#readOddNumber();
		this.position += length;
		return isNegative && number !== 0 ? -number : number;
	}

	/** Reads a large or fractional number, or throws. */
	#readOddNumber(): number | string {
		const { location } = this;
		const text = this.#takeWord();
		if (!strictNumber.test(text)) throw new MalformedText(location, 'a number', text);
		const number = Number(text);
		if (wholeNumber.test(text) && !Number.isSafeInteger(number)) return text;
		if (Number.isFinite(number)) return number + 0;
		throw new MalformedText(location, 'a number that a double can represent', text);
	}

	#readWord<Value>(word: string, value: Value): Value {
		const { location } = this;
		const text = this.#takeWord();
		if (text !== word) throw new MalformedText(location, 'a JSON value', text);
		return value;
	}

	/** Consumes letters, digits and characters of numbers. */
	#takeWord(): string {
		let length = 0;
		while (isOfWord(this.byteAt(length))) length++;
		return this.takeText(length);
	}
}

function isOfWord(byte: number): boolean {
	const letter = byte | 0x20;
	return (letter >= 0x61 && letter <= 0x7a) || isDigit(byte) || byte === MINUS || byte === POINT || byte === 0x2b;
}
