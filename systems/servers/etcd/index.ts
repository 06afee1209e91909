import type { System } from '../../../harness/model/index.ts';
import { storeWorkload } from '../../workloads/store/index.ts';
import { faultsOfCluster } from '../shared/tolerated.ts';
import { lock, register, withVersions } from '../shared/workloads.ts';
import { etcdActions } from './actions.ts';
import { etcdReplicas, findAlarms } from './checks.ts';
import { etcdClient } from './client.ts';
import { etcdBugs } from './known-bugs.ts';
import { etcdLockClient } from './lock.ts';
import { members } from './members.ts';
import { etcdServer, etcdWith } from './program.ts';
import { etcdStoreClient } from './store.ts';
import { watch } from './watch.ts';

/** etcd 3: a register on each key, with linearizable or serializable reads. */
export const etcd: System = {
	name: 'etcd',
	description: 'etcd 3: a replicated key-value store',
	program: { ...etcdServer, knownBugs: etcdBugs },
	nodeCount: 3,
	createClient: etcdClient('linearizable'),
	workloads: [
		// https://etcd.io/docs/v3.5/learning/api_guarantees/#revision
		withVersions(register, 'system'),
		{
			...register,
			name: 'register-serializable',
			expectsAnomalies: true,
			description: 'The same with serializable reads, which a node serves from its local state: they may be stale',
			createClient: etcdClient('serializable'),
		},
		members,
		{ ...lock, expectsAnomalies: true, createClient: etcdLockClient('trusting') },
		{
			...lock,
			name: 'lock-fenced',
			description: `${lock.description}. A write requires that the lock still belongs to the writer`,
			createClient: etcdLockClient('fenced'),
		},
		{ ...storeWorkload, createClient: etcdStoreClient },
		watch,
	],
	defaultWorkload: 'register',
	nemeses: ['partition', 'crash', 'pause'],
	forbid: ['exit'],
	mutants: [
		{
			name: 'unsafe-no-fsync',
			description: 'Acknowledges writes before they are synced: a power failure of all nodes loses them',
			seenIn: "etcd's option `--unsafe-no-fsync`, for tests",
			program: etcdWith('--unsafe-no-fsync'),
		},
	],
	defaults: { timeMs: 30_000, recoveryMs: 10_000, operationTimeoutMs: 2_000 },
	// Its timeouts use the monotonic clock.
	tolerates: [...faultsOfCluster, 'clock-step'],
	actions: etcdActions,
	checkIntegrity: findAlarms,
	replicaData: etcdReplicas,
	servesWithMajority: true,
	swarmNodeCounts: [1, 3, 3, 5],
};
