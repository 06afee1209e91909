import { expect, it } from 'vitest';
import { run } from '../../../library/run.ts';

it.each(['dataflow', 'mapreduce'])('%s finishes its jobs after many have timed out', async (system) => {
	const { verdict } = await run({
		system,
		seed: 1,
		nodes: 4,
		concurrency: 200,
		rate: 200,
		nemesis: [],
		time: '12s',
		recovery: '0s',
	});
	expect(verdict.operations.info).toBeGreaterThan(20);
	expect(verdict.checkers[system]?.anomalies).toEqual([]);
});
