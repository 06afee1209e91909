import { expect, it } from 'vitest';
import { type Anomaly, type FaultEvent, History } from '../../../harness/model/index.ts';
import { lostAfterFailedSync } from './failed-sync.ts';

const failing = (target: string) =>
	({
		kind: 'syscall-error',
		nodes: ['n1'],
		error: 'EIO',
		at: { phase: 'serving', call: 'sync', target, occurrence: 1 },
	}) as const;
const faultsByName: Readonly<Record<string, FaultEvent['fault']>> = {
	sync: failing('N.wal'),
	'other-sync': failing('snapshot'),
	power: { kind: 'crash', nodes: ['n1'], unsynced: 'lost' },
	kill: { kind: 'crash', nodes: ['n1'] },
};

it.each([
	['sync kill put power get', true],
	['put sync power get', false],
	['sync power put power get', false],
	['sync put kill get', false],
	['sync put get power', false],
	['other-sync put power get', false],
])('tells whether a write that is lost in "%s" is the known bug of a failed sync: %s', (sequence, isKnown) => {
	const steps = sequence.split(' ');
	const history = History.of(
		['put', 'get'].flatMap((f) =>
			(['invoke', 'ok'] as const).map((type) => ({ time: steps.indexOf(f), process: 0, type, f, value: null })),
		),
	);
	const faults = steps.flatMap((step, id): FaultEvent[] => {
		const fault = faultsByName[step];
		return fault === undefined ? [] : [{ time: id, type: 'inject', id, nemesis: step, fault }];
	});
	const run = { workload: 'store', history, faults, logs: () => new Map([['n1', []]]) };
	const explains = (anomaly: Pick<Anomaly, 'type' | 'cycle'>): boolean =>
		lostAfterFailedSync(/\.wal$/)({ ...anomaly, message: '', operations: [0, 2] }, run);
	expect(explains({ type: 'lost-write' })).toBe(isKnown);
	expect(explains({ type: 'G-single', cycle: [] })).toBe(isKnown);
	expect(explains({ type: 'incompatible-order' })).toBe(isKnown);
	expect(explains({ type: 'corrupt-value' })).toBe(false);
});
