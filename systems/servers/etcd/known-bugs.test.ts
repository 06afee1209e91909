import { expect, it } from 'vitest';
import { History } from '../../../harness/model/index.ts';
import { etcdBugs } from './known-bugs.ts';

const panic = 'panic: runtime error: invalid memory address or nil pointer dereference';
const lines: Readonly<Record<string, string>> = {
	start: 'etcdmain: etcd Version: 3.4.23',
	failed: 'failed to defragment the storage backend (input/output error)',
	succeeded: 'finished defragmenting the storage backend',
	panic,
};

it.each([
	['start failed panic start', 'mvcc/backend', true],
	['start failed panic', 'raft', false],
	['start failed start panic', 'mvcc/backend', false],
	['start succeeded panic', 'mvcc/backend', false],
	['start failed panic start panic', 'mvcc/backend', false],
])('tells whether "%s" in %s is the known bug of a defragmentation: %s', (sequence, module, isKnown) => {
	const log = [panic, `go.etcd.io/etcd/${module}.f()`];
	const anomaly = { type: 'node-crashed', message: '', operations: [], at: { timeNanos: 10, node: 'n1' }, log };
	const logs = () => new Map([['n1', sequence.split(' ').map((step) => lines[step]!)]]);
	expect(
		etcdBugs.some((bug) => bug.explains(anomaly, { workload: 'store', history: History.of([]), faults: [], logs })),
	).toBe(isKnown);
});
