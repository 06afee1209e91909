import type { System } from '../../../harness/model/index.ts';
import type { KnownServerSystem } from '../../../harness/model/system/role-definition.ts';
import { isolationWorkloads, newListsWorkload } from '../../workloads/isolation/index.ts';
import { faultsOfServer } from '../shared/tolerated.ts';
import { register } from '../shared/workloads.ts';
import { postgresqlActions } from './actions.ts';
import { amcheck } from './amcheck.ts';
import { mixingClient, postgresqlClient, replicaReadingClient } from './client.ts';
import { loadClient } from './connection.ts';
import { ids } from './ids.ts';
import { emptyServer, type Isolation, postgresqlServer, usualSettings } from './program.ts';
import { postgresqlReplicas } from './replicas.ts';
import { postgresqlStandby } from './standby.ts';
import { storeWorkloads } from './store.ts';
import { storeRows } from './store-rows.ts';

export type { Isolation };

/** PostgreSQL for a service that creates its own tables. */
export const emptyPostgresql: KnownServerSystem = { name: 'postgresql', program: emptyServer(), loadClient };

/**
 * What each level guarantees, by its name in the checker `transactions`. On a single server, every committed
 * transaction is visible.
 */
const promises: { readonly [isolation in Isolation]: string } = {
	'read committed': 'read-committed',
	'repeatable read': 'strong-snapshot-isolation',
	serializable: 'strict-serializable',
};

/** PostgreSQL with this isolation level. `checkedAt` checks against a different level than the promised one. */
export function postgresqlWith(isolation: Isolation, checkedAt: string = promises[isolation]): System {
	return {
		name: isolation === 'serializable' ? 'postgresql' : `postgresql-${isolation.replace(' ', '-')}`,
		description: `PostgreSQL 15, one server or a primary with replicas: transactions under ${isolation}`,
		program: postgresqlServer({ isolation, synchronousCommit: 'on' }),
		...(isolation === 'serializable' && {
			dependencyProgram: postgresqlServer(usualSettings),
			standbySupport: postgresqlStandby,
		}),
		nodeCount: 1,
		loadClient,
		createClient: mixingClient,
		// The bank has its own operations.
		workloads: [
			...isolationWorkloads(checkedAt).filter(({ name }) => name !== 'bank'),
			// Its races need many transactions with the same statements.
			{ ...newListsWorkload(checkedAt), createClient: postgresqlClient },
			register,
			{
				...register,
				name: 'register-replica',
				expectsAnomalies: true,
				description: 'The same with `--nodes 2` or more, and reads from replicas, which may be stale',
				createClient: replicaReadingClient,
			},
			...storeWorkloads,
			storeRows,
			ids,
		],
		defaultWorkload: 'list-append',
		nemeses: ['crash', 'pause'],
		forbid: ['exit'],
		mutants: isolation === 'serializable' ? mutants : [],
		defaults: { timeMs: 30_000, recoveryMs: 15_000, operationTimeoutMs: 2_000 },
		hasLeader: false,
		tolerates: faultsOfServer,
		actions: postgresqlActions,
		replicaData: postgresqlReplicas,
		checkIntegrity: amcheck,
		swarmNodeCounts: [1],
	};
}

const mutants: System['mutants'] = [
	{
		name: 'repeatable-read',
		description: 'Transactions run under repeatable read, which allows write skew',
		seenIn: 'Applications that expect serializable transactions from this level',
		program: postgresqlServer({ isolation: 'repeatable read', synchronousCommit: 'on' }),
	},
	{
		name: 'read-committed',
		description: 'Transactions run under read committed, which allows non-repeatable reads',
		seenIn: "PostgreSQL's default settings",
		program: postgresqlServer({ isolation: 'read committed', synchronousCommit: 'on' }),
	},
	{
		name: 'synchronous-commit-off',
		description: 'Acknowledges a commit before it is synced: a power failure loses the last ones',
		seenIn: 'Servers that are tuned for speed',
		program: postgresqlServer({ isolation: 'serializable', synchronousCommit: 'off' }),
	},
];

/** PostgreSQL: transactions over lists at the level serializable. `postgresqlWith` has the others. */
export const postgresql: System = postgresqlWith('serializable');
