import { expect, it } from 'vitest';
import { describeTime } from './describe-time.ts';

it('begins with the largest part of the time, and names the option that shortens it', () => {
	expect(describeTime({ start: 20_000, learning: 45_000, check: 3 })).toBe(
		"The time went into learning the API (45 s) and starting the nodes (20 s). `--hints 'only /path'` learns fewer resources.",
	);
});

it('says nothing if nothing was measured', () => {
	expect(describeTime({})).toBe('');
});
