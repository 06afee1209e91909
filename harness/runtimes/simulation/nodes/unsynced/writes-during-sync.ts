import type { PowerFailure } from './unsynced-writes.ts';

/** Knows which writes were made during a sync of their file. That sync does not cover them, although a program may believe so. */
export class WritesDuringSync {
	/** For each file, whether each of its writes was one, from the first such write on. */
	readonly #files = new Map<string, boolean[]>();

	add(file: string, isDuringSync: boolean): void {
		if (isDuringSync && !this.#files.has(file)) this.#files.set(file, []);
		this.#files.get(file)?.push(isDuringSync);
	}

	/** Returns the files that have lost such a write, and forgets all writes. */
	crash({ lost }: PowerFailure): readonly string[] {
		const files = [...lost].filter(([file, ages]) => ages.some((age) => this.#files.get(file)?.at(-1 - age)));
		this.#files.clear();
		return files.map(([file]) => file);
	}
}
