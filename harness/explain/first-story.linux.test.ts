import { describe, expect, it } from 'vitest';
import { registry } from '../../registry.ts';
import { shrink } from '../campaign/shrink/shrink.ts';
import { runTraced } from '../campaign/shrink/trials/judges.ts';
import { lacksLogStore, useLogStore } from '../controller/plan/steps/fixtures/log-store.ts';
import { resolveOptions } from '../controller/prepare/resolve-options.ts';
import { runTest } from '../controller/run-test.ts';
import { versions } from '../controller/store/versions.ts';
import type { Fault, Scenario } from '../model/index.ts';
import { createRuntime } from '../runtimes/index.ts';

const nodes = ['n1'];
const during = (atMs: number, fault: Fault) => ({ atMs, untilMs: atMs + 40, fault });

describe.skipIf(lacksLogStore())('the story of a run that is not repeated', { timeout: 120_000 }, () => {
	const commandOf = useLogStore(new URL('./fixtures/forgetful-store.c', import.meta.url));
	const environment = { registry, runtime: createRuntime({ runtime: 'sim' }), versions };
	const runOf = (mode: string, f: string, faults: Scenario['faults']) => {
		const options = resolveOptions({ system: commandOf(mode), workload: 'store', nemeses: [] }, registry, () => '1');
		const operations = [100, 300, 500].map((atMs) => ({
			atMs,
			client: 0,
			f,
			key: 'a',
			value: f === 'put' ? `v${atMs}-20` : null,
		}));
		return { ...options, timeMs: 1000, scenario: { operations, finalOperations: [], faults, endMs: 1000 } };
	};
	const withPowerFailure = () =>
		runOf('identity', 'get', [
			during(200, { kind: 'pause', nodes }),
			during(400, { kind: 'clock-step', nodes, offsetMs: 50 }),
			during(700, { kind: 'crash', nodes, unsynced: 'lost' }),
		]);

	it('names the file that a power failure has emptied', async () => {
		const { story } = await runTraced(withPowerFailure(), environment);
		expect(story?.steps.map(({ text }) => text)).toContain(
			'n1 opens node-id, which the power failure has emptied. It had 8 bytes',
		);
	});

	it('is shrunk to that power failure by the first candidate', async () => {
		const sizes: object[] = [];
		const onProgress = ({ size, candidates }: { size: object; candidates: number }) =>
			sizes.push({ ...size, candidates });
		await shrink(await runTest(withPowerFailure(), environment), environment, { budgetMs: 60_000, onProgress });
		expect(sizes[0]).toMatchObject({ operations: 0, faults: 1, candidates: 1 });
	});

	it.each([
		['identity', { kind: 'crash', nodes, unsynced: 'lost' }],
		['lock', { kind: 'crash', nodes }],
	])('keeps a power failure only if a kill is not enough: %s', async (mode, fault) => {
		const run = await runTest(
			runOf(mode, 'get', [during(700, { kind: 'crash', nodes, unsynced: 'lost' })]),
			environment,
		);
		const shrunk = await shrink(run, environment, { budgetMs: 60_000 });
		expect(shrunk.run.options.scenario?.faults.map((one) => one.fault)).toEqual([fault]);
	});

	it('has the stack of a store that has crashed', async () => {
		const { story } = await runTest(runOf('segfault', 'put', [during(50, { kind: 'pause', nodes })]), environment);
		expect(story?.headline).toMatch(/^Its stack: look_up/m);
	});
});
