import { EventColumns } from '../model/history/event-columns.ts';
import {
	eventTypes,
	History,
	HistoryError,
	type HistoryEvent,
	type JsonValue,
	type OperationOutcome,
	type OperationReader,
	operationOutcomes,
	type Version,
} from '../model/index.ts';
import { Clients } from './clients.ts';
import { interpret } from './interpret.ts';
import { withLines } from './lines.ts';
import { END } from './text/byte-reader.ts';
import type { ByteSource } from './text/byte-source.ts';
import { JsonReader } from './text/json-reader.ts';
import { MalformedText } from './text/malformed-text.ts';

const NEWLINE = 0x0a;
const OPEN_OBJECT = 0x7b;

/** Formats an event as a line of `history.jsonl`, without the line break. */
export function formatEvent(event: HistoryEvent): string {
	const { index, time, process, type, f, key, value, error, outcome, status, version } = event;
	return JSON.stringify({ index, time, process, type, f, key, value, error, outcome, status, version });
}

/** Reads `history.jsonl`: one event per line, numbered from 0. Throws a `MalformedText`. */
export function readJsonl(source: ByteSource): History {
	return historyOf(columnsOf(source, false));
}

/**
 * Reads the same format from other programs, and interprets the results as in other tools' logs. Throws an
 * `OtherProgramsLine` for a line that is well-formed, but that Faultline would never write.
 */
export function readForeignJsonl(source: ByteSource, read: OperationReader | undefined): History {
	const columns = columnsOf(source, true);
	const history = historyOf(columns);
	const clients = new Clients();
	interpret({ columns, clients, silent: new Set(), locationOf: (index) => ({ line: index + 1, column: 1 }) }, read);
	clients.renumber(columns);
	return history;
}

/** A line that only another program would write, because Faultline's own format is stricter. */
export class OtherProgramsLine extends MalformedText {}

function columnsOf(source: ByteSource, isForeign: boolean): EventColumns {
	const columns = new EventColumns();
	const lines = new JsonLines(source, isForeign);
	while (lines.peek() !== END) lines.readEvent(columns);
	return columns;
}

function historyOf(columns: EventColumns): History {
	try {
		return withLines(History.adopt(columns), (index) => index + 1);
	} catch (cause) {
		if (!(cause instanceof HistoryError)) throw cause;
		const location = { line: cause.index + 1, column: 1 };
		throw new OtherProgramsLine(location, 'an event that follows the rules of a history', cause.message);
	}
}

/** Fields of an event, each with a bit that marks it as read. Other fields are ignored. */
const bits: ReadonlyMap<string, number> = new Map(
	['index', 'time', 'process', 'type', 'f', 'key', 'value', 'error', 'outcome', 'status', 'version'].map(
		(name, position) => [name, 1 << position],
	),
);
const required = ['index', 'time', 'process', 'type', 'f'];
const requiredBits = required.reduce((all, name) => all | bits.get(name)!, 0);

/**
 * Reads line by line, and buffers the fields until the line is complete, because they may be in
 * any order. An object for each of a million lines would take more time than everything else.
 */
class JsonLines {
	readonly #reader: JsonReader;
	#index = 0;
	#named = 0;
	#time = 0;
	#latest = 0;
	#process = 0;
	#type = 0;
	#f = '';
	#key: JsonValue = null;
	#value: JsonValue = null;
	#error: string | undefined;
	#outcome: OperationOutcome | undefined;
	#status: number | undefined;
	#version: Version | undefined;
	readonly #visit = (name: string, value: JsonValue): void => this.#setField(name, value);

	readonly #isForeign: boolean;

	constructor(source: ByteSource, isForeign: boolean) {
		this.#isForeign = isForeign;
		this.#reader = new JsonReader(source, { isOneLine: true });
	}

	peek(): number {
		return this.#reader.peek();
	}

	readEvent(columns: EventColumns): void {
		const reader = this.#reader;
		if (reader.peek() === NEWLINE) {
			throw new OtherProgramsLine(reader.location, 'one JSON object in the line', 'an empty line');
		}
		if (reader.peek() !== OPEN_OBJECT) throw reader.malformed('one JSON object in the line');
		this.#named = 0;
		this.#key = null;
		this.#value = null;
		this.#error = undefined;
		this.#outcome = undefined;
		this.#status = undefined;
		this.#version = undefined;
		reader.readFields(this.#visit);
		if ((this.#named & requiredBits) !== requiredBits) throw this.#incomplete();
		if (this.#isForeign) this.#refuseUnlike();
		if (!reader.take(NEWLINE) && reader.peek() !== END) throw reader.malformed('one JSON object in the line');
		const functionId = columns.functionId(this.#f);
		columns.add(this.#time, this.#process, this.#type, functionId, this.#key, this.#value, this.#error, this.#version);
		if (this.#outcome !== undefined || this.#status !== undefined)
			columns.setOutcome(this.#index, { outcome: this.#outcome, status: this.#status });
		this.#index++;
	}

	#setField(name: string, value: JsonValue): void {
		const bit = bits.get(name);
		if (bit === undefined) return;
		if ((this.#named & bit) !== 0) throw this.#wrong(`a line with "${name}" only once`, value);
		this.#named |= bit;
		switch (name) {
			case 'index':
				if (value === this.#index) break;
				throw this.#malformed(`"index" to be ${this.#index}: a line is missing or duplicated`, value);
			case 'time':
				if (typeof value !== 'number') throw this.#wrong('"time", a number of nanoseconds', value);
				this.#time = value;
				break;
			case 'process':
				if (!Number.isSafeInteger(value)) throw this.#wrong('"process", a whole number', value);
				this.#process = value as number;
				break;
			case 'type':
				this.#type = (eventTypes as readonly JsonValue[]).indexOf(value);
				if (this.#type === -1) throw this.#wrong('"type" invoke, ok, fail or info', value);
				break;
			case 'f':
				if (typeof value !== 'string') throw this.#wrong('"f", the name of the function', value);
				this.#f = value;
				break;
			case 'key':
				this.#key = value;
				break;
			case 'value':
				this.#value = value;
				break;
			// The logs of other programs may use the next three names for something else.
			case 'outcome':
				this.#outcome = operationOutcomes.find((outcome) => outcome === value);
				break;
			case 'status':
				if (typeof value === 'number') this.#status = value;
				break;
			case 'version':
				if ([value].flat().every((part) => typeof part === 'number')) this.#version = value as Version;
				break;
			case 'error':
				if (typeof value !== 'string') throw this.#wrong('"error" to be text', value);
				this.#error = value;
		}
	}

	/** Rejects lines that Faultline would not write: without a value, or earlier than the previous event. */
	#refuseUnlike(): void {
		const isValueNamed = (this.#named & bits.get('value')!) !== 0;
		if (!isValueNamed) throw new OtherProgramsLine(this.#reader.location, '"value" in the line', 'none');
		if (this.#time < this.#latest) throw this.#wrong('a time that is not before that of the previous line', this.#time);
		this.#latest = this.#time;
	}

	#incomplete(): MalformedText {
		const missing = required.find((name) => (bits.get(name)! & this.#named) === 0);
		return new OtherProgramsLine(this.#reader.location, `"${missing}" in the line`, 'none');
	}

	#wrong(expected: string, value: JsonValue): MalformedText {
		return new OtherProgramsLine(this.#reader.valueLocation, expected, JSON.stringify(value));
	}

	#malformed(expected: string, value: JsonValue): MalformedText {
		return new MalformedText(this.#reader.valueLocation, expected, JSON.stringify(value));
	}
}
