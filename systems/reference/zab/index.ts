import type { System } from '../../../harness/model/index.ts';
import { assertions } from './assertions.ts';
import { ZabClient } from './client.ts';
import { describeChange } from './describe-change.ts';
import { invariants } from './invariants.ts';
import { mutants } from './mutants/index.ts';
import { workloads } from './workloads.ts';
import { ZabNode } from './zab.ts';

/** A replicated tree on Zab, with local reads and `sync`, as in ZooKeeper. */
export const zab: System = {
	name: 'zab',
	description: 'A replicated tree on Zab, with local reads and sync, as in ZooKeeper',
	nodeCount: 5,
	hasLeader: true,
	servesWithMajority: true,
	createNode: (context) => new ZabNode(context),
	createClient: (context) => new ZabClient(context),
	workloads,
	defaultWorkload: 'registers',
	nemeses: ['partition', 'crash', 'pause'],
	forbid: ['exit'],
	mutants,
	invariants,
	assertions: Object.values(assertions),
	describeChange,
};
