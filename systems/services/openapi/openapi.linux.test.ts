import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { optionsOf } from '../../../harness/campaign/shrink/repro/repro.ts';
import { runTest } from '../../../harness/controller/run-test.ts';
import { versions } from '../../../harness/controller/store/versions.ts';
import type { System } from '../../../harness/model/index.ts';
import { createSimulation } from '../../../harness/runtimes/index.ts';
import { whyNoLinuxSimulation } from '../../../harness/runtimes/simulation/linux/index.ts';
import { registryWith } from '../../../library/own-parts.ts';
import { run } from '../../../library/run.ts';
import { shrink } from '../../../library/shrink.ts';
import type { TestRun } from '../../../library/test-run.ts';
import { describedService } from './index.ts';

const file = fileURLToPath(new URL('fixtures/library.py', import.meta.url));
const isMissing = whyNoLinuxSimulation() !== undefined || spawnSync('python3', ['--version']).status !== 0;

function serviceWith(bug: string): System {
	const program = { command: () => ['python3', file], port: 8080, env: { BUG: bug } };
	return describedService({ name: 'library', program, description: 'served' });
}

function test(bug: string): Promise<TestRun> {
	return run({ system: serviceWith(bug), runtime: 'sim', time: '5s', recovery: '100ms', nemesis: 'none', seed: 1 });
}

describe.skipIf(isMissing)('a service that describes itself (needs Python and the simulation)', () => {
	it('is understood, and not accused for the stock that a cancelled order returns', async () => {
		const result = (await test('')).verdict.checkers['api-objects'];
		expect(result).toMatchObject({ valid: true, statistics: { resources: 3 } });
		for (const tested of ['POST /books/ (unique:title stock)', 'PUT /shelves/{id} (room)', 'takes from stock, until 0'])
			expect(result?.remark).toContain(tested);
	});

	it('gives one title to two books, and the two requests remain after shrinking', async () => {
		const failed = await test('unique');
		expect(failed.verdict.checkers['api-objects']?.anomalies[0]).toMatchObject({ type: 'duplicated-value' });
		const { repro, after, ended } = await shrink(failed);
		expect([after.operations, ended, repro.options.scenario.preparation?.length]).toEqual([2, 'smallest', 2]);
		const environment = {
			registry: registryWith({ systems: [serviceWith('')] }),
			versions,
			runtime: createSimulation(),
		};
		const { verdict } = await runTest(optionsOf(repro), environment);
		expect(verdict.checkers['api-objects']?.anomalies).toEqual([]);
	});
});
