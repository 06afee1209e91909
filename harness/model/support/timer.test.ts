import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { startTimer } from './timer.ts';

const day = 24 * 3_600_000;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it.each([0, 1, 24 * day, 30 * day, 100 * day])('fires after exactly %i ms', (delayMs) => {
	const then = vi.fn();
	startTimer(delayMs, then);
	vi.advanceTimersByTime(Math.max(0, delayMs - 1));
	expect(then).toHaveBeenCalledTimes(delayMs === 0 ? 1 : 0);
	vi.advanceTimersByTime(1);
	expect(then).toHaveBeenCalledTimes(1);
	vi.advanceTimersByTime(100 * day);
	expect(then).toHaveBeenCalledTimes(1);
});

it('never fires after an endless delay', () => {
	const then = vi.fn();
	startTimer(Number.POSITIVE_INFINITY, then);
	vi.advanceTimersByTime(1_000 * day);
	expect(then).not.toHaveBeenCalled();
});

it('can be cancelled in every part of a long delay', () => {
	for (const passed of [1, 24 * day, 29 * day]) {
		const then = vi.fn();
		const cancel = startTimer(30 * day, then);
		vi.advanceTimersByTime(passed);
		cancel();
		vi.advanceTimersByTime(100 * day);
		expect(then).not.toHaveBeenCalled();
	}
});
