import type { JsonValue } from '../../harness/model/index.ts';
import { canonical } from './canonical.ts';

const numberedMax = 2 ** 16;

/** A map whose keys consist of a key and a value. Values are equal if their JSON is equal. */
export class ValuesByKey<Entry> {
	readonly #keys = new Map<string, ValueMap<Entry>>();

	/** Returns the entry of a value, and creates it if necessary. */
	getOrCreate(key: JsonValue | undefined, value: JsonValue, create: () => Entry): Entry {
		return this.of(key).getOrCreate(value, create);
	}

	/** All entries, key by key, in creation order. */
	*entries(): Generator<Entry> {
		for (const values of this.#keys.values()) yield* values.entries();
	}

	/** The entries of one key. */
	of(key: JsonValue | undefined): ValueMap<Entry> {
		const name = key === undefined ? '' : canonical(key);
		let values = this.#keys.get(name);
		if (values === undefined) {
			values = new ValueMap();
			this.#keys.set(name, values);
		}
		return values;
	}
}

/** A map with a value as its key. */
export class ValueMap<Entry> {
	readonly #entries = new Map<unknown, Entry>();
	/** A fast path: the entries of small integers, which most values are, are also kept in an array. */
	readonly #numbered: (Entry | undefined)[] = [];

	get size(): number {
		return this.#entries.size;
	}

	/** @param create gets the value, and the number of entries made before */
	getOrCreate(value: JsonValue, create: (value: JsonValue, index: number) => Entry): Entry {
		const isNumbered = typeof value === 'number' && value >= 0 && value < numberedMax && Number.isInteger(value);
		const numbered = isNumbered ? this.#numbered[value] : undefined;
		if (numbered !== undefined) return numbered;

		const name = nameOf(value);
		let entry = this.#entries.get(name);
		if (entry === undefined) {
			entry = create(value, this.#entries.size);
			this.#entries.set(name, entry);
		}
		if (isNumbered) this.#numbered[value] = entry;
		return entry;
	}

	find(value: JsonValue): Entry | undefined {
		return this.#entries.get(nameOf(value));
	}

	entries(): Iterable<Entry> {
		return this.#entries.values();
	}
}

/**
 * Numbers and most strings represent themselves, because there are many. Names of other values start with a prefix
 * that such strings do not have.
 */
function nameOf(value: JsonValue): unknown {
	if (typeof value === 'object') return `\u0000${canonical(value)}`;
	return typeof value === 'string' && value.startsWith('\u0000') ? `\u0000${canonical(value)}` : value;
}
