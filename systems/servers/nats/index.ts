import type { System } from '../../../harness/model/index.ts';
import { storeWorkload } from '../../workloads/store/index.ts';
import { faultsOfCluster } from '../shared/tolerated.ts';
import { queue, register, set, withVersions } from '../shared/workloads.ts';
import { natsActions } from './actions.ts';
import { natsBucketClient } from './bucket-client.ts';
import { natsClient } from './client.ts';
import { loadClient } from './connection.ts';
import { natsBugs } from './known-bugs.ts';
import { metaElection, natsServer } from './program.ts';
import { natsQueueClient } from './queue-client.ts';
import { natsReplicas } from './replicas.ts';

/** A drain waits until the messages of workers that gave up are redelivered. */
const queueDefaults = { operationTimeoutMs: 10_000 };

/** NATS JetStream: a stream with a replica on each server, used as a set, as registers and as a work queue. */
export const nats: System = {
	name: 'nats',
	description: 'NATS 2.10 with JetStream: a replicated stream of messages, and a key-value bucket',
	program: { ...natsServer('always'), knownBugs: natsBugs, documentedDelays: [metaElection] },
	nodeCount: 3,
	loadClient,
	createClient: natsClient('confirmed'),
	workloads: [
		// https://docs.nats.io/nats-concepts/jetstream#persistent-and-consistent-distributed-storage
		withVersions(set, 'system'),
		withVersions(register, 'system'),
		{
			...register,
			name: 'register-leader',
			expectsAnomalies: true,
			description: 'The same, but the leader serves reads from local state: a deposed leader may not know it yet',
			createClient: natsClient('leader'),
		},
		{
			...register,
			name: 'register-direct',
			expectsAnomalies: true,
			description: 'The same, but any replica serves reads from local state, as in key-value buckets by default',
			createClient: natsClient('replica'),
		},
		{ ...queue, createClient: natsQueueClient('explicit'), defaults: queueDefaults },
		{
			...queue,
			name: 'queue-unacknowledged',
			expectsAnomalies: true,
			description: 'The same without acknowledgements: a message is done as soon as it is sent to a worker',
			createClient: natsQueueClient('none'),
			defaults: queueDefaults,
		},
		{ ...storeWorkload, createClient: natsBucketClient, isInBackups: false },
	],
	defaultWorkload: 'set',
	nemeses: ['partition', 'crash', 'pause'],
	forbid: ['exit'],
	// After an I/O error, a stream is frozen until its server restarts: https://docs.nats.io/release-notes/upgrade-to-2.14.
	allow: ['replicas that agree only after a restart that follows a disk error'],
	mutants: [
		{
			name: 'sync-interval-2m',
			description: 'Syncs its files every two minutes: a power failure loses what was acknowledged since',
			seenIn: "NATS' default settings",
			program: natsServer('2m'),
		},
	],
	defaults: { timeMs: 30_000, recoveryMs: 15_000, operationTimeoutMs: 2_000 },
	tolerates: faultsOfCluster,
	// Its maintainers treat a loss after such damage as a defect: https://github.com/nats-io/nats-server/issues/7549.
	toleratesMinorityDamage: true,
	actions: natsActions,
	replicaData: natsReplicas,
	servesWithMajority: true,
	swarmNodeCounts: [1, 3, 3],
};
