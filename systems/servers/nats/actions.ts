import type { ActionContext, Actions } from '../../../harness/model/index.ts';
import { connect, disconnect, streamsOf } from './connection.ts';

const timeout = 2_000;

/** From https://docs.nats.io/running-a-nats-service/configuration/clustering/jetstream_clustering/administration. */
export const natsActions: Actions = {
	'step-down': { run: stepDown, nodeCountMin: 2 },
};

/** The leader of each replicated stream hands over to another server. */
async function stepDown({ address, node, signal }: ActionContext): Promise<void> {
	const connection = await connect(address(node));
	if (signal.aborted) return disconnect(connection);
	signal.addEventListener('abort', () => disconnect(connection));
	const streams = await streamsOf(connection, timeout);
	for await (const { config } of streams.list()) {
		if (config.num_replicas < 2) continue;
		const answer = await connection.request(`$JS.API.STREAM.LEADER.STEPDOWN.${config.name}`, undefined, { timeout });
		const { error } = answer.json<{ readonly error?: { readonly description: string } }>();
		if (error !== undefined) throw new Error(error.description);
	}
}
