import type { Connection, RowDataPacket } from 'mysql2/promise';
import type { DocumentedDelay, Inspection, ServerContext, ServerProgram } from '../../../harness/model/index.ts';
import { connect, disconnect } from './connection.ts';
import { MariadbItems } from './items.ts';
import { type Member, port, setupScript, startScript, syncedFile } from './start-script.ts';

export interface MariadbSettings {
	/** The isolation level of every transaction. */
	readonly isolation: 'READ-COMMITTED' | 'REPEATABLE-READ' | 'SERIALIZABLE';
	/** When the log is synced (`innodb_flush_log_at_trx_commit`): at each commit, or about once a second. */
	readonly flushLog: 'at-commit' | 'each-second';
	/** Whether a node of a Galera cluster applies what others have committed before it answers (`wsrep_sync_wait`). */
	readonly syncWait: boolean;
	/** How long a statement waits for a row lock (`innodb_lock_wait_timeout`). Default: 1. */
	readonly lockTimeoutSeconds?: number;
	/** Whether it starts without the table of the built-in workloads, whose name an application may need. */
	readonly isEmpty?: true;
}

const dataFolder = '/var/lib/mysql';
const galeraLibrary = '/usr/lib/galera/libgalera_smm.so';

/** One server. */
export function mariadbServer(settings: MariadbSettings): ServerProgram {
	return {
		...galeraServer(settings),
		executables: { mariadbd: 'mariadb-server' },
		needs: {},
		// Pages are then evicted, and a recovery needs several batches. This is the smallest size.
		settings: { 'small-buffers': { env: { BUFFER_POOL_SIZE: '6M' } } },
	};
}

/** A Galera cluster. */
export function galeraServer(settings: MariadbSettings): ServerProgram {
	return {
		kind: 'server',
		image: 'mariadb:10.11',
		// Galera's scripts call `find`.
		packages: ['mariadb-server', 'galera-4', 'findutils'],
		needs: { mariadbd: 'mariadb-server', [galeraLibrary]: 'galera-4', rsync: 'rsync' },
		// Later releases have a different default for snapshot isolation.
		debianRelease: 'bookworm',
		port,
		dataFolder,
		command: (context) => ['bash', '-c', startScript(optionsOf(context, settings), memberOf(context))],
		// The other members of a cluster get their files from the first one.
		setup: ({ node, nodes }) => (node === nodes[0] ? ['bash', '-c', setupScript] : undefined),
		// A server that finds no primary component within `pc.wait_prim_timeout` gives up its start:
		// https://galeracluster.com/library/documentation/galera-parameters.html#pc-wait-prim-timeout
		documentedExits: ['failed to reach primary view'],
		isReady: (context) => isReady(context, settings),
		inspect,
	};
}

/** Evict a silent server after 2 s instead of the default 5 s. */
const providerOptions =
	'"evs.keepalive_period=PT0.5S; evs.suspect_timeout=PT2S; evs.inactive_timeout=PT4S; evs.install_timeout=PT4S; gcache.size=16M"';

export const changeOfMembership: DocumentedDelay = {
	title: 'the membership may change seconds after a fault, and a server outside the primary component refuses queries',
	link: 'https://galeracluster.com/library/documentation/galera-parameters.html#evs-suspect-timeout',
	behaviors: /^errors of \w+: unavailable$/,
	firstLine: /WSREP: Shifting (SYNCED|JOINED|DONOR\/DESYNCED) -> OPEN/,
	lastLine: /WSREP: Synchronized with group, ready for connections/,
};

const flushModes = { 'at-commit': 1, 'each-second': 0 } as const;
/** Reads, updates and inserts. */
const everything = 7;

function optionsOf({ node, nodes, address }: ServerContext, settings: MariadbSettings) {
	const { isolation, flushLog, syncWait, lockTimeoutSeconds = 1 } = settings;
	const options = {
		transaction_isolation: isolation,
		innodb_flush_log_at_trx_commit: flushModes[flushLog],
		// The transaction of a client that gave up holds its locks until this timeout.
		innodb_lock_wait_timeout: lockTimeoutSeconds,
	};
	if (nodes.length === 1) return options;
	return {
		...options,
		binlog_format: 'ROW',
		innodb_autoinc_lock_mode: 2,
		wsrep_on: 'ON',
		wsrep_provider: galeraLibrary,
		wsrep_provider_options: providerOptions,
		wsrep_cluster_address: `gcomm://${nodes.map((other) => address(other).host).join(',')}`,
		wsrep_node_name: node,
		wsrep_node_address: address(node).host,
		wsrep_sst_method: 'rsync',
		wsrep_sync_wait: syncWait ? everything : 0,
	};
}

function memberOf({ node, nodes, address }: ServerContext): Member | undefined {
	const previous = nodes[nodes.indexOf(node) - 1];
	return nodes.length === 1 ? undefined : { joinsAfter: previous && address(previous).host };
}

/** A cluster node is ready when it sees all others and is in sync with them. */
async function isReady(context: ServerContext, { isEmpty }: MariadbSettings): Promise<boolean> {
	const connection = await connect(context.address(context.node));
	try {
		if (context.nodes.length > 1) {
			const { wsrep_cluster_size: size, wsrep_local_state_comment: state } = await clusterStatus(connection);
			if (Number(size) !== context.nodes.length || state !== 'Synced') return false;
		}
		if (!isEmpty) await new MariadbItems(connection).create();
		const [[row]] = await connection.query<RowDataPacket[]>('SELECT LOAD_FILE(?) AS synced', [syncedFile]);
		return row?.['synced'] !== null;
	} finally {
		disconnect(connection);
	}
}

/** Nodes of a cluster are equal: the role is the state of the node, such as `synced` or `joining`. */
async function inspect({ node, nodes, address }: ServerContext): Promise<Inspection> {
	if (nodes.length === 1) return { role: 'single' };
	const connection = await connect(address(node));
	try {
		const { wsrep_cluster_status: component, wsrep_local_state_comment: state } = await clusterStatus(connection);
		return { role: String(state).toLowerCase(), component: String(component).toLowerCase() };
	} finally {
		disconnect(connection);
	}
}

async function clusterStatus(connection: Connection): Promise<Readonly<Record<string, unknown>>> {
	const [rows] = await connection.query<RowDataPacket[]>("SHOW STATUS LIKE 'wsrep_%'");
	return Object.fromEntries(rows.map((row) => [row['Variable_name'], row['Value']]));
}
