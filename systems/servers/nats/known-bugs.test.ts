import { expect, it } from 'vitest';
import { type FaultEvent, History } from '../../../harness/model/index.ts';
import { natsBugs } from './known-bugs.ts';

it.each([
	['delete compact crash get', true],
	['delete crash compact get', false],
	['compact delete crash get', false],
	['delete compact get crash', false],
	['put compact crash get', false],
])('tells whether a stale value after "%s" is the known bug of a purge: %s', (sequence, isKnown) => {
	const steps = sequence.split(' ');
	const operations = steps.filter((step) => step !== 'crash');
	const history = History.of(
		operations.flatMap((f) =>
			(['invoke', 'ok'] as const).map((type) => ({ time: steps.indexOf(f), process: 0, type, f, value: null })),
		),
	);
	const fault = { kind: 'crash', nodes: ['n1'] } as const;
	const faults: FaultEvent[] = [{ time: steps.indexOf('crash'), type: 'inject', id: 1, nemesis: 'crash', fault }];
	const change = 2 * operations.findIndex((f) => f === 'delete' || f === 'put');
	const missed = { change, by: 2 * operations.indexOf('get') };
	const anomaly = { type: 'stale-value', message: '', operations: [], missed };
	expect(
		natsBugs.some((bug) => bug.explains(anomaly, { workload: 'store', history, faults, logs: () => new Map() })),
	).toBe(isKnown);
});

it.each([
	['edit-stream crash', "Detected orphaned stream '$G > store'", true],
	['crash edit-stream', "Detected orphaned stream '$G > store'", false],
	['edit-stream crash', "Snapshot corrupt; Detected orphaned stream '$G > store'", false],
	['edit-stream crash', 'Server is ready', false],
])(
	'tells whether replicas that diverge after "%s" and log "%s" are the known bug of an orphan: %s',
	(sequence, line, isKnown) => {
		const faults = sequence.split(' ').map((name, id): FaultEvent => {
			const fault = name === 'crash' ? ({ kind: 'crash' } as const) : ({ kind: 'action', name } as const);
			return { time: id, type: 'inject', id, nemesis: name, fault: { ...fault, nodes: ['n1'] } };
		});
		const anomaly = { type: 'diverged-replicas', message: '', operations: [] };
		const run = { workload: 'store', history: History.of([]), faults, logs: () => new Map([['n1', [line]]]) };
		expect(natsBugs.some((bug) => bug.explains(anomaly, run))).toBe(isKnown);
	},
);

it.each([
	['queue', ['0 messages up to 33', '7 messages up to 33'], 7, true],
	['queue', ['7 messages up to 33', '0 messages up to 33'], 7, true],
	['queue', ['0 messages up to 33', '7 messages up to 33'], 0, false],
	['queue', ['0 messages up to 33', '7 messages up to 12'], 7, false],
	['queue', ['3 messages up to 33', '7 messages up to 33'], 7, false],
	['queue', ['0 messages up to 33', null], 7, false],
	['set', ['0 messages up to 33', '7 messages up to 33'], 7, false],
])('knows replicas of `%s` with %j after a start with %i messages: %s', (workload, values, restored, isKnown) => {
	const details = { nodes: ['n1', 'n2'], key: 'jobs-explicit', values };
	const anomaly = { type: 'diverged-replicas', message: '', operations: [], details };
	const log = [`[INF]   Restored ${restored} messages for stream '$G > jobs-explicit' in 0s`];
	const logs = () => new Map(details.nodes.map((node) => [node, log]));
	const run = { workload, history: History.of([]), faults: [], logs };
	expect(natsBugs.some(({ explains }) => explains(anomaly, run))).toBe(isKnown);
});

it.each([
	['write', 'k1', 15, false, true],
	['write', 'k1', 15, true, false],
	['write', 'k1', 25, false, false],
	['write', 'k2', 15, false, false],
	['read', 'k1', 15, false, false],
])('knows a backup from 10 to 20 with a %s of %s at %i, if it has k1 (%s): %s', (f, key, time, hasKey, isKnown) => {
	const operations = [
		{ f: 'write', key: 'k1', time: 0 },
		{ f, key, time },
	];
	const history = History.of(
		operations.flatMap((one) => (['invoke', 'ok'] as const).map((type) => ({ ...one, process: 0, type, value: 1 }))),
	);
	const event = { id: 0, nemesis: 'backup', fault: { kind: 'action', name: 'backup', nodes: ['n1'] } } as const;
	const faults: FaultEvent[] = [
		{ ...event, type: 'inject', time: 10 },
		{ ...event, type: 'heal', time: 20 },
	];
	const anomaly = {
		type: 'incomplete-backup',
		message: '',
		operations: [0],
		at: { timeNanos: 10 },
		details: { hasKey },
	};
	const run = { workload: 'register', history, faults, logs: () => new Map() };
	expect(natsBugs.some(({ explains }) => explains(anomaly, run))).toBe(isKnown);
});
