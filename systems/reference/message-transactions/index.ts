import type { System } from '../../../harness/model/index.ts';
import { assertions } from './assertions.ts';
import { AccountClient } from './client.ts';
import { invariants } from './invariants.ts';
import { createNode } from './message-transactions.ts';
import { mutants } from './mutants/index.ts';
import { bank } from './workloads.ts';

/** Transfers between account services by messages: outbox, broker, inbox, and refunds after a refusal. */
export const messageTransactions: System = {
	name: 'message-transactions',
	description: 'Transfers between account services by messages: outbox, broker, inbox, and refunds after a refusal',
	nodeCount: 5,
	nodeCountMin: 2,
	createNode,
	createClient: (context) => new AccountClient(context),
	workloads: [bank],
	defaultWorkload: 'bank',
	nemeses: ['partition', 'crash', 'pause'],
	// A service remembers that it has refused a transfer, so it refuses each retry too.
	allow: ['errors of transfer without end: refused'],
	forbid: ['exit'],
	mutants,
	invariants,
	assertions: Object.values(assertions),
	defaults: { rate: 50, operationTimeoutMs: 2500 },
	hasLeader: false,
};
