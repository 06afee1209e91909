import { expect, it } from 'vitest';
import { run } from '../../../library/run.ts';

it('allows that a service refuses each retry of a refused transfer', async () => {
	const { verdict } = await run({
		system: 'message-transactions',
		workload: 'bank',
		nemesis: 'crash-one',
		nodes: 5,
		concurrency: 10,
		time: '10s',
		pace: 'long',
		size: 240_000,
		seed: 2036,
	});
	expect(verdict.checkers['recovery']?.remark).toMatch(/Allowed: errors of transfer without end/);
	expect(verdict.valid).toBe(true);
});
