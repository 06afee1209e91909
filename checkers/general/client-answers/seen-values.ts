import type { JsonValue, Operation } from '../../../harness/model/index.ts';
import { identityOf } from './contradictions.ts';
import { kindOf } from './kinds.ts';

/** The values that clients were asked to store, and those that reads returned, by object. */
export class SeenValues {
	readonly #asked = new Set<string>();
	readonly #read = new Set<string>();
	/** The elements of lists that reads returned. */
	readonly #listed = new Set<string>();

	constructor(operations: Iterable<Operation>) {
		for (const { f, key = null, input, output, type } of operations) {
			if (kindOf(f) !== undefined) this.#addAsked(key, input);
			else if (type === 'ok') this.#addRead(key, output);
		}
	}

	/** Whether reads show the value of an answer, which no operation was asked to store, and never the requested one. */
	isStoredInstead({ f, key = null, input, output }: Operation): boolean {
		// Go clients return an empty string for a write, and also for a read of a missing key.
		if (typeof output === 'object' || output === '') return false;
		const asked = nameOf(key, input);
		const answered = nameOf(key, output);
		const isShown = this.#listed.has(answered) || (kindOf(f) === 'value' && this.#read.has(answered));
		return isShown && !this.#asked.has(answered) && !this.#read.has(asked) && !this.#listed.has(asked);
	}

	/** Whether another operation was asked for the value of this answer. */
	isOfOther({ key = null, output }: Operation): boolean {
		return this.#asked.has(nameOf(key, output));
	}

	#addAsked(key: JsonValue, value: JsonValue): void {
		this.#asked.add(nameOf(key, value));
		if (typeof value === 'object' && value !== null) {
			for (const part of Object.values(value)) this.#asked.add(nameOf(key, part));
		}
	}

	#addRead(key: JsonValue, value: JsonValue): void {
		if (Array.isArray(value)) for (const element of value) this.#listed.add(nameOf(key, element));
		else this.#read.add(nameOf(key, value));
	}
}

function nameOf(key: JsonValue, value: JsonValue): string {
	return `${JSON.stringify(key)} ${identityOf(value)}`;
}
