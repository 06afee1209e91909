import type { StreamAPI, StreamInfo } from 'nats';
import type {
	Address,
	DocumentedDelay,
	Inspection,
	ServerContext,
	ServerProgram,
} from '../../../harness/model/index.ts';
import { connect, disconnect, streamsOf } from './connection.ts';
import { hasErrorCode, noStream } from './errors.ts';

/** The stream that holds everything: elements, registers and jobs, each under its own subjects. */
export const streamName = 'store';
export const subjects = { element: 'elements', register: 'registers', operator: 'operator' } as const;
/** The subject of the messages that actions publish. */
export const scratchSubject: string = `${subjects.operator}.scratch`;
export const monitoringPort = 8_222;

const configuration = '/etc/nats.conf';
const routePort = 6_222;
const answerTimeoutMs = 1_000;

/** The streams keep serving while the metadata has no leader, so its election may end after the clients have recovered. */
export const metaElection: DocumentedDelay = {
	title: 'the JetStream API is unavailable until the servers have elected a meta leader',
	link: 'https://docs.nats.io/learn/clustering/raft-and-leaders',
	behaviors: /^errors of \w+: unavailable$/,
	firstLine: /JetStream (has not established contact with a meta|cluster no metadata) leader/,
	lastLine: /JetStream cluster (new )?metadata leader/,
};

/** When JetStream syncs its writes: before it acknowledges them, or every two minutes. */
export type SyncInterval = 'always' | '2m';

/** A cluster whose stream has a replica on each server. */
export function natsServer(syncInterval: SyncInterval): ServerProgram {
	return {
		kind: 'server',
		image: 'nats:2.10-alpine',
		packages: ['nats-server'],
		executables: { 'nats-server': 'nats-server' },
		// Earlier versions cannot sync before they acknowledge.
		debianRelease: 'trixie',
		port: 4_222,
		dataFolder: '/data',
		// Before 2.11, the goroutine that sends a server's messages about replication may start before its account exists. Then the server
		// sends none, and the cluster never has three members. With one thread, the goroutine starts later.
		env: { GOMAXPROCS: '1' },
		files: (context) => ({ [configuration]: settings(context, syncInterval).join('\n') }),
		command: () => ['nats-server', '--config', configuration],
		isReady,
		inspect,
	};
}

function settings({ node, nodes, address }: ServerContext, syncInterval: SyncInterval): readonly string[] {
	// A server derives the expected cluster size from the number of routes, so the list includes the server itself.
	const routes = nodes.map((other) => `nats://${address(other).host}:${routePort}`);
	return [
		`server_name: ${node}`,
		`port: ${address(node).port}`,
		`http_port: ${monitoringPort}`,
		`jetstream { store_dir: /data, sync_interval: ${syncInterval} }`,
		...(nodes.length === 1
			? []
			: [`cluster { name: main, port: ${routePort}, pool_size: -1, routes: [${routes.join(', ')}] }`]),
	];
}

/** The cluster is ready when every replica has the stream. */
async function isReady({ node, nodes, address }: ServerContext): Promise<boolean> {
	const { cluster } = await ask(address(node), (streams) => infoOrCreate(streams, nodes.length));
	if (nodes.length === 1) return true;
	const { leader, replicas = [] } = cluster ?? {};
	return leader !== undefined && replicas.length === nodes.length - 1 && replicas.every(({ current }) => current);
}

/**
 * Returns the state of the stream, and creates the stream if it does not exist. Asks with `info`, which only the leader answers: any replica
 * may answer a second `add`, and a follower does not know the state of the others.
 */
async function infoOrCreate(streams: StreamAPI, replicas: number): Promise<StreamInfo> {
	try {
		return await streams.info(streamName);
	} catch (error) {
		if (!hasErrorCode(error, noStream)) throw error;
		await streams.add({
			name: streamName,
			subjects: Object.values(subjects).map((subject) => `${subject}.*`),
			num_replicas: replicas,
			allow_direct: true,
			allow_rollup_hdrs: true,
		});
		return streams.info(streamName);
	}
}

/** The role is the node's role in the stream's Raft group. */
async function inspect({ node, nodes, address }: ServerContext): Promise<Inspection> {
	const { cluster } = await ask(address(node), (streams) => streams.info(streamName));
	return { role: nodes.length === 1 || cluster?.leader === node ? 'leader' : 'follower' };
}

async function ask(address: Address, question: (streams: StreamAPI) => Promise<StreamInfo>): Promise<StreamInfo> {
	const connection = await connect(address);
	try {
		return await question(await streamsOf(connection, answerTimeoutMs));
	} finally {
		disconnect(connection);
	}
}
