import type { JsonValue } from '../../../harness/model/index.ts';

interface Version {
	readonly number: number;
	readonly value: JsonValue;
}

/** The latest states of a key-value store. Writes are numbered from 1. */
export class StoreVersions {
	readonly #keys = new Map<string, Version[]>();
	#newest = 0;

	get newest(): number {
		return this.#newest;
	}

	/** The value of a key after write `number`; undefined if the key did not exist. */
	at(number: number, key: string): JsonValue | undefined {
		return this.#keys.get(key)?.findLast((version) => version.number <= number)?.value;
	}

	/** @param oldest the oldest state that a client may still read */
	write(key: string, value: JsonValue, oldest: number): void {
		const versions = this.#keys.get(key) ?? [];
		const firstNeeded = versions.findLastIndex(({ number }) => number <= oldest);
		versions.splice(0, Math.max(0, firstNeeded));
		versions.push({ number: ++this.#newest, value });
		this.#keys.set(key, versions);
	}
}
