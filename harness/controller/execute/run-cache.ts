import { createHash } from 'node:crypto';
import type { RunSpec } from '../plan/run-spec.ts';
import type { Patience } from '../plan/steps/step.ts';

interface Entry {
	readonly result: Promise<unknown>;
	readonly events: number;
}

/** The number of events that the results in a cache may have together. An entry counts as at least `eventsMin`. */
const eventsMax = 200_000;
const eventsMin = 100;

/**
 * The results of simulated runs, including their errors. It drops the least recently used ones. Its owner, such as a campaign's
 * thread or a search for the smallest run, must end before a program can be rebuilt.
 */
export class RunCache {
	readonly #entries = new Map<string, Entry>();
	readonly #ids = new WeakMap<object, number>();
	#nextId = 0;
	#events = 0;

	/**
	 * Returns the result for a spec, and calls `run` only if there is none.
	 *
	 * @param sizeOf the number of events in a result
	 */
	async once<Result>(
		spec: RunSpec,
		{ identities, settings, signal }: CacheContext,
		run: () => Promise<Result>,
		sizeOf: (result: Result) => number,
	): Promise<Result> {
		const { from, controlOf, ...plain } = spec;
		const ids = [...identities, from, controlOf].map((one) => one && this.#idOf(one));
		const key = createHash('sha256')
			.update(JSON.stringify([ids, settings, plain], withSortedOptions))
			.digest('base64');
		const known = this.#remove(key);
		if (known !== undefined) return this.#add(key, known) as Promise<Result>;
		const result = run();
		const events = await result.then(sizeOf, () => 0);
		if (!signal?.aborted) this.#add(key, { result, events: Math.max(eventsMin, events) }).catch(() => {});
		return result;
	}

	#add(key: string, entry: Entry): Promise<unknown> {
		this.#remove(key);
		for (const oldest of this.#entries.keys()) {
			if (this.#events + entry.events <= eventsMax) break;
			this.#remove(oldest);
		}
		this.#entries.set(key, entry);
		this.#events += entry.events;
		return entry.result;
	}

	#remove(key: string): Entry | undefined {
		const entry = this.#entries.get(key);
		this.#entries.delete(key);
		this.#events -= entry?.events ?? 0;
		return entry;
	}

	#idOf(object: object): number {
		if (!this.#ids.has(object)) this.#ids.set(object, this.#nextId++);
		return this.#ids.get(object)!;
	}
}

/** What a result depends on beside its spec. */
export interface CacheContext {
	/** These count by identity, such as the registry. */
	readonly identities: readonly (object | undefined)[];
	readonly settings: { readonly checkers?: readonly string[] | undefined; readonly patience?: Patience | undefined };
	readonly signal: AbortSignal | undefined;
}

/** The order of the options does not matter. That of other objects may, because programs receive them. */
function withSortedOptions(key: string, value: unknown): unknown {
	return key === 'options' ? Object.entries(value as object).sort(([a], [b]) => (a < b ? -1 : 1)) : value;
}
