import { xoroshiro128plusFromState } from 'pure-rand/generator/xoroshiro128plus';
import type { Random } from '../random.ts';
import { stateFrom } from './hash-words.ts';

const unit = 2 ** -32;

/**
 * Creates the random stream for one purpose (`network:n1>n2`, `nemesis`, …) from a run's seed. Streams are
 * independent: an additional draw for one purpose does not affect the others, so a small change of a test remains a
 * small change of its run.
 *
 * @param seed decimal digits, below 2^64
 */
export function createRandom(seed: string, purpose: string): Random {
	const generator = xoroshiro128plusFromState(stateFrom(`${seed}/${purpose}`));
	return randomOver(() => (generator.next() >>> 0) * unit);
}

/** Adds further distributions to a source of uniform numbers in [0, 1). */
export function randomOver(next: () => number): Random {
	const integer = (min: number, max: number): number => min + Math.floor(next() * (max - min + 1));
	return {
		next,
		integer,
		chance: (probability) => next() < probability,
		pick<T>(items: readonly T[]): T {
			if (items.length === 0) throw new RangeError('Expected a list with at least one element to pick from');
			return items[integer(0, items.length - 1)] as T;
		},
		shuffle<T>(items: readonly T[]): T[] {
			const shuffled = [...items];
			for (let i = shuffled.length - 1; i > 0; i--) {
				const j = integer(0, i);
				[shuffled[i], shuffled[j]] = [shuffled[j] as T, shuffled[i] as T];
			}
			return shuffled;
		},
	};
}
