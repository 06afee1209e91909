import type { System } from '../../../harness/model/index.ts';
import { faultsOfCluster } from '../shared/tolerated.ts';
import { queue } from '../shared/workloads.ts';
import { rabbitmqActions } from './actions.ts';
import { rabbitmqClient } from './client.ts';
import { loadClient } from './connection.ts';
import { rabbitmqServer } from './program.ts';

/** RabbitMQ: quorum queues, mirrored queues, and queues in memory. */
export const rabbitmq: System = {
	name: 'rabbitmq',
	description: 'RabbitMQ: a message broker',
	program: rabbitmqServer,
	nodeCount: 3,
	loadClient,
	createClient: rabbitmqClient('quorum'),
	workloads: [
		queue,
		{
			...queue,
			name: 'queue-mirrored',
			expectsAnomalies: true,
			description: 'The same with a classic queue that is mirrored to every node. It needs RabbitMQ 3',
			createClient: rabbitmqClient('mirrored'),
		},
		{
			...queue,
			name: 'queue-transient',
			expectsAnomalies: true,
			description: 'The same with a classic queue on one node, and messages that are not written to its disk',
			createClient: rabbitmqClient('transient'),
		},
	],
	defaultWorkload: 'queue',
	nemeses: ['partition', 'crash', 'pause'],
	forbid: ['exit'],
	mutants: [],
	defaults: { timeMs: 30_000, recoveryMs: 45_000, operationTimeoutMs: 5_000 },
	tolerates: faultsOfCluster,
	actions: rabbitmqActions,
	hasLeader: false,
	swarmNodeCounts: [3],
};
