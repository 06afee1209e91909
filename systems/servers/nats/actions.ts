import type { NatsConnection, StoreCompression } from 'nats';
import type { Action, ActionContext, Actions } from '../../../harness/model/index.ts';
import { backup } from './backup.ts';
import { askApi, operate, operatorTimeoutMs, streamsOf } from './connection.ts';
import { scratchSubject, streamName } from './program.ts';
import { NatsStore } from './store.ts';

/**
 * From https://docs.nats.io/running-a-nats-service/configuration/clustering/jetstream_clustering/administration and
 * https://docs.nats.io/running-a-nats-service/nats_admin/jetstream_admin/streams.
 */
export const natsActions: Actions = {
	'step-down': { run: (context) => operate(context, stepDown), nodeCountMin: 2 },
	'delete-message': onOwnStream(deleteMessage),
	purge: onOwnStream(purge),
	'edit-stream': onOwnStream(toggleCompression),
	backup,
};

/** An application does not use the stream of the built-in workloads. */
function onOwnStream(script: (connection: NatsConnection, context: ActionContext) => Promise<void>): Action {
	return { isInherited: false, run: (context) => operate(context, (connection) => script(connection, context)) };
}

/** The leader of each replicated consumer and stream hands over to another server. */
async function stepDown(connection: NatsConnection): Promise<void> {
	const { streams, consumers } = await connection.jetstreamManager({ checkAPI: false, timeout: operatorTimeoutMs });
	for await (const { config, state } of streams.list()) {
		if (config.num_replicas < 2) continue;
		for await (const { name, cluster } of state.consumer_count === 0 ? [] : consumers.list(config.name))
			if (cluster?.replicas?.length) await askApi(connection, `CONSUMER.LEADER.STEPDOWN.${config.name}.${name}`);
		await askApi(connection, `STREAM.LEADER.STEPDOWN.${config.name}`);
	}
}

/** Publishes a message among those of the clients, and deletes it. An erasure also overwrites it in its file. */
async function deleteMessage(connection: NatsConnection, { random, sleep }: ActionContext): Promise<void> {
	const sequence = await (await NatsStore.of(connection, operatorTimeoutMs)).publish(scratchSubject, null);
	await sleep(random.integer(0, 100));
	await askApi(connection, `STREAM.MSG.DELETE.${streamName}`, { seq: sequence, no_erase: random.chance(1 / 2) });
}

/** Purges a subject that no client reads. It is not that of `deleteMessage`, which would then miss its message. */
async function purge(connection: NatsConnection): Promise<void> {
	const filter = `${scratchSubject}-to-purge`;
	await (await NatsStore.of(connection, operatorTimeoutMs)).publish(filter, null);
	await askApi(connection, `STREAM.PURGE.${streamName}`, { filter });
}

async function toggleCompression(connection: NatsConnection): Promise<void> {
	const streams = await streamsOf(connection, operatorTimeoutMs);
	const { config } = await streams.info(streamName);
	await streams.update(streamName, { compression: (config.compression === 's2' ? 'none' : 's2') as StoreCompression });
}
