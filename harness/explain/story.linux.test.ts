import { describe, expect, it } from 'vitest';
import { registry } from '../../registry.ts';
import { explainRun, shrinkAndExplain } from '../campaign/explain-failure.ts';
import { lacksLogStore, useLogStore } from '../controller/plan/steps/fixtures/log-store.ts';
import { resolveOptions } from '../controller/prepare/resolve-options.ts';
import { runTest } from '../controller/run-test.ts';
import { versions } from '../controller/store/versions.ts';
import { describeStack, type Fault, type RunRecord, type Scenario } from '../model/index.ts';
import { createRuntime } from '../runtimes/index.ts';

const nodes = ['n1'];
const during = (atMs: number, fault: Fault) => ({ atMs, untilMs: atMs + 40, fault });
const put = (atMs: number, value: string) => ({ atMs, client: 0, f: 'put', key: 'a', value });
const get = (atMs: number) => ({ atMs, client: 0, f: 'get', key: 'a', value: null });

/** Only the failed sync and the power failure lose the second value. */
const scenario: Scenario = {
	operations: [put(100, 'v1-20'), put(520, 'v2-20'), get(1200), get(1600)],
	finalOperations: [],
	faults: [
		during(200, { kind: 'crash', nodes }),
		during(500, { kind: 'disk-write-error', nodes, probability: 1 }),
		during(600, { kind: 'pause', nodes }),
		during(700, { kind: 'crash', nodes, unsynced: 'lost' }),
		during(900, { kind: 'clock-step', nodes, offsetMs: 50 }),
		during(1300, { kind: 'crash', nodes }),
	],
	endMs: 1700,
};

describe.skipIf(lacksLogStore())('the story of a Linux program', { timeout: 120_000 }, () => {
	const commandOf = useLogStore(new URL('./causes/fixtures/snapshot-store.c', import.meta.url));
	const environment = { registry, runtime: createRuntime({ runtime: 'sim' }), versions };
	let failed: Promise<RunRecord> | undefined;
	const failedRun = (): Promise<RunRecord> => {
		const options = resolveOptions(
			{ system: commandOf('ignores-sync'), workload: 'store', nemeses: [] },
			registry,
			() => '1',
		);
		failed ??= runTest({ ...options, scenario, timeMs: scenario.endMs }, environment);
		return failed;
	};

	it('has the first wrong answer, the faults and the failed call that it needs, and no other fault', async () => {
		const { steps, gaps } = (await shrinkAndExplain(await failedRun(), environment, { budgetMs: 60_000 }, true)).run
			.story!;
		const textsOf = (wanted: string) => steps.filter(({ kind }) => kind === wanted).map(({ text }) => text);
		expect(textsOf('fault')).toEqual([
			'100% of the syncs of n1 fail',
			expect.stringMatching(/fdatasync of \S*journal fails with EIO/),
			expect.stringMatching(/^n1 crashes and loses its unsynced writes/),
			'n1 restarts',
		]);
		expect(steps.at(-1)).toMatchObject({ kind: 'anomaly', text: expect.stringMatching(/^client 0 gets a/) });
		expect(gaps.join()).not.toMatch(/faults/);
	});

	it('has the line that reads the wall clock after a jump', async () => {
		const given = { system: commandOf('expires'), workload: 'store', nemeses: [] };
		const options = resolveOptions(given, registry, () => '1');
		const faults = [during(500, { kind: 'clock-step', nodes, offsetMs: 100_000 })];
		const run = await runTest({ ...options, scenario: { ...scenario, faults }, timeMs: scenario.endMs }, environment);
		const { steps } = (await explainRun(run, environment, { needsAllFaults: true }, true))!;
		const reads = steps.filter(({ text }) => text === 'n1 reads the wall clock');
		expect(reads.map(({ frames }) => describeStack(frames))).toEqual([expect.stringMatching(/^change/)]);
	});

	it('says that its faults may not be needed, if the run is not shrunk', async () => {
		const { story } = await failedRun();
		expect(story?.steps.map(({ text }) => text)).toContain('n1 is paused');
		expect(story?.gaps).toContain('It is not known whether the failure needs each fault.');
	});
});
