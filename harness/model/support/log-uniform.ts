import type { Random } from '../random.ts';

/** Draws an integer from `min` to `max`, both at least 1. Each doubling is about equally likely. It uses only exact arithmetic. */
export function logUniform(random: Random, min: number, max: number): number {
	let doublings = 0;
	while (min * (2 << doublings) < max) doublings++;
	const from = min * (1 << random.integer(0, doublings));
	return random.integer(from, 2 * from < max ? 2 * from - 1 : max);
}
