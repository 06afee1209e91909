import type { ClientId } from '../../../model/index.ts';

const successesMin = 4;

/** Tells whether a system serves its clients, from the operations that begin after the watch was created. */
export class ServiceWatch {
	readonly #pending = new Map<ClientId, string>();
	/** Whether each kind of operation that has begun has succeeded. */
	readonly #kinds = new Map<string, boolean>();
	#successes = 0;

	/** Whether a few operations have succeeded, and one of each kind that was tried. */
	get isServing(): boolean {
		return this.#successes >= successesMin && [...this.#kinds.values()].every(Boolean);
	}

	began(client: ClientId, f: string): void {
		this.#pending.set(client, f);
		if (!this.#kinds.has(f)) this.#kinds.set(f, false);
	}

	ended(client: ClientId, isOk: boolean): void {
		const f = this.#pending.get(client);
		this.#pending.delete(client);
		if (f === undefined || !isOk) return;
		this.#kinds.set(f, true);
		this.#successes++;
	}
}
