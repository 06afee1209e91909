import { describe, expect, it } from 'vitest';
import { registry } from '../../../registry.ts';
import { type Anomaly, type Fault, type FaultEvent, History, type TestOptions } from '../../model/index.ts';
import { simulation } from '../../runtimes/index.ts';
import type { RecordedRun } from '../execute/execute.ts';
import type { RunSpec } from '../plan/run-spec.ts';
import { prepareTest } from '../prepare/prepare-test.ts';
import { resolveOptions } from '../prepare/resolve-options.ts';
import type { Results } from './check.ts';
import { decide } from './decide.ts';
import { invalid, resultsOf } from './finding.ts';

const nodes = ['n1'];
const wipe: Fault = { kind: 'disk-wipe', nodes };

/** A write ends at 1 s, and the read that misses it at 2 s. */
const history = History.of([
	{ time: 0, process: 0, type: 'invoke', f: 'write', value: 1 },
	{ time: 1e9, process: 0, type: 'ok', f: 'write', value: 1 },
	{ time: 1.5e9, process: 0, type: 'invoke', f: 'read', value: null },
	{ time: 2e9, process: 0, type: 'ok', f: 'read', value: null },
]);
const lost: Anomaly = { type: 'lost-write', message: 'Lost.', operations: [0, 2], missed: { change: 0, by: 2 } };
const resultsWith = (...anomalies: Anomaly[]): Results => ({
	kv: { valid: anomalies.length === 0, anomalies, millis: 0 },
});

function during(from: number, to: number, fault: Fault, id = 0): FaultEvent[] {
	const event = { id, nemesis: fault.kind, fault };
	return [
		{ ...event, type: 'inject', time: from * 1e9 },
		{ ...event, type: 'heal', time: to * 1e9 },
	];
}

/** Judges with a fake executor, whose every run has the results `other`. */
async function judge(
	faults: FaultEvent[],
	given: Partial<TestOptions>,
	anomaly: Anomaly | Anomaly[] = lost,
	other = resultsWith(),
) {
	const resolved = resolveOptions({ system: 'raft', nemeses: [] }, registry, () => '1');
	const options = { ...resolved, ...given };
	const test = { ...prepareTest({ ...options, runtime: 'sim' }, registry, simulation), options };
	const recorded: Partial<RecordedRun> = { spec: { options }, test, history, faults };
	const specs: RunSpec[] = [];
	const repeat = async (spec: RunSpec) => {
		specs.push(spec);
		return other;
	};
	const environment = { registry, repeat, observe: () => expect.unreachable(), writeFile() {} };
	const findings = [anomaly].flat().map((one) => invalid('kv', one));
	const { kv } = resultsOf(await decide(findings, recorded as RecordedRun, environment));
	return { ...kv, without: specs.map(({ without }) => without) };
}

describe('in the simulation', () => {
	it('promised faults need no further run', async () => {
		expect(await judge(during(1, 2, { kind: 'pause', nodes }), {})).toMatchObject({ valid: false, without: [] });
	});

	it('an anomaly is invalid if it stays without the other faults, and otherwise unknown', async () => {
		const faults = [...during(0.5, 0.6, { kind: 'pause', nodes }, 1), ...during(1, 2, wipe)];
		expect(await judge(faults, {}, lost, resultsWith(lost))).toMatchObject({
			valid: false,
			without: [['disk-wipe']],
			remark: 'The run also fails without `disk-wipe`: Lost.',
		});
		expect(await judge(faults, {})).toMatchObject({ valid: 'unknown', anomalies: [] });
		expect(await judge(faults, { excludeFaults: ['pause'] })).toMatchObject({ without: [['disk-wipe', 'pause']] });
	});

	it('says which anomalies it leaves out', async () => {
		const phantom: Anomaly = { type: 'phantom', message: 'Nobody wrote 7.', operations: [] };
		expect(await judge(during(1, 2, wipe), {}, [lost, phantom], resultsWith(lost))).toMatchObject({
			anomalies: [lost],
			remark: expect.stringMatching(/Not part of the verdict: .*`disk-wipe`.*Nobody wrote 7/),
		});
	});

	it('another failure of the repeated run is not hidden', async () => {
		const other = resultsWith({ type: 'phantom', message: 'Nobody wrote 7.', operations: [] });
		const { valid, reason } = await judge(during(1, 2, wipe), {}, lost, other);
		expect([valid, reason]).toEqual(['unknown', expect.stringContaining('fails in another way: Nobody wrote 7.')]);
	});
});

describe('in real time', () => {
	const real = { runtime: 'process' } as const;
	const lostSync: Fault = { kind: 'disk-lost-sync', nodes };

	it.each([
		['a wipe before the wrong answer', during(1.2, 1.3, wipe), 'unknown'],
		['a wipe after it', during(2.1, 3, wipe), false],
		['lost syncs that end before it', during(0, 1.2, lostSync), 'unknown'],
		['lost syncs that have had no effect yet', during(0, 3, lostSync), false],
		[
			'lost syncs with a crash',
			[...during(1.1, 1.2, { kind: 'crash', nodes }, 1), ...during(0, 3, lostSync)],
			'unknown',
		],
	])('%s', async (_, faults, valid) => {
		expect(await judge(faults, real)).toMatchObject({ valid, without: [] });
	});

	it('an anomaly that names no wrong answer may need any fault', async () => {
		const missing = { type: 'lost-message', message: 'Never delivered.', operations: [0] };
		expect(await judge(during(2.1, 3, wipe), real, missing)).toMatchObject({ valid: 'unknown' });
	});
});
