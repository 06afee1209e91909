import type { Address, Inspection, ServerContext, ServerProgram } from '../../../harness/model/index.ts';
import { failedStartWith } from '../shared/failed-start.ts';
import { connect, disconnect } from './connection.ts';
import { createIndex, createTable } from './statements.ts';

/** The isolation levels that PostgreSQL distinguishes, as named in its settings. */
export type Isolation = 'read committed' | 'repeatable read' | 'serializable';

export interface PostgresqlSettings {
	/** The isolation level of every transaction. */
	readonly isolation: Isolation;
	/** `off` acknowledges a commit before it is synced. */
	readonly synchronousCommit: 'on' | 'off';
	/** How long a session waits for a lock before it looks for a deadlock (`deadlock_timeout`). Default: 100. */
	readonly deadlockTimeoutMs?: number;
}

/** Applications are written for the default isolation level and deadlock timeout. */
export const usualSettings: PostgresqlSettings = {
	isolation: 'read committed',
	synchronousCommit: 'on',
	deadlockTimeoutMs: 1_000,
};

const dataFolder = '/var/lib/postgresql/data';
/** The owner of the data in the official image. PostgreSQL refuses to run as root. */
const userId = 999;

export function postgresqlServer(settings: PostgresqlSettings): ServerProgram {
	return {
		kind: 'server',
		image: 'postgres:15',
		packages: ['postgresql-15'],
		debianRelease: 'bookworm',
		// Debian keeps each version in its own folder, which is not on the PATH.
		executables: { '/usr/lib/postgresql/*/bin/postgres': 'postgresql' },
		port: 5_432,
		dataFolder,
		command: (context) => asOwner(startScript(context), ...optionsOf(context, settings)),
		// Backends then write pages between checkpoints, and a sort or a `VACUUM` needs several passes.
		settings: { 'small-buffers': { args: ['--shared_buffers=1MB', '--work_mem=64kB', '--maintenance_work_mem=1MB'] } },
		// In the simulation all nodes begin with the same files, so replicas need no base backup.
		setup: () => asOwner(`set -e\n${enterFolder}${initialize}`),
		clonesSetup: true,
		knownBugs: [
			{
				title: 'the server never starts again after a kill while it writes the file of a prepared transaction',
				link: 'https://postgr.es/c/4b9009105',
				explains: failedStartWith(/FATAL: +incorrect size of file "pg_twophase\//),
			},
		],
		documentedExits: [
			// The server does not repeat a recovery that has failed, for example on a disk error:
			// `PostmasterStateMachine` in src/backend/postmaster/postmaster.c
			'shutting down due to startup process failure',
			// The WAL receiver of a replica exits when it loses the primary, and is started again:
			// https://www.postgresql.org/docs/15/warm-standby.html#STANDBY-SERVER-OPERATION
			'could not connect to the primary server',
			'could not receive data from WAL stream',
			'could not send data to WAL stream',
			'could not send end-of-streaming message to primary',
			'terminating walreceiver due to timeout',
		],
		isReady,
		inspect,
	};
}

/** One server with its ordinary settings, whose database has no table. */
export function emptyServer(): ServerProgram {
	const isReady = async ({ node, address }: ServerContext): Promise<boolean> => {
		await ask(address(node), 'SELECT 1');
		return true;
	};
	return { ...postgresqlServer(usualSettings), isReady };
}

/** A node restarts its server if this file exists at the exit. */
export const restartFile = '/tmp/restart';

/** A primary and a standby. The file `standby.signal` says which a node is, and each streams from the other while it is a standby. */
export function postgresqlPair(settings: PostgresqlSettings): ServerProgram {
	const { inspect: _, documentedExits = [], ...server } = postgresqlServer(settings);
	return {
		...server,
		command(context) {
			const other = context.nodes.find((node) => node !== context.node)!;
			const own = [
				`primary_conninfo=host=${other} user=postgres`,
				'wal_keep_size=256MB',
				'wal_retrieve_retry_interval=500ms',
			];
			const options = optionsOf({ ...context, nodes: [context.node] }, settings);
			return asOwner(pairScript(context), ...options, ...own.flatMap((setting) => ['-c', setting]));
		},
		// The WAL receiver also exits when its standby is promoted, and while the other server is behind it.
		documentedExits: [
			...documentedExits,
			'terminating walreceiver process due to administrator command',
			'is behind recovery timeline',
			'could not start WAL streaming',
		],
		async isReady({ node, address }) {
			const [row] = await ask(address(node), 'SELECT pg_is_in_recovery() AS follows');
			if (row?.['follows'] === false) await ensureTable(address(node));
			return true;
		},
	};
}

function pairScript({ node, nodes }: ServerContext): string {
	const becomeStandby = '[ -e has-started ] || { : >standby.signal && sync . && : >has-started && sync . || exit; }';
	return `${enterFolder}
${node === nodes[0] ? '' : becomeStandby}
${removeEmptyLock}
trap 'kill $!; wait $!; exit' TERM
while :; do
	postgres -D . "$@" &
	wait $! && [ -e ${restartFile} ] || exit
	rm ${restartFile}
done`;
}

function asOwner(script: string, ...args: readonly string[]): readonly string[] {
	return ['sh', '-c', prepareScript, 'sh', 'sh', '-c', script, 'sh', ...args];
}

/** A restart executes as few programs as possible. */
const prepareScript = `
[ -s ${dataFolder}/PG_VERSION ] || {
	mkdir -p ${dataFolder}
	chown ${userId}:${userId} ${dataFolder}
	chmod 700 ${dataFolder}
}
exec setpriv --reuid=${userId} --regid=${userId} --clear-groups "$@"`;

/** After a power failure, use one `syncfs` instead of one `fsync` per file. Versions before 14 and some builds lack it. */
const syncAtOnce = 'recovery_init_sync_method=syncfs';

/** The first node is the primary, and the others are its replicas. A restart reuses the existing data. */
function startScript({ node, nodes, address }: ServerContext): string {
	const primary = nodes[0]!;
	return `${enterFolder}
[ -s PG_VERSION ] || {${node === primary ? initialize : copyFrom(address(primary))}}
${node === primary ? '' : ': >standby.signal'}
${removeEmptyLock}
exec postgres -D . "$@"`;
}

const removeEmptyLock = `# A power failure may leave an empty lock file. PostgreSQL does not start while it exists.
[ ! -e postmaster.pid ] || [ -s postmaster.pid ] || rm postmaster.pid`;

const enterFolder = `
PATH="$PATH:/usr/lib/postgresql/15/bin"
cd ${dataFolder}`;

const initialize = `
	initdb --no-sync --pgdata=. --username=postgres --auth=trust --locale=C --encoding=UTF8
	printf '%s\\n' 'host all all all trust' 'host replication all all trust' >>pg_hba.conf
	if postgres -D . -c ${syncAtOnce} -C port >/dev/null 2>&1; then echo ${syncAtOnce} >>postgresql.conf; fi
	# A power failure must not lose it. This is one call instead of two for each of 1,000 files.
	sync --file-system .
`;

function copyFrom({ host, port }: Address): string {
	return `
	until pg_basebackup --pgdata=. --host=${host} --port=${port} --username=postgres --checkpoint=fast
	do sleep 0.2; done
`;
}

function optionsOf(
	{ node, nodes, address }: ServerContext,
	{ isolation, synchronousCommit, deadlockTimeoutMs = 100 }: PostgresqlSettings,
): readonly string[] {
	const { host, port } = address(nodes[0]!);
	const settings = {
		listen_addresses: '*',
		unix_socket_directories: '/tmp',
		shared_buffers: '32MB',
		max_wal_size: '256MB',
		max_prepared_transactions: '10',
		// At each start PostgreSQL opens and closes this many files to probe the limit.
		max_files_per_process: '100',
		// Replicas refuse serializable transactions.
		default_transaction_isolation: node === nodes[0] ? isolation : 'repeatable read',
		synchronous_commit: synchronousCommit,
		// All clients soon queue behind a deadlock, and time out if it lasts.
		deadlock_timeout: deadlockTimeoutMs,
		...(node !== nodes[0] && { primary_conninfo: `host=${host} port=${port} user=postgres` }),
	};
	return Object.entries(settings).flatMap(([name, value]) => ['-c', `${name}=${value}`]);
}

/** Clients need the table. A replica is ready when it has replicated the table. */
async function isReady({ node, nodes, address }: ServerContext): Promise<boolean> {
	await (node === nodes[0] ? ensureTable(address(node)) : ask(address(node), 'SELECT FROM items LIMIT 0'));
	return true;
}

/** `CREATE INDEX IF NOT EXISTS` would wait for a prepared transaction, which no client ends before the server is ready. */
async function ensureTable(server: Address): Promise<void> {
	const [row] = await ask(server, "SELECT to_regclass('items') AS found");
	if (row?.['found'] === null) await ask(server, `${createTable}; ${createIndex}`);
}

async function inspect({ node, nodes, address }: ServerContext): Promise<Inspection> {
	// Each connection makes the server fork a backend.
	if (nodes.length === 1) return { role: 'leader' };
	const [row] = await ask(address(node), 'SELECT pg_is_in_recovery() AS follows');
	return { role: row?.['follows'] === true ? 'follower' : 'leader' };
}

async function ask(server: Address, statement: string): Promise<readonly Readonly<Record<string, unknown>>[]> {
	const client = await connect(server);
	try {
		return (await client.query(statement)).rows;
	} finally {
		disconnect(client);
	}
}
