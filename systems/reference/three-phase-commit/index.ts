import type { System } from '../../../harness/model/index.ts';
import { TransactionClient } from '../transactions/client.ts';
import { bank, listAppend, lockTimeouts, votes } from '../transactions/workloads/index.ts';
import { invariants } from '../two-phase-commit/invariants.ts';
import { assertions } from './assertions.ts';
import { createNode } from './three-phase-commit.ts';

/** Transactions over several stores that do not block when nodes crash, and break when the network does. */
export const threePhaseCommit: System = {
	name: 'three-phase-commit',
	description: 'Transactions over several stores that do not block when nodes crash, and break when the network does',
	nodeCount: 4,
	nodeCountMin: 2,
	hasLeader: true,
	swarmNodeCounts: [3, 4],
	createNode,
	createClient: (context) => new TransactionClient(context),
	workloads: [bank, listAppend, votes],
	defaultWorkload: 'bank',
	nemeses: ['crash'],
	allow: lockTimeouts,
	forbid: ['exit'],
	tolerates: ['crash'],
	mutants: [],
	invariants,
	assertions: Object.values(assertions),
	defaults: { rate: 50 },
};
