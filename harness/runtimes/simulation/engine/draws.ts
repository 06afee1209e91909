import type { Random } from '../../../model/index.ts';
import { stateFrom } from '../../../model/support/hash-words.ts';
import { randomOver } from '../../../model/support/seeded-random.ts';

/** A time from which another seed applies. */
export interface Branch {
	/** Nanoseconds of virtual time. */
	readonly at: number;
	/** A string of decimal digits, below 2^64. */
	readonly seed: string;
}

/**
 * The randomness of a simulation, addressed by event. A draw is a function of the seed, its purpose (`link:n1>n2`,
 * `disk:n1`, …), its time, and its number among the draws for that purpose at that time. It does not depend on the
 * number of earlier draws. So removing an event from a run changes only what the event caused. This makes shrinking
 * possible.
 *
 * With branches, a run follows its own seed until the first branch, and another seed from there on.
 */
export class Draws {
	readonly #seed: string;
	readonly #branches: readonly Branch[];
	readonly #now: () => number;

	constructor(seed: string, now: () => number, branches: readonly Branch[] = []) {
		this.#seed = seed;
		this.#now = now;
		this.#branches = branches;
	}

	/** The generator for one purpose. Use the same instance for all draws of a moment. */
	random(purpose: string): Random {
		const stream = new CounterStream(
			[{ at: 0, seed: this.#seed }, ...this.#branches].map(({ at, seed }) => ({
				at,
				words: stateFrom(`${seed}/${purpose}`),
			})),
		);
		const now = this.#now;
		return randomOver(() => stream.draw(now()));
	}
}

interface Era {
	readonly at: number;
	readonly words: readonly [number, number, number, number];
}

/** A counter-based generator without state between different times. */
class CounterStream {
	readonly #eras: readonly Era[];
	#words: Era['words'];
	/** The number of passed branches, and the time of the next one. */
	#era = 0;
	#eraEndsAt: number;
	#moment = -1;
	#low = 0;
	#high = 0;

	constructor(eras: readonly Era[]) {
		this.#eras = eras;
		this.#words = eras[0]!.words;
		this.#eraEndsAt = eras[1]?.at ?? Number.POSITIVE_INFINITY;
	}

	/** Uniform in [0, 1), with 32 bits. */
	draw(time: number): number {
		if (time !== this.#moment) this.#enter(time);
		// The SplitMix increment, which keeps simultaneous draws far apart.
		this.#low = (this.#low + 0x9e3779b9) | 0;
		return (mix(this.#low ^ this.#high) >>> 0) * unit;
	}

	#enter(time: number): void {
		this.#moment = time;
		while (time >= this.#eraEndsAt) this.#branch();
		const [a, b, c, d] = this.#words;
		const timeLow = time | 0;
		const timeHigh = (time * unit) | 0;
		this.#low = mix(mix(a ^ timeLow) + (b ^ timeHigh));
		this.#high = mix(mix(c ^ timeHigh) + (d ^ timeLow));
	}

	#branch(): void {
		this.#era++;
		this.#words = this.#eras[this.#era]!.words;
		this.#eraEndsAt = this.#eras[this.#era + 1]?.at ?? Number.POSITIVE_INFINITY;
	}
}

const unit = 2 ** -32;

/** The MurmurHash3 finalizer: every input bit flips half of the output bits. */
function mix(word: number): number {
	let hash = word;
	hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
	hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
	return hash ^ (hash >>> 16);
}
