import type { System, Workload } from '../../../harness/model/index.ts';
import { isolationWorkloads } from '../../workloads/isolation/index.ts';
import { faultsOfServer } from '../shared/tolerated.ts';
import { register, set } from '../shared/workloads.ts';
import { galeraActions, mariadbActions } from './actions.ts';
import { bankClient, mariadbClient, mixingClient } from './client.ts';
import { loadClient } from './connection.ts';
import { ids } from './ids.ts';
import { mariadbBugs } from './known-bugs.ts';
import { changeOfMembership, galeraServer, type MariadbSettings, mariadbServer } from './program.ts';
import { storeRows } from './store-rows.ts';
import { checkTables } from './tables.ts';

const safe: MariadbSettings = { isolation: 'SERIALIZABLE', flushLog: 'at-commit', syncWait: true };
/** Applications are written for the default isolation level and lock timeout. */
const usual: MariadbSettings = { ...safe, isolation: 'REPEATABLE-READ', lockTimeoutSeconds: 50, isEmpty: true };
const defaults = { timeMs: 30_000, recoveryMs: 15_000, operationTimeoutMs: 2_000 } as const;

/** `level` is the isolation level that the transactions guarantee, by its name in the checker `transactions`. */
function workloadsAt(level: string): readonly Workload[] {
	const transactional = isolationWorkloads(level).map((workload) => {
		return workload.name === 'bank' ? { ...workload, createClient: bankClient } : workload;
	});
	return [...transactional, register, set];
}

/** MariaDB, one server. */
export const mariadb: System = {
	name: 'mariadb',
	description: 'MariaDB 10.11, one server: transactions under serializable',
	program: { ...mariadbServer(safe), knownBugs: mariadbBugs },
	dependencyProgram: mariadbServer(usual),
	nodeCount: 1,
	loadClient,
	createClient: mixingClient,
	workloads: [...workloadsAt('strict-serializable'), ids, storeRows],
	defaultWorkload: 'list-append',
	nemeses: ['crash', 'pause'],
	forbid: ['exit'],
	mutants: [
		{
			name: 'repeatable-read',
			description: 'Transactions run under repeatable read, which loses updates',
			seenIn: "MariaDB's default settings",
			program: mariadbServer({ ...safe, isolation: 'REPEATABLE-READ' }),
		},
		{
			name: 'flush-log-each-second',
			description: 'Acknowledges a commit before it is synced: a power failure loses the last second',
			seenIn: 'Servers that are tuned for speed',
			program: mariadbServer({ ...safe, flushLog: 'each-second' }),
		},
	],
	defaults,
	hasLeader: false,
	tolerates: faultsOfServer,
	actions: mariadbActions,
	checkIntegrity: checkTables,
	swarmNodeCounts: [1],
};

/**
 * MariaDB with Galera: each server accepts writes. Read locks are local to one server, so serializable transactions on different
 * servers get only snapshot isolation.
 */
export const galera: System = {
	name: 'galera',
	description: 'MariaDB 10.11 with Galera: a cluster in which each server accepts writes',
	program: { ...galeraServer(safe), documentedDelays: [changeOfMembership] },
	dependencyProgram: galeraServer(usual),
	nodeCount: 3,
	loadClient,
	createClient: mariadbClient,
	workloads: workloadsAt('strong-snapshot-isolation'),
	defaultWorkload: 'register',
	nemeses: ['partition', 'pause'],
	forbid: ['exit'],
	mutants: [
		{
			name: 'repeatable-read',
			description: 'Transactions run under repeatable read, which loses updates, on one server and between two',
			seenIn: "MariaDB's default settings",
			program: galeraServer({ ...safe, isolation: 'REPEATABLE-READ' }),
		},
		{
			name: 'no-sync-wait',
			description: 'A server answers before it has applied what others have committed: reads are stale',
			seenIn: "Galera's default settings",
			program: galeraServer({ ...safe, syncWait: false }),
		},
		{
			name: 'flush-log-each-second',
			description:
				'Acknowledges a commit before any server has synced it: a power failure of all servers loses the last second',
			seenIn: 'Galera clusters that are tuned for speed',
			program: galeraServer({ ...safe, flushLog: 'each-second' }),
		},
	],
	defaults,
	hasLeader: false,
	// A server that is killed or disconnected during a state transfer needs manual repair.
	tolerates: ['cut', 'loss', 'pause', 'burst', 'client-slow', 'client-crash', 'connection-split'],
	actions: galeraActions,
	checkIntegrity: checkTables,
	swarmNodeCounts: [3],
};
