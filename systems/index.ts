import type { System } from '../harness/model/index.ts';
import { benOr } from './ben-or/index.ts';
import { byzantineGenerals } from './byzantine-generals/index.ts';
import { partsOfProject, type ServerInProject, serverInProject } from './compose/index.ts';
import { dataflow } from './dataflow/index.ts';
import { dynamo } from './dynamo/index.ts';
import { etcd } from './etcd/index.ts';
import { fileSystem } from './file-system/index.ts';
import { mapReduce, ownMapReduce } from './mapreduce/index.ts';
import { galera, mariadb } from './mariadb/index.ts';
import { memcached } from './memcached/index.ts';
import { messageTransactions } from './message-transactions/index.ts';
import { mongodb } from './mongodb/index.ts';
import { multiVersionStore } from './multi-version-store/index.ts';
import { nats } from './nats/index.ts';
import { paxos } from './paxos/index.ts';
import { pbft } from './pbft/index.ts';
import { postgresql } from './postgresql/index.ts';
import { rabbitmq } from './rabbitmq/index.ts';
import { raft } from './raft/index.ts';
import { redis } from './redis/index.ts';
import { singlePaxos } from './single-paxos/index.ts';
import { snapshots } from './snapshots/index.ts';
import { threePhaseCommit } from './three-phase-commit/index.ts';
import { twoPhaseCommit } from './two-phase-commit/index.ts';
import { zab } from './zab/index.ts';
import { zookeeper } from './zookeeper/index.ts';

export { isolationWorkloads } from './isolation/index.ts';
export { maelstromServices, maelstromWorkloads } from './maelstrom/index.ts';
export type { Job, Jobs, Line, OwnMapReduce } from './mapreduce/index.ts';
export { multiVersionStoreWith } from './multi-version-store/index.ts';
export type { Isolation } from './multi-version-store/multi-version-store.ts';
export { type DescribedService, describedService } from './openapi/index.ts';
export { postgresqlWith } from './postgresql/index.ts';
export { commandServer, partOfCommand } from './servers/command-server.ts';
export { serviceWorkloads } from './servers/service-workloads.ts';
export {
	benOr,
	byzantineGenerals,
	dataflow,
	dynamo,
	etcd,
	fileSystem,
	galera,
	mapReduce,
	mariadb,
	memcached,
	messageTransactions,
	mongodb,
	multiVersionStore,
	nats,
	ownMapReduce,
	partsOfProject,
	paxos,
	pbft,
	postgresql,
	rabbitmq,
	raft,
	redis,
	type ServerInProject,
	serverInProject,
	singlePaxos,
	snapshots,
	threePhaseCommit,
	twoPhaseCommit,
	zab,
	zookeeper,
};

/** Third-party servers. They run in containers. */
export const servers: readonly System[] = [
	etcd,
	galera,
	mariadb,
	memcached,
	mongodb,
	nats,
	postgresql,
	rabbitmq,
	redis,
	zookeeper,
];

/** All built-in systems. */
export const systems: readonly System[] = [
	raft,
	paxos,
	zab,
	singlePaxos,
	twoPhaseCommit,
	threePhaseCommit,
	messageTransactions,
	mapReduce,
	fileSystem,
	dataflow,
	multiVersionStore,
	snapshots,
	dynamo,
	benOr,
	byzantineGenerals,
	pbft,
];
