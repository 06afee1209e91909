import type { JsonValue } from '../../model/index.ts';
import { END } from './byte-reader.ts';
import { exactDigits, isDigit } from './digits.ts';
import { atomOf, characterOf, specialNumbers, unescaped } from './edn-atoms.ts';
import { EdnSkipper, isDelimiter } from './edn-skipper.ts';
import { addField, type ParsedFields } from './fields.ts';
import { MalformedText, type TextLocation } from './malformed-text.ts';
import { cachedBytesMax, hashWith, internalized, TextCache, TokenCache } from './token-cache.ts';

const NEWLINE = 0x0a;
const QUOTE = 0x22;
const HASH = 0x23;
const BACKSLASH = 0x5c;
const OPEN_LIST = 0x28;
const CLOSE_LIST = 0x29;
const OPEN_VECTOR = 0x5b;
const CLOSE_VECTOR = 0x5d;
const OPEN_MAP = 0x7b;
const CLOSE_MAP = 0x7d;
const APOSTROPHE = 0x27;
const LESS = 0x3c;
const PLUS = 0x2b;
const MINUS = 0x2d;
const ZERO = 0x30;

/** Shared by all readers, because the meaning of a token depends only on its text. */
const atoms = new TokenCache<JsonValue>();
const tags = new TokenCache<string>();
const strings = new TextCache();

/**
 * A strict reader of EDN, value by value (github.com/edn-format/edn). It returns JSON: keywords and symbols as their
 * names, lists and vectors as arrays, sets as arrays in order of their JSON, maps as objects, characters as strings.
 *
 * Numbers that a double cannot represent exactly (big integers and decimals, ratios, `##Inf`, `##NaN`) are returned
 * as strings, so that equal numbers stay equal and different ones different. A tagged value is returned as `{"#tag":
 * value}`.
 *
 * It accepts two extensions of Clojure, ratios and hexadecimal numbers, because Clojure prints them (`#object[Lock
 * 0x1f "…"]`). It rejects metadata, `::keywords` and other bases.
 */
export class EdnReader extends EdnSkipper {
	#valueLine = 1;
	#valueColumn = 1;

