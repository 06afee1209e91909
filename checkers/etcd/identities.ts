import { canonical } from '../shared/canonical.ts';
import type { SortedMap } from './sorted-map.ts';
import type { EtcdEntry, EtcdStore } from './store.ts';

type Chunk = SortedMap<EtcdEntry>['chunks'][number];

/** Short fingerprints of stores. Serializing the whole store at each revision would take too much memory. */
export class Identities {
	readonly #numbers = new Map<string, number>();
	readonly #known = new WeakMap<object, number>();

	of({ revision, entries }: EtcdStore): string {
		return `${revision}:${entries.chunks.map((chunk) => this.#chunk(chunk)).join()}`;
	}

	#chunk(chunk: Chunk): number {
		return this.#number(chunk, () =>
			chunk.values.map((entry, i) => this.#number(entry, () => `${chunk.keys[i]}=${canonical(entry)}`)).join(),
		);
	}

	/** The same number for two objects with the same text. */
	#number(object: object, textOf: () => string): number {
		let number = this.#known.get(object);
		if (number !== undefined) return number;
		const text = textOf();
		number = this.#numbers.get(text) ?? this.#numbers.size;
		this.#numbers.set(text, number);
		this.#known.set(object, number);
		return number;
	}
}
