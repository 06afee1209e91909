import { describe, expect, it } from 'vitest';
import { run } from '../../../library/run.ts';

describe.each(['dataflow', 'mapreduce'])('%s', (system) => {
	const options = { system, seed: 1, nodes: 4, concurrency: 200, rate: 200, nemesis: [], recovery: '0s' };

	it.each([
		['many have timed out', { time: '12s' }],
		['they have outlasted a short timeout', { time: '3s', operationTimeout: '300ms' }],
	])('finishes its jobs after %s', async (_, test) => {
		const { verdict } = await run({ ...options, ...test });
		expect(verdict.operations.info).toBeGreaterThan(20);
		expect(verdict.checkers[system]?.anomalies).toEqual([]);
	});
});