	/** Returns the next value. Throws a `MalformedText` if there is none. */
	read(): JsonValue {
		const byte = this.peek();
		switch (byte) {
			case OPEN_VECTOR:
				return this.nested(() => this.#readUntil(CLOSE_VECTOR));
			case OPEN_LIST:
				return this.nested(() => this.#readUntil(CLOSE_LIST));
			case OPEN_MAP:
				return this.nested(() => this.#readMap());
			case QUOTE:
				return this.#readString();
			case BACKSLASH:
				return this.#readCharacter();
			case HASH:
				return this.nested(() => this.#readDispatch());
			case CLOSE_LIST:
			case CLOSE_VECTOR:
			case CLOSE_MAP:
			case END:
				throw this.malformed('a value');
			default:
				return this.#readAtom(byte);
		}
	}

	/** Consumes the tag of the next value, such as `jepsen.history.Op`; undefined without one. */
	takeTag(): string | undefined {
		if (this.peek() !== HASH || isDelimiter[this.byteAt(1)] === 1 || this.byteAt(1) === HASH) return undefined;
		return this.#takeMeaning(tags, tagOf);
	}

	/** The position of the value that `readFields` visits. */
	get valueLocation(): TextLocation {
		return { line: this.#valueLine, column: this.#valueColumn };
	}

	/**
	 * Visits the entries of a map while reading it. Keys may occur twice. Values for which `isWanted` is false are
	 * skipped, even malformed ones.
	 */
	readFields(visit: (name: string, value: JsonValue) => void, isWanted?: (name: string) => boolean): void {
		if (this.peek() !== OPEN_MAP) throw this.malformed('a map');
		const openedAt = this.line;
		this.position++;
		for (;;) {
			const next = this.peek();
			if (next === CLOSE_MAP) break;
			if (next === END) throw this.unclosed('}', openedAt);
			const key = this.read();
			if (this.peek() === END) throw this.unclosed('}', openedAt);
			if (this.peek() === CLOSE_MAP) throw this.malformed('a map with a value for each key', JSON.stringify(key));
			const name = typeof key === 'string' ? key : JSON.stringify(key);
			if (isWanted?.(name) === false) {
				this.skip();
				continue;
			}
			const { line, column } = this;
			const value = this.read();
			this.#valueLine = line;
			this.#valueColumn = column;
			visit(name, value);
		}
		this.position++;
	}

	#readMap(): JsonValue {
		const fields: ParsedFields = {};
		this.readFields((name, value) => {
			if (addField(fields, name, value)) return;
			throw new MalformedText(this.valueLocation, 'a map with different keys', `${name} twice`);
		});
		return fields;
	}

	#readUntil(closing: number): JsonValue[] {
		const openedAt = this.line;
		this.position++;
		const items: JsonValue[] = [];
		for (;;) {
			const next = this.peek();
			if (next === closing) break;
			if (next === END) throw this.unclosed(String.fromCharCode(closing), openedAt);
			items.push(this.read());
		}
		this.position++;
		return items;
	}

	#readDispatch(): JsonValue {
		const { location } = this;
		const second = this.byteAt(1);
		if (second === OPEN_MAP) return this.#readSet(location);
		if (second === LESS) return this.takeUnreadable();
		if (second === APOSTROPHE) return this.#takeToken();
		if (second === HASH) {
			const token = this.#takeToken();
			if (specialNumbers.includes(token)) return token;
			throw new MalformedText(location, specialNumbers.join(', '), token);
		}
		const tag = this.takeTag();
		if (tag === undefined) throw this.malformed('a set, a tag or a discarded value after #');
		if (this.peek() === END) throw this.malformed(`a value for the tag #${tag}`);
		return { [`#${tag}`]: this.read() };
	}

	#readSet(location: TextLocation): JsonValue[] {
		this.position++;
		const items = this.#readUntil(CLOSE_MAP);
		const byText = new Map(items.map((item) => [JSON.stringify(item), item]));
		if (byText.size < items.length) throw new MalformedText(location, 'a set of different values', 'one twice');
		return [...byText].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, item]) => item);
	}

	/**
	 * Reads a string. Strings of ASCII without escapes and line breaks take a fast path, with a cache for repeated
	 * ones.
	 */
	#readString(): string {
		let length = 1;
		let hash = 0;
		for (;;) {
			if (this.position + length === this.end && !this.fill()) throw this.unclosed('"', this.line);
			const byte = this.bytes[this.position + length]!;
			if (byte === QUOTE) break;
			if (byte === BACKSLASH || byte >= 0x80 || byte === NEWLINE) return this.#readOddString(length);
			hash = hashWith(hash, byte);
			length++;
		}
		const start = this.position + 1;
		const end = this.position + length;
		this.position = end + 1;
		return strings.text(this.bytes, start, end, hash);
	}

	#readOddString(plainBytes: number): string {
		const { location } = this;
		let length = plainBytes;
		for (;;) {
			if (this.position + length >= this.end) {
				if (!this.fill()) throw this.unclosed('"', location.line);
				continue;
			}
			const byte = this.bytes[this.position + length]!;
			if (byte === QUOTE) break;
			length += byte === BACKSLASH ? 2 : 1;
		}
		return unescaped(this.takeText(length + 1).slice(1, -1), location);
	}

	#readCharacter(): string {
		const { location } = this;
		// The byte after the backslash belongs to the character, even if it is a delimiter.
		let length = 2;
		while (isDelimiter[this.byteAt(length)] === 0) length++;
		if (this.byteAt(1) === END) throw this.malformed('a character after \\');
		return characterOf(this.takeText(length).slice(1), location);
	}

	#readAtom(first: number): JsonValue {
		if (isDigit(first) || ((first === MINUS || first === PLUS) && isDigit(this.byteAt(1))))
			return this.#readNumber(first);
		return this.#takeMeaning(atoms, sharedAtomOf);
	}

	/** Returns the value of the next token. Cached tokens need no string. */
	#takeMeaning<Meaning>(
		cache: TokenCache<Meaning>,
		meaningOf: (token: string, location: TextLocation) => Meaning,
	): Meaning {
		const { bytes, position, end } = this;
		let hash = 0;
		let i = position;
		while (i < end && isDelimiter[bytes[i]!] === 0) hash = hashWith(hash, bytes[i++]!);
		// The token may continue after the end of the window.
		if (i === end) return this.#newMeaning(meaningOf);
		const known = cache.find(bytes, position, i, hash);
		if (known !== undefined) {
			this.position = i;
			return known;
		}
		const { location } = this;
		const token = this.takeText(i - position);
		const meaning = meaningOf(token, location);
		if (token.length === i - position && token.length <= cachedBytesMax) cache.keep(token, hash, meaning);
		return meaning;
	}

	#newMeaning<Meaning>(meaningOf: (token: string, location: TextLocation) => Meaning): Meaning {
		const { location } = this;
		return meaningOf(this.#takeToken(), location);
	}

	#readNumber(first: number): JsonValue {
		const isSigned = !isDigit(first);
		let length = isSigned ? 1 : 0;
		const leading = this.byteAt(length);
		let number = 0;
		let byte = leading;
		for (; isDigit(byte); byte = this.byteAt(++length)) number = number * 10 + byte - ZERO;
		const digits = isSigned ? length - 1 : length;
		if (digits > exactDigits || (leading === ZERO && digits > 1) || isDelimiter[byte] === 0) {
			const { location } = this;
			return atomOf(this.#takeToken(), location);
		}
		this.position += length;
		return first === MINUS && number !== 0 ? -number : number;
	}

	/** The bytes up to the next delimiter. */
	#takeToken(): string {
		let length = 0;
		while (isDelimiter[this.byteAt(length)] === 0) length++;
		return this.takeText(length);
	}
}

function tagOf(token: string, location: TextLocation): string {
	if (/^#[A-Za-z]/.test(token)) return internalized(token.slice(1));
	throw new MalformedText(location, 'a set, a tag or a discarded value after #', token);
}

function sharedAtomOf(token: string, location: TextLocation): JsonValue {
	const atom = atomOf(token, location);
	return typeof atom === 'string' ? internalized(atom) : atom;
}
