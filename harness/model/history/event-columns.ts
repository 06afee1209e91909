import type { JsonValue } from '../support/json.ts';
import { enlarged } from './growth.ts';
import type { EventType, HistoryEvent, OutcomeFields, Version } from './operation.ts';
import { ValueColumn } from './value-column.ts';

/** Event types. Columns store a type as its position in this list. */
export const eventTypes: readonly EventType[] = ['invoke', 'ok', 'fail', 'info'];

/** Data that a log contains in addition to its operations: versions, conditions, watch events. */
export interface ExtraFacts {
	/** A description for messages: `versions and conditions`. */
	readonly what: string;
	/** The model that checks them, if there is one. */
	readonly model?: string;
	/** Whether the history's operations retain this data. Otherwise no checker sees it. */
	readonly isKept: boolean;
}

/** The key index of events without a key. */
const NO_KEY = -1;

/**
 * Events stored in columns: typed arrays that grow, with about 40 bytes per event. This class does not check the
 * rules of a history; `History` does. Readers of history files fill it before all events are known.
 */
export class EventColumns {
	#length = 0;
	times: Float64Array = new Float64Array(0);
	processes: Float64Array = new Float64Array(0);
	/** Positions in `eventTypes`. */
	types: Uint8Array = new Uint8Array(0);
	/** Positions in `functions`. */
	functionIds: Uint16Array = new Uint16Array(0);
	readonly functions: string[] = [];
	readonly #functionIds = new Map<string, number>();
	/** For an invocation, the index of its completion or -1; for a completion, the index of its invocation. */
	partners: Int32Array = new Int32Array(0);
	/** Positions in the list of keys, or `NO_KEY`. */
	#keyIds = new Int32Array(0);
	readonly #keys: JsonValue[] = [];
	readonly #scalarKeys = new Map<string | number | boolean, number>();
	readonly #compoundKeys = new Map<string | number | boolean, number>();
	#values = new ValueColumn();
	readonly #errors = new Map<number, string>();
	readonly #outcomes = new Map<number, OutcomeFields>();
	readonly #versions = new Map<number, Version>();
	/** Set by readers of files. */
	extra: ExtraFacts | undefined;

	get length(): number {
		return this.#length;
	}

	/** Adds an event at the end and returns its index. */
	append(event: Omit<HistoryEvent, 'index'>): number {
		const { time, process, type, f, key, value, error, version } = event;
		const index = this.add(time, process, eventTypes.indexOf(type), this.functionId(f), key, value, error, version);
		this.setOutcome(index, event);
		return index;
	}

	/**
	 * Like `append`, but without an object for each event, for readers of a million lines. `type` and `f` are given
	 * as numbers.
	 */
	add(
		time: number,
		process: number,
		type: number,
		functionId: number,
		key: JsonValue | undefined,
		value: JsonValue,
		error: string | undefined,
		version?: Version,
	): number {
		const index = this.#length;
		if (index === this.times.length) this.#grow();
		this.times[index] = time;
		this.processes[index] = process;
		this.types[index] = type;
		this.functionIds[index] = functionId;
		this.partners[index] = -1;
		this.#keyIds[index] = key === undefined || key === null ? NO_KEY : this.#keyId(key);
		this.#values.push(value);
		if (error !== undefined) this.#errors.set(index, error);
		if (version !== undefined) this.#versions.set(index, version);
		this.#length = index + 1;
		return index;
	}

	/** Returns the number of a function, and assigns a new one to an unknown function. */
	functionId(f: string): number {
		let id = this.#functionIds.get(f);
		if (id === undefined) {
			id = this.functions.push(f) - 1;
			if (id > 0xffff) throw new RangeError(`Expected at most 65536 different functions, got another one: ${f}`);
			this.#functionIds.set(f, id);
		}
		return id;
	}

	/** Null for an event without a key. */
	key(index: number): JsonValue {
		const id = this.#keyIds[index]!;
		return id === NO_KEY ? null : (this.#keys[id] as JsonValue);
	}

	setKey(index: number, key: JsonValue): void {
		this.#keyIds[index] = key === null ? NO_KEY : this.#keyId(key);
	}

	value(index: number): JsonValue {
		return this.#values.get(index);
	}

	/** See `ValueColumn`. */
	ordinal(index: number): number {
		return this.#values.ordinal(index);
	}

	setValue(index: number, value: JsonValue): void {
		this.#values.set(index, value);
	}

	error(index: number): string | undefined {
		return this.#errors.get(index);
	}

	setOutcome(index: number, { outcome, status }: OutcomeFields): void {
		if (outcome === undefined && status === undefined) return;
		this.#outcomes.set(index, { ...(outcome && { outcome }), ...(status !== undefined && { status }) });
	}

	/** Changes an event's function. An invocation and its completion must have the same one. */
	setFunction(index: number, f: string): void {
		this.functionIds[index] = this.functionId(f);
	}

	/** Removes the functions that no event uses any more, and renumbers the rest. */
	dropUnusedFunctions(): void {
		const before = this.functions.splice(0);
		this.#functionIds.clear();
		for (let index = 0; index < this.#length; index++) {
			this.setFunction(index, before[this.functionIds[index]!]!);
		}
	}

	/** Whether any event has a key. */
	get hasKeys(): boolean {
		return this.#keys.length > 0;
	}

	event(index: number): HistoryEvent {
		const key = this.key(index);
		const error = this.#errors.get(index);
		const version = this.#versions.get(index);
		return {
			index,
			time: this.times[index]!,
			process: this.processes[index]!,
			type: eventTypes[this.types[index]!]!,
			f: this.functions[this.functionIds[index]!]!,
			...(key !== null && { key }),
			value: this.value(index),
			...(error !== undefined && { error }),
			...this.#outcomes.get(index),
			...(version !== undefined && { version }),
		};
	}

	/** Returns a copy that shares no columns. */
	copy(): EventColumns {
		const copy = new EventColumns();
		for (const f of this.functions) copy.functionId(f);
		copy.#length = this.#length;
		copy.times = this.times.slice();
		copy.processes = this.processes.slice();
		copy.types = this.types.slice();
		copy.functionIds = this.functionIds.slice();
		copy.partners = this.partners.slice();
		copy.#keyIds = this.#keyIds.slice();
		for (const key of this.#keys) copy.#keyId(key!);
		copy.#values = this.#values.copy();
		for (const [index, error] of this.#errors) copy.#errors.set(index, error);
		for (const [index, outcome] of this.#outcomes) copy.#outcomes.set(index, outcome);
		for (const [index, version] of this.#versions) copy.#versions.set(index, version);
		copy.extra = this.extra;
		return copy;
	}

	#keyId(key: Exclude<JsonValue, null>): number {
		// Identifies lists and objects by their JSON text, separately from strings with the same text.
		const positions = typeof key === 'object' ? this.#compoundKeys : this.#scalarKeys;
		const name = typeof key === 'object' ? JSON.stringify(key) : key;
		let id = positions.get(name);
		if (id === undefined) {
			id = this.#keys.push(key) - 1;
			positions.set(name, id);
		}
		return id;
	}

	#grow(): void {
		this.times = enlarged(this.times);
		this.processes = enlarged(this.processes);
		this.types = enlarged(this.types);
		this.functionIds = enlarged(this.functionIds);
		this.partners = enlarged(this.partners);
		this.#keyIds = enlarged(this.#keyIds);
	}
}
