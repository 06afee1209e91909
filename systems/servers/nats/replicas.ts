import type { ActionContext, NodeId, ReplicaState } from '../../../harness/model/index.ts';
import { monitoringPort } from './program.ts';

interface Context extends Pick<ActionContext, 'node' | 'nodes'> {
	http(...request: Parameters<ActionContext['http']>): Promise<{ readonly status: number; json(): unknown }>;
}

interface Stream {
	readonly name: string;
	readonly cluster?: { readonly replicas?: readonly object[] };
	readonly state: { readonly messages: number; readonly last_seq: number };
}

interface Report {
	readonly account_details?: readonly { readonly stream_detail?: readonly Stream[] }[];
}

interface Health {
	readonly errors?: readonly { readonly stream?: string; readonly error?: string }[];
}

/**
 * The state of a server's own copy of each stream: https://docs.nats.io/running-a-nats-service/nats_admin/monitoring#jetstream-information-jsz.
 * The last sequence number is no position, because a deletion does not change it. A server does not start the Raft node of a stream whose
 * snapshot is corrupt: https://github.com/nats-io/nats-server/releases/tag/v2.14.0. If its metadata is corrupt too, it lacks the stream.
 */
export const natsReplicas: { read(context: Context): Promise<ReplicaState> } = {
	async read(context) {
		const streams = await streamsOn(context.node, context);
		const stopped = streams.find(({ cluster }) => cluster !== undefined && cluster.replicas === undefined);
		if (stopped !== undefined) throw new Error(`it runs no Raft node for the stream ${stopped.name}`);
		const missing = await missingStreams(streams, context);
		if (missing.length > 0 && (await hasRefusedSnapshotsOf(missing, context)))
			throw new Error(`it has refused the corrupt snapshot of the stream ${missing[0]}`);
		const entries = streams.map(({ name, state }) => [name, `${state.messages} messages up to ${state.last_seq}`]);
		return { data: Object.fromEntries(entries) };
	},
};

async function streamsOn(node: NodeId, { http }: Context): Promise<readonly Stream[]> {
	const { status, json } = await http(node, 'GET', '/jsz?streams=true', undefined, { port: monitoringPort });
	if (status !== 200) throw new Error(`/jsz has the status ${status}`);
	return (json() as Report).account_details?.flatMap(({ stream_detail = [] }) => stream_detail) ?? [];
}

/** The names of the streams that only other servers have. */
async function missingStreams(own: readonly Stream[], context: Context): Promise<readonly string[]> {
	const others = context.nodes.filter((node) => node !== context.node);
	const streams = await Promise.all(others.map((node) => streamsOn(node, context).catch(() => [])));
	return streams
		.flat()
		.map(({ name }) => name)
		.filter((name) => !own.some((stream) => stream.name === name));
}

/** A health check makes version 2.10 restart its broken streams, so a server that has all streams is not asked. */
async function hasRefusedSnapshotsOf(streams: readonly string[], { http, node }: Context): Promise<boolean> {
	const { json } = await http(node, 'GET', '/healthz?details=true', undefined, { port: monitoringPort });
	const { errors = [] } = json() as Health;
	const refused = errors.filter(({ error }) => error?.includes('raft: snapshot corrupt'));
	return streams.every((name) => refused.some(({ stream }) => stream === name));
}
