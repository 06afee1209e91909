import { createRpcClient, type System } from '../../../harness/model/index.ts';
import { assertions } from './assertions.ts';
import { BenOrNode } from './ben-or.ts';
import { invariants } from './invariants.ts';
import { mutants } from './mutants/index.ts';
import { bits } from './workloads.ts';

/** Consensus on one bit by flipping coins. No order of the messages can prevent a decision. */
export const benOr: System = {
	name: 'ben-or',
	description: 'Consensus on one bit by flipping coins: no order of the messages can prevent a decision',
	nodeCount: 5,
	nodeCountMin: 3,
	swarmNodeCounts: [3, 4, 5],
	createNode: (context) => new BenOrNode(context),
	createClient: createRpcClient,
	servesWithMajority: true,
	workloads: [bits],
	defaultWorkload: 'bits',
	nemeses: ['partition', 'crash', 'pause'],
	forbid: ['exit'],
	mutants,
	invariants,
	assertions: Object.values(assertions),
	defaults: { rate: 50, operationTimeoutMs: 2000 },
	hasLeader: false,
};
