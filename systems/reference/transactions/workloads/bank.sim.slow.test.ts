import { expect, it } from 'vitest';
import { run } from '../../../../library/run.ts';

it.each([3, 4])('enough reads succeed among the many clients of a busy run with %i nodes', async (nodes) => {
	const load = { concurrency: 20, rate: 100, time: '10s' };
	const { verdict } = await run({
		system: 'three-phase-commit',
		workload: 'bank',
		nemesis: [],
		seed: 73,
		nodes,
		...load,
	});
	expect(verdict.valid).toBe(true);
});
