import { describe, expect, it } from 'vitest';
import { registry } from '../../registry.ts';
import { lacksLogStore, useLogStore } from '../controller/plan/steps/fixtures/log-store.ts';
import { resolveOptions } from '../controller/prepare/resolve-options.ts';
import { repetitionsOf } from '../controller/replay/repetitions.ts';
import { runTest } from '../controller/run-test.ts';
import { versions } from '../controller/store/versions.ts';
import { createRuntime } from '../runtimes/index.ts';
import { traceCalls } from './trace-calls.ts';

describe.skipIf(lacksLogStore())('traceCalls', () => {
	const commandOf = useLogStore();
	const environment = { registry, runtime: createRuntime({ runtime: 'sim' }), versions };

	it('repeats a run with the same hash, and has its calls with their results', async () => {
		const schedule = 'when n1 reaches "serving sync log-store/log" 2 times: fail EIO';
		const given = { system: commandOf('correct'), workload: 'store', steps: 12, schedule };
		const options = resolveOptions(given, registry, () => '1');
		const { record, calls } = await traceCalls({
			repeat: repetitionsOf(options, { checker: 'store' }, environment),
			signal: new AbortController().signal,
		});
		expect(record.verdict.traceHash).toBe((await runTest(options, environment)).verdict.traceHash);
		const failed = calls.filter(({ error }) => error !== undefined);
		expect(failed).toMatchObject([{ call: 'sync', path: 'log-store/log', error: 'EIO', syncs: true }]);
		expect(failed[0]!.endTime).toBeGreaterThan(failed[0]!.time);
		expect(calls.find(({ call }) => call === 'rename')).toMatchObject({ from: 'log-store/new', path: 'log-store/log' });
		const [first, second] = calls.filter(({ call, path }) => call === 'write' && path === 'log-store/log');
		expect(second).toMatchObject({ offset: first!.offset! + first!.bytes!, bytes: second!.length });
	});
});
