import { expect, test } from 'vitest';
import { registry } from '../../../registry.ts';
import { fakeExecutor } from '../../controller/execute/fixtures/fake-executor.ts';
import { resolveOptions } from '../../controller/prepare/resolve-options.ts';
import { versions } from '../../controller/store/versions.ts';
import { faultPointCoverageOf, History, type Validity } from '../../model/index.ts';
import { simulation } from '../../runtimes/index.ts';
import type { Recording } from './recording.ts';
import { runAllBatches } from './testing/all-batches.ts';
import type { RecordedCall } from './trials.ts';

const options = resolveOptions({ system: 'redis', steps: 60, nodeCount: 3 }, registry, () => '1');
const calls = [...'abcd'].map(
	(target, index): RecordedCall => ({
		index,
		node: 'n1',
		at: { phase: 'serving', call: 'write', target, occurrence: 1 },
		details: { stack: [], outcomes: [], errors: [] },
	}),
);
const recording: Recording = {
	options,
	result: { kind: 'valid' },
	startNanos: 0,
	infrastructure: [],
	visits: calls.length,
	calls,
};

/** Tries a kill at the writes of four files. `verdictOf` stands for a run with that kill. */
async function search(verdictOf: (file: string, isQuick: boolean) => Validity) {
	const cache = fakeExecutor(({ options: { schedule } }, { patience }) => {
		if (schedule === undefined) return recording;
		const valid = verdictOf(/write (\w)/.exec(schedule)![1]!, patience !== undefined);
		const anomalies = valid === false ? [{ type: 'lost-write', message: '', operations: [] }] : [];
		return { history: new History(), verdict: { valid, traceHash: null, checkers: { kv: { valid, anomalies } } } };
	});
	const environment = { registry, runtime: simulation, versions, cache };
	const report = faultPointCoverageOf(await runAllBatches({ options, kinds: ['kill'], mode: 'all' }, environment))[0]!;
	return {
		tried: report.faultPoints.flatMap(({ target, tried }) => (tried.length > 0 ? target : [])).join(''),
		failures: report.failures.map(({ fault }) => fault?.at.target),
		undecided: report.undecided.length,
	};
}

test('the kills of one window are one failure, at the call that opens it', async () => {
	expect(await search((file) => !'bc'.includes(file))).toEqual({ tried: 'abcd', failures: ['b'], undecided: 0 });
});

test('a quick run accuses nobody', async () => {
	expect(await search((_, isQuick) => !isQuick)).toEqual({ tried: 'abcd', failures: [], undecided: 0 });
});

test('an ordinary run decides if the quick run cannot', async () => {
	const found = await search((file, isQuick) => (isQuick ? 'unknown' : file !== 'c'));
	expect(found).toEqual({ tried: 'abcd', failures: ['c'], undecided: 0 });
});

test('a trial without a verdict does not count as tried', async () => {
	expect(await search((file) => (file === 'b' ? 'unknown' : true))).toEqual({
		tried: 'acd',
		failures: [],
		undecided: 1,
	});
});

test('a bug that fails at hundreds of fault points is confirmed once, and costs one run for each fault point', async () => {
	const many = Array.from({ length: 300 }, (_, index) => ({
		...calls[0]!,
		index,
		at: { ...calls[0]!.at, target: `file${index}` },
	}));
	const runs = new Set<string>();
	const failed = { valid: false, anomalies: [{ type: 'lost-write', message: '', operations: [] }] };
	const recorded = { ...recording, calls: many };
	const cache = fakeExecutor(({ options: { schedule } }, { patience }) => {
		if (schedule === undefined) return recorded;
		runs.add(`${patience === undefined ? 'confirmation' : 'quick'} ${schedule}`);
		return { history: new History(), verdict: { valid: false, traceHash: null, checkers: { kv: failed } } };
	});
	const environment = { registry, runtime: simulation, versions, cache };
	const [coverage] = faultPointCoverageOf(await runAllBatches({ options, kinds: ['kill'], mode: 'all' }, environment));
	expect(coverage!.failures).toMatchObject([{ fault: { at: { target: 'file0' } }, others: { length: 299 } }]);
	expect([[...runs].filter((run) => run.startsWith('confirmation')).length, runs.size]).toEqual([1, 301]);
});

test('by default, a cluster gets no trials of kills, and its coverage is not complete', async () => {
	const environment = { registry, runtime: simulation, versions, cache: fakeExecutor(() => expect.unreachable()) };
	const reports = await runAllBatches({ options, kinds: ['kill'], mode: 'default' }, environment);
	expect(faultPointCoverageOf(reports)).toMatchObject([
		{ faultPoints: [], hasOnlyConnections: true, isComplete: false },
	]);
});
