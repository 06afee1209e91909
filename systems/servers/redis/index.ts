import { fromFunction } from '../../../harness/generator/index.ts';
import type { System } from '../../../harness/model/index.ts';
import { storeWorkload } from '../../workloads/store/index.ts';
import { faultsOfCluster } from '../shared/tolerated.ts';
import { register, set, withVersions } from '../shared/workloads.ts';
import { redisActions } from './actions.ts';
import { compareWithReload, redisReplicas } from './checks.ts';
import { redisClient } from './client.ts';
import { loadClient } from './connection.ts';
import { deadPrimary } from './delays.ts';
import { redisBugs } from './known-bugs.ts';
import { redisServer } from './program.ts';
import { redisStandby } from './standby.ts';
import { users } from './users.ts';

const trusting = redisClient({ replicas: 0 });
const waiting = redisClient({ replicas: 1 });

/** Redis: one primary, or a primary with replicas and Sentinels. */
export const redis: System = {
	name: 'redis',
	description: 'Redis 7: a primary with replicas and Sentinel, or one server (`--nodes 1`)',
	program: { ...redisServer('always'), knownBugs: redisBugs, documentedDelays: [deadPrimary] },
	standbySupport: redisStandby,
	nodeCount: 3,
	loadClient,
	createClient: trusting,
	workloads: [
		set,
		{
			...set,
			name: 'set-wait',
			description: 'Adds to a set, and waits until a replica has each element (`WAIT 1`)',
			createClient: waiting,
			// A primary that is cut off shows elements that no replica has: reads during the run would see them vanish.
			operations: () => fromFunction((_, index) => ({ f: 'add', value: index })),
		},
		// The ids of a stream: https://redis.io/docs/latest/commands/xadd/
		withVersions(register, 'key'),
		storeWorkload,
		users,
	],
	defaultWorkload: 'set',
	nemeses: ['partition', 'crash', 'pause'],
	forbid: ['exit'],
	// A primary that comes back as a replica counts as down only after two periods of `INFO` (`sentinelCheckSubjectivelyDown`), and a
	// Sentinel that was paused starts no failover for 30 s: https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/#tilt-mode
	allow: ['recovery within 50s'],
	mutants: [
		{
			name: 'appendfsync-everysec',
			description: 'Syncs its log once a second: a power failure loses what was acknowledged since',
			seenIn: "Redis' default settings",
			program: redisServer('everysec'),
		},
	],
	defaults: { timeMs: 30_000, recoveryMs: 10_000, operationTimeoutMs: 2_000 },
	tolerates: faultsOfCluster,
	actions: redisActions,
	checkIntegrity: compareWithReload,
	replicaData: redisReplicas,
	swarmNodeCounts: [1, 3, 3],
};
