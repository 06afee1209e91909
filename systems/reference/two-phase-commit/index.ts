import type { System } from '../../../harness/model/index.ts';
import { TransactionClient } from '../transactions/client.ts';
import { bank, listAppend, lockTimeouts, votes } from '../transactions/workloads/index.ts';
import { assertions } from './assertions.ts';
import { invariants } from './invariants.ts';
import { mutants } from './mutants/index.ts';
import { createNode } from './two-phase-commit.ts';

/** Interactive transactions over several stores, with two-phase commit and presumed abort. */
export const twoPhaseCommit: System = {
	name: 'two-phase-commit',
	description: 'Interactive transactions over several stores, with two-phase commit and presumed abort',
	nodeCount: 4,
	nodeCountMin: 2,
	hasLeader: true,
	swarmNodeCounts: [3, 4],
	createNode,
	createClient: (context) => new TransactionClient(context),
	// Participants keep their locks while the coordinator is down, and refuse the transactions of others.
	workloads: [bank, listAppend, votes].map((workload) => ({ ...workload, successMin: 0.1 })),
	defaultWorkload: 'bank',
	nemeses: ['partition', 'crash', 'pause'],
	allow: lockTimeouts,
	forbid: ['exit'],
	mutants,
	invariants,
	assertions: Object.values(assertions),
	defaults: { rate: 50 },
};
