import { expect, it } from 'vitest';
import type { System } from '../../harness/model/index.ts';
import { expectSurvived } from '../../harness/runtimes/fixtures/expect-verdict.ts';
import { run } from '../../library/run.ts';
import { patientDataflow, patientThreePhaseCommit } from './fixtures/patient-systems.ts';

/** Runs each correct system on real nodes, under the faults that it tolerates. */
export function everySystemContract(systems: readonly System[], runtime: 'docker' | 'process', where: string): void {
	for (const system of systems) {
		it(`${system.name} is not accused in ${where} that are cut off, killed and paused`, async () => {
			const patient = [patientDataflow, patientThreePhaseCommit].find(({ name }) => name === system.name);
			const rate = Math.min(20, system.defaults?.rate ?? 20);
			const test = patient === undefined ? { system, recovery: '3s', rate } : { system: patient };
			// Creating containers costs more than the run, so they get the smallest real cluster.
			const sizes = runtime === 'docker' ? (system.swarmNodeCounts ?? []).filter((count) => count >= 3) : [];
			const nodes = Math.min(system.nodeCount, ...sizes);
			const record = await run({ ...test, nodes, runtime, time: '6s', seed: '1' });
			expectSurvived(record);
			expect(record.verdict.nemeses).toEqual(system.nemeses);
		});
	}
}
