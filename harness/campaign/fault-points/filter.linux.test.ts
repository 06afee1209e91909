import { describe, expect, it } from 'vitest';
import { registry } from '../../../registry.ts';
import { RunCache } from '../../controller/execute/run-cache.ts';
import { lacksLogStore, useLogStore } from '../../controller/plan/steps/fixtures/log-store.ts';
import { resolveOptions } from '../../controller/prepare/resolve-options.ts';
import { runTest } from '../../controller/run-test.ts';
import { versions } from '../../controller/store/versions.ts';
import { describeTriggeredFault, type FaultPointReport, statementOf } from '../../model/index.ts';
import { createSimulation } from '../../runtimes/index.ts';
import { recover, statesOf } from './filter.ts';
import { patienceFor, record } from './recording.ts';
import { runAllBatches } from './testing/all-batches.ts';
import { resultOfRun } from './trial-result.ts';
import { faultOf, opportunitiesOf } from './trials.ts';

describe.skipIf(lacksLogStore())('the shortcuts of the search at fault points', () => {
	const stores = {
		log: useLogStore(),
		file: useLogStore(new URL('../../../tools/pinned-runs/fixtures/file-store.c', import.meta.url)),
		locked: useLogStore(new URL('../../controller/plan/steps/fixtures/locked-store.c', import.meta.url)),
	};
	const environment = { registry, runtime: createSimulation({ keepTrace: false }), versions, cache: new RunCache() };
	const optionsOf = (system: string, steps: number) =>
		resolveOptions({ system, workload: 'store', steps, concurrency: 1, recoveryLimitMs: 5_000 }, registry, () => '1');

	it.each([
		['log', 'compacts-in-place', 6, ['kill', 'power-failure']],
		['log', 'exits', 6, ['kill']],
		['file', 'assertion', 30, ['kill']],
	] as const)('agree with the whole run on each trial: %s store, %s', async (store, bug, steps, kinds) => {
		const options = optionsOf(stores[store](bug), steps);
		const recording = await record(options, environment);
		const trials = opportunitiesOf(recording.calls, kinds).map(({ calls, effect }) => ({
			call: calls.at(-1)!,
			effect,
		}));
		const verdicts = new Set<string>();
		for (const state of await statesOf(recording, trials, environment)) {
			const { result } = await recover(recording, state, environment);
			for (const trial of state.trials) {
				const fault = faultOf(trial);
				const injected = { ...options, schedule: statementOf(fault) };
				const whole = resultOfRun(await runTest(injected, environment)).kind;
				const impatient = { ...environment, patience: patienceFor(recording) };
				// Until a run gives up, it is the whole run.
				const quick = whole === 'valid' ? whole : resultOfRun(await runTest(injected, impatient)).kind;
				// A state is judged for its last trial. An earlier one has promised less, and may pass although that one fails.
				const filter = result.kind === 'valid' || trial === state.trials.at(-1) ? result.kind : whole;
				expect({ filter, quick }, describeTriggeredFault(fault)).toEqual({ filter: whole, quick: whole });
				verdicts.add(whole);
			}
		}
		expect(verdicts).toEqual(new Set(['valid', 'invalid']));
	});

	it('repeat a recording that has given up, and do not count the calls of its probes', async () => {
		const { recoveryLimitMs: _, ...options } = optionsOf(stores.locked('get'), 6);
		const recording = await record({ ...options, rate: 5 }, environment);
		const { calls, effect } = opportunitiesOf(recording.calls, ['kill'])[0]!;
		expect(await statesOf(recording, [{ call: calls[0]!, effect }], environment)).toHaveLength(1);
	});

	it('find an assertion that fails in a recovery', async () => {
		const test = { options: optionsOf(stores.file('assertion'), 30), kinds: ['kill'], mode: 'all' } as const;
		const { failures, states } = (await runAllBatches(test, environment, (one) => one.failures.length > 0)).at(-1)!;
		expect(states).toHaveLength(1);
		expect(failures).toMatchObject([
			{ type: 'compaction-is-atomic', fault: { at: { call: 'create', target: 'busy' } } },
		]);
	});

	it('count a kill as tried only after a whole run, which sees what it leaves outside the disk', async () => {
		const test = { options: optionsOf(stores.file('tmp-file'), 30), kinds: ['kill'], mode: 'all' } as const;
		const isTried = ({ faultPoints }: FaultPointReport): boolean =>
			faultPoints.some(({ call, target, tried }) => call === 'create' && target === 'busy' && tried.length > 0);
		const { failures } = (await runAllBatches(test, environment, isTried)).at(-1)!;
		expect(failures).toMatchObject([{ type: 'failed-start', fault: { at: { call: 'create', target: 'busy' } } }]);
	});
});
