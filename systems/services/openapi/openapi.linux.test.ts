import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, it, vi } from 'vitest';
import { optionsOf } from '../../../harness/campaign/shrink/repro/repro.ts';
import { RunCache } from '../../../harness/controller/execute/run-cache.ts';
import { resolveOptions } from '../../../harness/controller/prepare/resolve-options.ts';
import { runTest } from '../../../harness/controller/run-test.ts';
import { versions } from '../../../harness/controller/store/versions.ts';
import type { RunRecord, System } from '../../../harness/model/index.ts';
import { createSimulation } from '../../../harness/runtimes/index.ts';
import { whyNoLinuxSimulation } from '../../../harness/runtimes/simulation/linux/index.ts';
import { registryWith } from '../../../library/own-parts.ts';
import { run } from '../../../library/run.ts';
import { shrink } from '../../../library/shrink.ts';
import type { TestRun } from '../../../library/test-run.ts';
import { describedService } from './index.ts';
import { learnedRulesIn } from './read-lessons.ts';

const file = fileURLToPath(new URL('fixtures/library.py', import.meta.url));
const isMissing = whyNoLinuxSimulation() !== undefined || spawnSync('python3', ['--version']).status !== 0;

function serviceWith(bug: string): System {
	const program = { command: () => ['python3', file], port: 8080, env: { BUG: bug } };
	return describedService({ name: 'library', program, description: 'served' });
}

function test(bug: string, time = '5s'): Promise<TestRun> {
	return run({ system: serviceWith(bug), runtime: 'sim', time, recovery: '100ms', nemesis: 'none', seed: 1 });
}

describe.skipIf(isMissing)('a service that describes itself (needs Python and the simulation)', () => {
	it('is understood, and not accused for the stock that a cancelled order returns', async () => {
		const result = (await test('')).verdict.checkers['api-objects'];
		expect(result).toMatchObject({ valid: true, statistics: { resources: 3 } });
		for (const tested of ['POST /books/ (unique:title stock)', 'PUT /shelves/{id} (room)', 'takes from stock, until 0'])
			expect(result?.remark).toContain(tested);
	});

	it('gives one title to two books, and the two requests remain after shrinking', async () => {
		const failed = await test('unique', '2s');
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

describe.skipIf(isMissing)('a service that is learned in a separate run (needs Python and the simulation)', () => {
	const short = { runtime: 'sim', learning: 'separate', time: '1s', recovery: '100ms', rate: 200 } as const;

	it('is learned once, and each seed tests some resources as it does alone', async () => {
		const registry = registryWith({ systems: [serviceWith('')] });
		const simulation = createSimulation({ keepTrace: false });
		const deploy = vi.fn(simulation.deploy);
		const environment = { registry, versions, runtime: { ...simulation, deploy } };
		const optionsWith = (seed: string, nemeses: readonly string[]) =>
			resolveOptions(
				{ system: 'library', runtime: 'sim', learning: 'separate', timeMs: 600, recoveryMs: 100, rate: 100, nemeses },
				registry,
				() => seed,
			);
		const cache = new RunCache();
		const runs: RunRecord[] = [];
		for (const seed of ['1', '3', '6', '7'])
			runs.push(await runTest(optionsWith(seed, seed === '7' ? ['pause'] : []), { ...environment, cache }));
		// The last run ends with refused orders for a sold-out book. A replay shows that its pauses have not caused that.
		const controlRuns = 1;
		expect(deploy).toHaveBeenCalledTimes(runs.length + controlRuns + 1);
		expect(runs.map(({ verdict }) => verdict.valid)).toEqual([true, true, true, true]);
		const routes = runs.map(({ history }) => learnedRulesIn(history.events()).map(({ resource }) => resource.name));
		expect(routes.filter(({ length }) => length === 3)).toEqual([]);
		expect(new Set(routes.flat())).toEqual(new Set(['books', 'orders', 'shelves']));
		expect(runs[0]?.verdict.checkers['api-objects']?.remark).toMatch(/this seed tests \d of 3 resources/);
		const last = runs.at(-1)!;
		expect((await runTest(last.options, environment)).verdict.traceHash).toBe(last.verdict.traceHash);
	});

	it('is to review if the learning run has lost its data, and has no idle crashes of its own', async () => {
		const { verdict, faults } = await run({
			...short,
			system: serviceWith(''),
			schedule: 'at 300ms crash n1 for 50ms',
			seed: 1,
		});
		expect(faults.filter(({ type }) => type === 'inject')).toHaveLength(1);
		expect(verdict.checkers['api-objects']).toMatchObject({
			valid: 'unknown',
			toReview: [{ behavior: 'books lost in a kill' }, { behavior: 'shelves lost in a kill' }],
		});
	});

	it('gives one title to two books, and the two requests remain after shrinking', async () => {
		const test = { ...short, system: serviceWith('unique'), time: '2s', nemesis: 'none' };
		// Few seeds hit the race, and the host's Python decides which.
		let failed = await run({ ...test, seed: 1 });
		for (let seed = 2; seed <= 30 && failed.verdict.valid === true; seed++) failed = await run({ ...test, seed });
		expect(failed.verdict.checkers['api-objects']?.anomalies[0]).toMatchObject({ type: 'duplicated-value' });
		expect(await shrink(failed)).toMatchObject({ after: { operations: 2 }, ended: 'smallest' });
	});

	it('is learned completely by a run that is too short for that, on request', async () => {
		const { verdict } = await run({
			...short,
			system: serviceWith(''),
			learning: 'complete',
			time: '10ms',
			nemesis: 'none',
			seed: 1,
		});
		expect(verdict.checkers['api-objects']).toMatchObject({
			coverage: { hasLearnedAll: true },
			statistics: { resources: 3 },
		});
	});
});

describe.skipIf(whyNoLinuxSimulation() !== undefined)('an answer after the timeout (needs the simulation)', () => {
	it.each([
		['DELETE', '200', 5, false],
		['DELETE', '503', 5, true],
		['POST', '201', 30, false],
		['POST', '503', 30, true],
	])('is checked if a fault has delayed it: %s, status %s', async (method, status, write, isValid) => {
		const service = fileURLToPath(new URL('fixtures/slow-commit.mjs', import.meta.url));
		const program = { command: () => [process.execPath, service, method, status], port: 8080 };
		const { verdict, history } = await run({
			system: describedService({ name: 'things', program, description: 'served' }),
			runtime: 'sim',
			time: '16s',
			rate: 20,
			schedule: `when n1 reaches "serving write journal" ${write} times: slow for 9s`,
			seed: 1,
		});
		expect(verdict.checkers['api-objects']?.valid).toBe(isValid);
		expect([...history.events()].filter(({ error }) => error?.startsWith('no answer'))).toEqual([]);
	});
});
