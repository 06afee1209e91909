import { describe, expect, it } from 'vitest';
import type { Verdict } from '../../../harness/model/index.ts';
import { run } from '../../../library/run.ts';

async function withNemesis(system: string, nemesis: string, seed: number): Promise<Verdict> {
	return (await run({ system, workload: 'votes', nemesis, seed, time: '20s' })).verdict;
}

const seeds = [1, 2, 3, 4, 5, 6, 7, 8];

/** What it is known for, both of it (Bernstein, Hadzilacos and Goodman, section 7.5). */
describe('three-phase commit', () => {
	it('breaks atomicity when the network is partitioned: the expected finding', async () => {
		const schedule = 'once when pre_commit is sent: cut n2 from others for 1s';
		const test = { workload: 'votes', schedule, time: '2s', recovery: '1s', seed: 1 };
		const { checkers } = (await run({ system: 'three-phase-commit', ...test })).verdict;
		const types = new Set(checkers['atomic-commitment']?.anomalies.map(({ type }) => type));
		expect([...types]).toEqual(['AC1-disagreement']);
	});

	it('keeps it under crashes', async () => {
		for (const seed of seeds) expect((await withNemesis('three-phase-commit', 'crash', seed)).valid).toBe(true);
	});

	it('is worse there than two-phase commit, which blocks instead', async () => {
		for (const seed of seeds) expect((await withNemesis('two-phase-commit', 'partition', seed)).valid).toBe(true);
	});
});
