import type { Budget } from './budget.ts';
import { initialWrite, type RegisterHistory } from './register-history.ts';
import type { Writers } from './writers.ts';

/**
 * A read returned `returned`, although `other`, another write to the same key, was visible to it. So the rule that
 * made it visible requires `other` before `returned`. `returned` may be `initialWrite`, which nothing can precede.
 */
export interface Forced {
	readonly read: number;
	readonly returned: number;
	readonly other: number;
}

/** Returns false if a write would have to precede the initial value. */
export function isPossible({ returned }: Forced): boolean {
	return returned !== initialWrite;
}

/** The constraints on the writes to each key. */
export function forcedByKey(forced: readonly Forced[], { key }: RegisterHistory): readonly (readonly Forced[])[] {
	const byKey = new Map<number, Forced[]>();
	for (const one of forced) {
		const name = key[one.read]!;
		if (byKey.get(name)?.push(one) === undefined) byKey.set(name, [one]);
	}
	return [...byKey.values()];
}

/** By writer of a key: the length of a prefix of its session. */
export type PrefixBounds = Int32Array;

/** The maximum number of integers in the cache of known predecessors: 64 MB. */
const rememberedMax = 1 << 24;

/**
 * Collects the constraints of a rule on the writes to one key.
 *
 * Every read may constrain one write of every session, so there are up to operations times sessions. Nearly all
 * follow from others: a read of the newest write has the same predecessors as the reads of the previous one. Above a
 * limit, a write is skipped if it is known to precede another constrained write. This does not change whether there
 * is a cycle.
 */
export class ForcedAtKey {
	readonly #history: RegisterHistory;
	readonly #writers: readonly Writers[];
	readonly #column: ReadonlyMap<number, number>;
	readonly #budget: Budget;
	readonly #into: Forced[];
	/** By write: its known predecessors, oldest first. */
	readonly #known = new Map<number, PrefixBounds>();

	/** @param into receives the facts, also those of other keys */
	constructor(history: RegisterHistory, writers: readonly Writers[], budget: Budget, into: Forced[]) {
		this.#history = history;
		this.#writers = writers;
		this.#column = new Map(writers.map(({ session }, i) => [session, i]));
		this.#budget = budget;
		this.#into = into;
	}

	/**
	 * Within these bounds, the last write of every writer must precede the value that this read returned.
	 *
	 * @param bounds each ends with a write to the key, or is 0
	 */
	add(read: number, returned: number, bounds: PrefixBounds): void {
		this.#budget.spend();
		if (this.#into.length < this.#budget.keptInAnyCase || returned === initialWrite)
			this.#addAll(read, returned, bounds);
		else this.#addWhatIsNew(read, returned, bounds);
		this.#budget.keep(this.#into.length);
	}

	#addAll(read: number, returned: number, bounds: PrefixBounds): void {
		for (let i = 0; i < bounds.length; i++) {
			if (bounds[i] === 0) continue;
			const other = this.#last(i, bounds);
			if (other !== returned) this.#into.push({ read, returned, other });
		}
	}

	/** Starts with the latest write, because the others usually precede it. */
	#addWhatIsNew(read: number, returned: number, bounds: PrefixBounds): void {
		const known = this.#knownOf(returned);
		for (;;) {
			let latest = -1;
			let at = -1;
			for (let i = 0; i < bounds.length; i++) {
				if (bounds[i]! <= known[i]!) continue;
				const other = this.#last(i, bounds);
				if (other > latest && other !== returned) {
					latest = other;
					at = i;
				}
			}
			if (at === -1) return;
			this.#into.push({ read, returned, other: latest });
			known[at] = bounds[at]!;
			const before = this.#known.get(latest);
			if (before !== undefined) for (let i = 0; i < known.length; i++) known[i] = Math.max(known[i]!, before[i]!);
		}
	}

	/** The known predecessors of a write: initially the earlier writes of its session. */
	#knownOf(write: number): PrefixBounds {
		let known = this.#known.get(write);
		if (known === undefined) {
			known = new Int32Array(this.#writers.length);
			known[this.#column.get(this.#history.session[write]!)!] = this.#history.position[write]!;
			this.#known.set(write, known);
			if (this.#known.size * known.length > rememberedMax) this.#known.delete(this.#known.keys().next().value!);
		}
		return known;
	}

	#last(column: number, bounds: PrefixBounds): number {
		const { session } = this.#writers[column]!;
		return this.#history.sessions[session]?.[bounds[column]! - 1] as number;
	}
}
