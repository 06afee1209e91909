import { expect, it } from 'vitest';
import { Eventually } from './eventually.ts';

/** @param missingAt how many things are missing after so many seconds */
function waitFor(missingAt: (seconds: number) => number) {
	const wait = new Eventually(360_000, 0);
	let now = 0;
	let looks = 0;
	for (let pause: number | undefined = 0; pause !== undefined; looks++) {
		now += pause;
		pause = wait.afterLook(missingAt(now / 1e9), now, now);
	}
	return { ...wait.waited, looks };
}

it('looks once at a condition that is met', () => {
	expect(waitFor(() => 0)).toEqual({ isMet: true, unmetMs: 0, tookMs: 0, unmetSince: 0, looks: 1 });
});

it('backs off, and looks for the last time at the deadline', () => {
	expect(waitFor(() => 1)).toMatchObject({ isMet: false, unmetMs: 360_000 });
	expect(waitFor(() => 1).looks).toBeLessThan(40);
	expect(waitFor((seconds) => (seconds < 360 ? 1 : 0)).isMet).toBe(true);
});

it('knows how late a condition was at least, and at most', () => {
	const { unmetMs, tookMs } = waitFor((seconds) => (seconds < 120 ? 1 : 0));
	expect([unmetMs < 120_000, tookMs >= 120_000, tookMs < 1.3 * unmetMs]).toEqual([true, true, true]);
});

it('knows when the longest time without progress began', () => {
	const { unmetSince, unmetMs } = waitFor((seconds) => (seconds < 1 ? 2 : Number(seconds < 60)));
	expect([Math.floor(unmetSince / 1e9), unmetMs > 45_000]).toEqual([1, true]);
});

it('waits for a backlog that shrinks, but not for one that only changes', () => {
	const backlog = waitFor((seconds) => Math.max(0, 1000 - Math.floor(seconds)));
	expect([backlog.isMet, backlog.unmetMs < 2000]).toEqual([true, true]);
	expect(waitFor((seconds) => 1 + (Math.floor(seconds) % 2)).isMet).toBe(false);
});
