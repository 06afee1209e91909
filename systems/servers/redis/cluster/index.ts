import type { System, Workload } from '../../../../harness/model/index.ts';
import { faultsOfCluster } from '../../shared/tolerated.ts';
import { register } from '../../shared/workloads.ts';
import { compareWithReload } from '../checks.ts';
import { loadClient } from '../connection.ts';
import { deadPrimary, rejoiningPrimary } from '../delays.ts';
import { deletedBaseFile } from '../known-bugs.ts';
import { clusterActions } from './actions.ts';
import { clusterServer, createCluster, primaryCount } from './program.ts';
import { clusterClient } from './router.ts';
import { clusterChecks } from './topology.ts';

/** A failure may lose acknowledged writes: https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/#write-safety. */
const bestEffortRegister: Workload = { ...register, checkers: register.checkers.with(0, { checker: 'best-effort' }) };

/** Redis Cluster: three primaries that share the slots, and their replicas. */
export const redisCluster: System = {
	name: 'redis-cluster',
	description: 'Redis 7 as a Cluster: three primaries, each with a replica',
	program: { ...clusterServer, knownBugs: [deletedBaseFile], documentedDelays: [deadPrimary, rejoiningPrimary] },
	bootstrap: createCluster,
	nodeCount: 2 * primaryCount,
	nodeCountMin: primaryCount,
	loadClient,
	createClient: clusterClient,
	workloads: [
		bestEffortRegister,
		{
			...bestEffortRegister,
			name: 'maintenance',
			description: 'The same while an operator changes the cluster and nothing fails, so no write may be lost',
			nemeses: ['action', 'migrate-slot'],
		},
	],
	defaultWorkload: 'register',
	nemeses: ['partition', 'crash', 'pause'],
	forbid: ['exit'],
	mutants: [],
	defaults: { timeMs: 30_000, recoveryMs: 10_000, operationTimeoutMs: 2_000 },
	tolerates: faultsOfCluster,
	actions: clusterActions,
	finalChecks: clusterChecks,
	checkIntegrity: compareWithReload,
	swarmNodeCounts: [2 * primaryCount],
};
