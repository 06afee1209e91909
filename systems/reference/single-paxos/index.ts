import { createRpcClient, type System } from '../../../harness/model/index.ts';
import { assertions } from './assertions.ts';
import { invariants } from './invariants.ts';
import { mutants } from './mutants/index.ts';
import { PaxosNode } from './paxos.ts';
import { consensus } from './workloads.ts';

/** Consensus on one value in each of many parallel instances: the synod protocol. */
export const singlePaxos: System = {
	name: 'single-paxos',
	description: 'Consensus on one value in each of many parallel instances: the synod protocol',
	nodeCount: 5,
	createNode: (context) => new PaxosNode(context),
	createClient: createRpcClient,
	servesWithMajority: true,
	workloads: [consensus],
	defaultWorkload: 'consensus',
	nemeses: ['partition', 'crash', 'pause'],
	forbid: ['exit'],
	mutants,
	invariants,
	assertions: Object.values(assertions),
	defaults: { operationTimeoutMs: 2000 },
	hasLeader: false,
};
