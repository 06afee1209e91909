import type { System } from '../../../harness/model/index.ts';
import { faultsOfCluster } from '../shared/tolerated.ts';
import { lock, register, withVersions } from '../shared/workloads.ts';
import { zookeeperActions } from './actions.ts';
import { findDigestMismatches, zookeeperReplicas } from './checks.ts';
import { zookeeperClient } from './client.ts';
import { zookeeperLockClient } from './lock.ts';
import { zookeeperServer } from './program.ts';

/** ZooKeeper: one register per znode, written with version checks. */
export const zookeeper: System = {
	name: 'zookeeper',
	description: 'ZooKeeper 3: a replicated tree of small files for coordination',
	program: zookeeperServer,
	nodeCount: 3,
	createClient: zookeeperClient('after-write'),
	workloads: [
		// https://zookeeper.apache.org/doc/current/zookeeperProgrammers.html#sc_timeInZk
		withVersions(register, 'system'),
		{
			...register,
			name: 'register-sync',
			expectsAnomalies: true,
			description: 'The same with `sync` instead of a write before a read: the leader may answer with a stale value',
			createClient: zookeeperClient('after-sync'),
		},
		{
			...register,
			name: 'register-local',
			expectsAnomalies: true,
			description: 'The same with plain reads: a server answers from its local state, which may be stale',
			createClient: zookeeperClient('local'),
		},
		{ ...lock, createClient: zookeeperLockClient },
	],
	defaultWorkload: 'register',
	nemeses: ['partition', 'crash', 'pause'],
	forbid: ['exit'],
	mutants: [],
	defaults: { timeMs: 30_000, recoveryMs: 10_000, operationTimeoutMs: 2_000 },
	// Transaction logs and snapshots have checksums.
	hasChecksums: true,
	// Its timeouts use the monotonic clock.
	tolerates: [...faultsOfCluster, 'clock-step'],
	actions: zookeeperActions,
	checkIntegrity: findDigestMismatches,
	replicaData: zookeeperReplicas,
	servesWithMajority: true,
	swarmNodeCounts: [1, 3, 3, 5],
};
