import { describe, expect, it } from 'vitest';
import type { System, Verdict } from '../../../harness/model/index.ts';
import { run } from '../../../library/run.ts';
import { type Isolation, multiVersionStore, multiVersionStoreWith } from './index.ts';

async function judge(system: System, seed: number): Promise<Verdict> {
	return (await run({ system, seed, time: '8s' })).verdict;
}

/** Many transactions overlap, and power failures hit some of them. */
const contended = {
	schedule: 'every 200ms crash-lost all for 10ms',
	operationTimeout: '100ms',
	time: '3s',
	recovery: '1s',
	rate: 300,
	seed: 1,
};

describe('isolation of the multi-version store', () => {
	it.each<[Isolation]>([['read-committed'], ['snapshot-isolation'], ['serializable']])(
		'%s is kept',
		async (isolation) => {
			for (const seed of [1, 2]) expect((await judge(multiVersionStoreWith(isolation), seed)).valid).toBe(true);
		},
	);

	it.each<[Isolation, string]>([
		['read-committed', 'read-atomic'],
		['snapshot-isolation', 'serializable'],
	])('%s is accused where %s is asked for', async (isolation, level) => {
		const { verdict } = await run({ system: multiVersionStoreWith(isolation, level), ...contended });
		expect(verdict.valid).toBe(false);
	});

	it.each(multiVersionStore.mutants.map(({ name }) => [name]))('the mutant %s is found', async (mutant) => {
		const { verdict } = await run({ system: multiVersionStore, mutant, ...contended });
		expect(verdict.valid).toBe(false);
	});
});
