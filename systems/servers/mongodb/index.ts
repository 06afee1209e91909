import { fromFunction } from '../../../harness/generator/index.ts';
import type { ServerContext, System, Workload } from '../../../harness/model/index.ts';
import { idsWorkload } from '../shared/ids.ts';
import { faultsOfServer } from '../shared/tolerated.ts';
import { register, set } from '../shared/workloads.ts';
import { mongodbActions } from './actions.ts';
import { mongodbClient } from './client.ts';
import { validate } from './collections.ts';
import { MongodbSession } from './session.ts';

/** A read shows a write before the journal has it, and a crash may then undo it. So the set is read only at the end. */
const adds: Workload = { ...set, operations: () => fromFunction((_, index) => ({ f: 'add', value: index })) };

/** MongoDB: one server without a replica set. */
export const mongodb: System = {
	name: 'mongodb',
	description: 'MongoDB 8.0, one server: writes with `j: true`',
	program: {
		kind: 'server',
		image: 'mongo:8.0',
		executables: { mongod: 'mongodb-org-server' },
		port: 27_017,
		dataFolder: '/data',
		command: () => ['mongod', '--dbpath=/data', '--bind_ip_all', '--nounixsocket', '--quiet'],
		isReady,
	},
	nodeCount: 1,
	nodeCountMax: 1,
	createClient: mongodbClient(true),
	workloads: [
		adds,
		{
			...adds,
			name: 'set-unjournaled',
			expectsAnomalies: true,
			description: 'The same with the default write concern of one server: a crash loses the last writes',
			createClient: mongodbClient(false),
		},
		{ ...register, nemeses: ['pause'] },
		// A server without a replica set has no cluster time, so applications count with `findAndModify`.
		idsWorkload(['counter'], mongodbClient(true)),
	],
	defaultWorkload: 'set',
	nemeses: ['crash', 'pause'],
	forbid: ['exit'],
	mutants: [],
	defaults: { timeMs: 10_000, recoveryMs: 10_000, operationTimeoutMs: 2_000 },
	hasLeader: false,
	// WiredTiger verifies each block that it reads (`checksum` of `WT_SESSION::create`), and its journal.
	hasChecksums: true,
	tolerates: faultsOfServer,
	actions: mongodbActions,
	checkIntegrity: validate,
	swarmNodeCounts: [1],
};

async function isReady(context: ServerContext): Promise<boolean> {
	const session = await MongodbSession.open(context, context.node);
	try {
		return (await session.run('admin', { isMaster: 1 }))['ismaster'] === true;
	} finally {
		session.close();
	}
}
