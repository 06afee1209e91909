import { expect, it } from 'vitest';
import { type FaultEvent, History } from '../../../harness/model/index.ts';
import { etcdBugs } from './known-bugs.ts';

const defragment = (node: string) => ({ kind: 'action', name: 'defragment', nodes: [node] }) as const;
const events: Readonly<Record<string, Pick<FaultEvent, 'fault' | 'error'>>> = {
	failed: { fault: defragment('n1'), error: 'no space left on device' },
	'failed-on-n2': { fault: defragment('n2'), error: 'no space left on device' },
	succeeded: { fault: defragment('n1') },
	restart: { fault: { kind: 'crash', nodes: ['n1'] } },
};

it.each([
	['restart failed', 'mvcc/backend', true],
	['failed', 'raft', false],
	['failed restart', 'mvcc/backend', false],
	['failed-on-n2', 'mvcc/backend', false],
	['succeeded', 'mvcc/backend', false],
])('tells whether a panic after "%s" in %s is the known bug of a defragmentation: %s', (sequence, module, isKnown) => {
	const faults = sequence
		.split(' ')
		.map((step, id): FaultEvent => ({ time: id, type: 'heal', id, nemesis: step, ...events[step]! }));
	const log = [
		'panic: runtime error: invalid memory address or nil pointer dereference',
		`go.etcd.io/etcd/${module}.f()`,
	];
	const anomaly = { type: 'node-crashed', message: '', operations: [], at: { timeNanos: 10, node: 'n1' }, log };
	const run = { history: History.of([]), faults, logs: () => new Map() };
	expect(etcdBugs.some((bug) => bug.explains(anomaly, run))).toBe(isKnown);
});
