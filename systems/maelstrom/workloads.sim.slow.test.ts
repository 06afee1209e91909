import { describe, expect, it } from 'vitest';
import type { CreateNode, RunRecord, Workload } from '../../harness/model/index.ts';
import { run } from '../../library/run.ts';
import { maelstromWorkloads } from './index.ts';
import { maelstromSystem } from './testing/maelstrom-system.ts';
import { programs } from './testing/programs/index.ts';
import { isolatedNode } from './testing/schedules.ts';

/** `FAULTLINE_RUNS=200` looks longer. */
const runCount = Number(process.env['FAULTLINE_RUNS'] ?? 2);

function runOf(workload: Workload, createNode: CreateNode, seed: number): Promise<RunRecord> {
	return run({ system: maelstromSystem(workload, createNode), time: '6s', seed: String(seed) });
}

describe.each(maelstromWorkloads.map((workload) => [workload.name, workload] as const))('%s', (name, workload) => {
	const { correct, buggy } = programs[name]!;

	it('never accuses a correct program', async () => {
		for (let seed = 1; seed <= runCount; seed++) {
			const { verdict } = await runOf(workload, correct, seed);
			const complaints = Object.entries(verdict.checkers).filter(([, { valid }]) => valid !== true);
			expect(complaints, `seed ${seed}`).toEqual([]);
		}
	});

	it('finds a bug', async () => {
		const system = maelstromSystem(workload, buggy);
		const { verdict } = await run({ system, time: '3s', schedule: isolatedNode, seed: 1 });
		expect(verdict.valid).toBe(false);
	});
});
