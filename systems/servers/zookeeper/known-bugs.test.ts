import { expect, it } from 'vitest';
import { type FaultEvent, History } from '../../../harness/model/index.ts';
import { zookeeperBugs } from './known-bugs.ts';

const at = { phase: 'serving', call: 'sync', target: 'state/version-N/log.N', occurrence: 1 } as const;
const faultsByName: Readonly<Record<string, FaultEvent['fault']>> = {
	sync: { kind: 'syscall-error', nodes: ['n1'], error: 'EIO', at },
	write: { kind: 'syscall-error', nodes: ['n1'], error: 'ENOSPC', at: { ...at, call: 'write' } },
	'write-of-other': { kind: 'syscall-error', nodes: ['n2'], error: 'ENOSPC', at: { ...at, call: 'write' } },
	power: { kind: 'crash', nodes: ['n1'], unsynced: 'lost' },
	'power-of-other': { kind: 'crash', nodes: ['n2'], unsynced: 'lost' },
	kill: { kind: 'crash', nodes: ['n1'] },
};
const mismatch = '4601.873 ms , expected digest is 2,8191326538';
const died = 'Severe unrecoverable error, from thread : SyncThread:1';
const started = 'Reading configuration from: /data/conf/zoo.cfg';
const joined = 'Peer state changed: following - broadcast';

it.each([
	['sync kill power', [mismatch], true],
	['sync kill power', ['Snapshot loaded'], false],
	['power sync kill', [mismatch], false],
	['sync power-of-other', [mismatch], false],
	['power', [mismatch], false],
	['write kill', [died, joined, started, mismatch], true],
	['sync kill', [died, joined, started, mismatch], true],
	['write kill', [died, started, joined, mismatch], false],
	['write kill', [died, joined, started], false],
	['write-of-other kill', [died, joined, started, mismatch], false],
])('tells whether damage after "%s" with the log %j is the known gap: %s', (sequence, lines, isKnown) => {
	const faults = sequence
		.split(' ')
		.map((step, id): FaultEvent => ({ time: id, type: 'inject', id, nemesis: step, fault: faultsByName[step]! }));
	const anomaly = { type: 'corrupt-storage', message: '', operations: [], details: { node: 'n1' } };
	const run = { workload: 'register', history: History.of([]), faults, logs: () => new Map([['n1', lines]]) };
	expect(zookeeperBugs.some((bug) => bug.explains(anomaly, run))).toBe(isKnown);
});

const led = 'Peer state changed: leading - broadcast';

it.each([
	['corrupt-storage', [mismatch, led], true],
	['nonlinearizable', [mismatch, led], true],
	['corrupt-storage', [led, mismatch, joined], false],
	['failed-start', [mismatch, led], false],
])('tells whether %s at n2 is the known gap, if n1 logs %j: %s', (type, lines, isKnown) => {
	const faults = ['sync', 'power'].map(
		(step, id): FaultEvent => ({ time: id, type: 'inject', id, nemesis: step, fault: faultsByName[step]! }),
	);
	const anomaly = { type, message: '', operations: [], details: { node: 'n2' } };
	const run = { workload: 'register', history: History.of([]), faults, logs: () => new Map([['n1', lines]]) };
	expect(zookeeperBugs.some((bug) => bug.explains(anomaly, run))).toBe(isKnown);
});

const interrupted = 'java.lang.NullPointerException: Cannot read field "hdr" because "pif" is null';
const repeated = 'Current zxid 8589934597 is <= 8589934781 for setData';
const mismatchAt = (zxid: number): string =>
	`First digest mismatch on txn: 72057659617378306,5,${zxid},1767225601058,5`;

it.each([
	['n3', [interrupted, repeated], true],
	['n3', [interrupted], false],
	['n3', [repeated], false],
	['n3', [repeated, mismatchAt(8589934597)], true],
	['n3', [repeated, mismatchAt(8589934590)], false],
	['n1', [interrupted, repeated], false],
])('tells whether a stale read at %s is the known repetition, if n3 logs %j: %s', (node, lines, isKnown) => {
	const anomaly = { type: 'nonlinearizable', message: '', operations: [0], answeredBy: { 0: { node } } };
	const run = { workload: 'register', history: History.of([]), faults: [], logs: () => new Map([['n3', lines]]) };
	expect(zookeeperBugs.some((bug) => bug.explains(anomaly, run))).toBe(isKnown);
});

const loaded = 'FileTxnSnapLog - 12 txns loaded in 0 ms';
const exited = 'CommitProcessor - CommitProcessor exited loop!';
const began = 'CommitProcessor - Configuring CommitProcessor with 2 worker threads.';

it.each([
	[[loaded, mismatchAt(5), exited], true],
	[[loaded, exited, mismatchAt(5)], false],
	[[loaded, began, mismatchAt(5), exited], false],
	[[loaded, exited], false],
])('tells whether wrong digests are the known late commit, with the log %j: %s', (lines, isKnown) => {
	const anomaly = { type: 'corrupt-storage', message: '', operations: [], details: { node: 'n1' } };
	const run = { workload: 'register', history: History.of([]), faults: [], logs: () => new Map([['n1', lines]]) };
	expect(zookeeperBugs.some((bug) => bug.explains(anomaly, run))).toBe(isKnown);
});
