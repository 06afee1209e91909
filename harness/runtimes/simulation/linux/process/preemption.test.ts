import { expect, it } from 'vitest';
import { createRandom } from '../../../../model/support/seeded-random.ts';
import { Preemption } from './preemption.ts';

const seeds = Array.from({ length: 20 }, (_, seed) => String(seed));

/** Nanoseconds that threads lose while they read the clock so often that they could be preempted 1,000 times. */
function lostBy(seed: string, nanosBetweenStalls: number, threadCount = 1, isStarting?: () => boolean): number {
	const clock = { now: 0, left: 0 };
	const preemption = new Preemption(createRandom(seed, 'pace'), clock, isStarting);
	const threads = Array.from({ length: threadCount }, () => ({ restedAt: 0, clockReads: 0 }));
	let lost = 0;
	for (let i = 0; i < 1_000; i++) {
		const stall = preemption.stall(threads[i % threadCount]!);
		lost += stall;
		clock.now += stall + nanosBetweenStalls;
	}
	return lost;
}

it('lets a thread compute that needs no time, such as the start of a JVM', () => {
	for (const seed of seeds) expect(lostBy(seed, 5_000)).toBeLessThan(250e6);
});

it('stalls a thread for up to half of its time', () => {
	const shares = seeds.map((seed) => lostBy(seed, 20e6) / (lostBy(seed, 20e6) + 1_000 * 20e6));
	expect(Math.max(...shares)).toBeGreaterThan(0.4);
	expect(Math.max(...shares)).toBeLessThan(0.55);
});

it('limits the stalls of two threads that take turns, until their server has started', () => {
	const longest = (isStarting: boolean): number =>
		Math.max(...seeds.map((seed) => lostBy(seed, 5_000, 2, () => isStarting)));
	expect(longest(true)).toBeLessThan(1.1e9);
	expect(longest(false)).toBeGreaterThan(10e9);
});

it('lets a spinner sleep after each read of its loop, because a calibration may look for a tick between only two of them', () => {
	for (const seed of seeds) {
		const clock = { now: 0, left: 0 };
		const preemption = new Preemption(createRandom(seed, 'pace'), clock);
		const spinner = { restedAt: 0, clockReads: 10_000 };
		const positions = new Set<number>();
		for (let slice = 0; slice < 100; slice++) {
			preemption.stall(spinner);
			spinner.clockReads += clock.left;
			positions.add(spinner.clockReads % 4);
		}
		expect(positions.size).toBe(4);
	}
});
