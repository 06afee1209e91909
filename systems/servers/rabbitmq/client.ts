import {
	type ClientContext,
	type Completion,
	type CreateClient,
	type Invocation,
	startTimer,
	UsageError,
} from '../../../harness/model/index.ts';
import { connectedClient } from '../shared/connected-client.ts';
import { performOnQueue, type ServerQueue } from '../shared/perform-on-queue.ts';
import { connect, type RabbitmqConnection } from './connection.ts';
import { evaluate } from './erlang.ts';
import { completionOf } from './errors.ts';
import { declare, dequeue, drain, enqueue, type QueueKind } from './queue.ts';

/**
 * The fraction of the operation timeout after which the client closes its connection, so that the broker requeues unacknowledged
 * messages.
 */
const patience = 0.8;
/** Channels that drain the queue together. */
const drainersAtOnce = 10;

/** Each process talks to one node. */
export function rabbitmqClient(kind: QueueKind): CreateClient {
	return connectedClient({
		async connect(address, context) {
			if (kind === 'mirrored') await ensureMirrors(context);
			return connect(address, (channel) => declare(channel, kind));
		},
		disconnect: (connection) => connection.destroy(),
		completionOf,
		perform: (connection, invocation, context) => performInTime(connection, kind, invocation, context),
	});
}

/** `rabbitmqctl set_policy`, unless the policy exists. */
const setPolicy = `case rabbit_policy:lookup(<<"/">>, <<"mirrored">>) of
	not_found -> rabbit_policy:set(<<"/">>, <<"mirrored">>, <<"^mirrored">>,
		[{<<"ha-mode">>, <<"all">>}, {<<"ha-sync-mode">>, <<"automatic">>}], 0, <<"queues">>, <<"guest">>);
	_ -> ok
end`;

/** The policy is not among the broker's definitions, because RabbitMQ 4 would refuse to start. */
async function ensureMirrors({ connect, home: node, random }: ClientContext): Promise<void> {
	const result = await evaluate({ connect, node, random }, setPolicy);
	if (result.includes('not recognised'))
		throw new UsageError('Expected RabbitMQ 3 for `queue-mirrored`, because version 4 has no mirrored queues');
	if (result !== 'ok') throw new Error(result);
}

async function performInTime(
	connection: RabbitmqConnection,
	kind: QueueKind,
	invocation: Invocation,
	{ operationTimeoutMs }: ClientContext,
): Promise<Completion> {
	const cancel = startTimer(operationTimeoutMs * patience, () => connection.destroy());
	try {
		return await perform(connection, kind, invocation);
	} finally {
		cancel();
	}
}

function perform(connection: RabbitmqConnection, kind: QueueKind, invocation: Invocation): Promise<Completion> {
	const { channel } = connection;
	const queue: ServerQueue = {
		enqueue: (value) => enqueue(channel, kind, value),
		dequeue: () => dequeue(channel, kind),
		drain: async () => {
			const channels = await Promise.all(Array.from({ length: drainersAtOnce }, () => connection.openChannel()));
			return drain(channels, kind);
		},
	};
	return performOnQueue(queue, invocation);
}
