import type { EventType, JsonValue } from '../model/index.ts';
import { eventTypes } from '../model/index.ts';
import type { ForeignEvent } from './foreign-events.ts';
import { ForeignRecord, MalformedText, type TextLocation } from './text/malformed-text.ts';
import { isTransaction } from './transactions.ts';

/** The relevant fields of an entry, each as a bit. */
const TYPE = 1;
const PROCESS = 2;
const F = 4;
const KEY = 8;
const VALUE = 16;
const TIME = 32;
const ERROR = 64;
const INDEX = 128;
const VERSION = 256;

/** Returns 0 for irrelevant fields. It is a `switch` for speed: it runs for each field of millions of entries. */
function fieldOf(name: string): number {
	switch (name) {
		case 'type':
			return TYPE;
		case 'process':
			return PROCESS;
		case 'f':
			return F;
		case 'value':
			return VALUE;
		case 'time':
			return TIME;
		case 'index':
			return INDEX;
		case 'key':
			return KEY;
		case 'error':
			return ERROR;
		case 'version':
		case 'revision':
			return VERSION;
		default:
			// If another program converted EDN to JSON, keywords may be strings with a colon.
			return name.charCodeAt(0) === 0x3a ? fieldOf(name.slice(1)) : 0;
	}
}

/** Fields of a result, as in Jepsen's `results.edn` and in `verdict.json`. No operation has them. */
const verdictNames = ['valid?', ':valid?', 'valid'];

/** Visits the fields of an entry. Implemented by the readers of EDN and JSON. */
export interface FieldReader {
	readonly location: TextLocation;
	/** The position of the last visited value. */
	readonly valueLocation: TextLocation;
	/** May skip fields for which `isWanted` is false, even malformed ones. */
	readFields(visit: (name: string, value: JsonValue) => void, isWanted: (name: string) => boolean): void;
}

/**
 * Reads the operations of a Jepsen history, in EDN or in JSON: maps with `type`, `process`, `f` and `value`. Other
 * fields (`node`, `exception`, …) are ignored.
 *
 * Elle identifies transactions only by their `value`. An entry with such a value and without `f` is a `txn`.
 */
export class JepsenEntries {
	readonly #reader: FieldReader;
	/** A bit set of the fields seen so far in this entry. */
	#named = 0;
	#type: EventType | undefined;
	#process: JsonValue | undefined;
	#f: string | undefined;
	#key: JsonValue | undefined;
	#value: JsonValue | undefined;
	#time: number | undefined;
	#index: number | undefined;
	#error: string | undefined;
	#hasVersion = false;
	/** The field that is being read. */
	#field = 0;
	/** Whether the entry has a verdict. */
	#isResult = false;
	#isFirst = true;
	readonly #isWanted = (name: string): boolean => {
		this.#field = fieldOf(name);
		if (this.#field === 0) this.#isResult ||= verdictNames.includes(name);
		return this.#field !== 0;
	};
	readonly #visit = (name: string, value: JsonValue): void => this.#setField(name, value);

	constructor(reader: FieldReader) {
		this.#reader = reader;
	}

	/** Returns the next entry. Throws a `MalformedText` if it is invalid. */
	read(): ForeignEvent {
		this.#clear();
		const { location } = this.#reader;
		this.#reader.readFields(this.#visit, this.#isWanted);
		if (this.#type === undefined && this.#isResult) {
			throw new MalformedText(location, 'a history, such as history.edn beside this file', 'the result of a check');
		}
		const Missing = this.#isFirst ? ForeignRecord : MalformedText;
		if (this.#type === undefined) throw new Missing(location, 'a type invoke, ok, fail or info', 'none');
		this.#isFirst = false;
		return {
			location,
			type: this.#type,
			process: this.#process,
			f: this.#f ?? (isTransaction(this.#value ?? null) ? 'txn' : undefined),
			key: this.#key,
			value: this.#value,
			time: this.#time,
			index: this.#index,
			error: this.#error,
			hasVersion: this.#hasVersion,
		};
	}

	#clear(): void {
		this.#isResult = false;
		this.#hasVersion = false;
		this.#named = 0;
		this.#type = undefined;
		this.#process = undefined;
		this.#f = undefined;
		this.#key = undefined;
		this.#value = undefined;
		this.#time = undefined;
		this.#index = undefined;
		this.#error = undefined;
	}

	#setField(name: string, value: JsonValue): void {
		this.#refuseTwice(name);
		switch (this.#field) {
			case TYPE:
				this.#type = typeOf(value);
				if (this.#type === undefined) throw this.#wrong('a type invoke, ok, fail or info', JSON.stringify(value));
				break;
			case PROCESS:
				this.#process = value;
				break;
			case F:
				if (typeof value !== 'string') throw this.#wrong('a function f', JSON.stringify(value));
				this.#f = withoutColon(value);
				break;
			case TIME:
				this.#time = timeOf(value);
				if (this.#time === undefined && value !== null)
					throw this.#wrong('a time in nanoseconds', JSON.stringify(value));
				break;
			case VALUE:
				this.#value = value;
				break;
			case KEY:
				this.#key = value;
				break;
			case ERROR:
				if (value !== null) this.#error = typeof value === 'string' ? value : JSON.stringify(value);
				break;
			case VERSION:
				this.#hasVersion = typeof value === 'number';
				break;
			case INDEX:
				if (typeof value === 'number') this.#index = value;
				break;
		}
	}

	#refuseTwice(name: string): void {
		if ((this.#named & this.#field) !== 0) throw this.#wrong('a map with different keys', `${name} twice`);
		this.#named |= this.#field;
	}

	#wrong(expected: string, found: string): MalformedText {
		return new MalformedText(this.#reader.valueLocation, expected, found);
	}
}

function typeOf(value: JsonValue): EventType | undefined {
	if ((eventTypes as readonly JsonValue[]).includes(value)) return value as EventType;
	if (typeof value !== 'string') return undefined;
	return eventTypes.find((name) => name === withoutColon(value).toLowerCase());
}

function withoutColon(text: string): string {
	return text.charCodeAt(0) === 0x3a ? text.slice(1) : text;
}

/**
 * Nanoseconds since 1970 exceed the precision of a double, and arrive as a string of digits. Times do not need that
 * precision.
 */
export function timeOf(value: JsonValue): number | undefined {
	if (typeof value === 'number') return value;
	if (typeof value !== 'string') return undefined;
	if (/^\d{16,19}$/.test(value)) return Number(value);
	const [, date, fraction = '', zone] =
		/^(\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d)(\.\d+)?(Z|[+-]\d\d:?\d\d)$/.exec(value) ?? [];
	return date === undefined
		? undefined
		: Date.parse(`${date.replace(' ', 'T')}${zone}`) * 1e6 + Number(`0${fraction}`) * 1e9;
}
