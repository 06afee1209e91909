import {
	type ComposeService,
	type Login,
	programOf,
	type ServerProgram,
	type System,
} from '../../../harness/model/index.ts';
import { etcd } from '../../servers/etcd/index.ts';
import { connectTo, disconnect } from '../../servers/mariadb/connection.ts';
import { mariadb } from '../../servers/mariadb/index.ts';
import { MariadbItems } from '../../servers/mariadb/items.ts';
import { memcached } from '../../servers/memcached/index.ts';
import { mongodb } from '../../servers/mongodb/index.ts';
import { nats } from '../../servers/nats/index.ts';
import {
	connect as connectToPostgresql,
	disconnect as disconnectFromPostgresql,
} from '../../servers/postgresql/connection.ts';
import { postgresqlWith } from '../../servers/postgresql/index.ts';
import { rabbitmq } from '../../servers/rabbitmq/index.ts';
import { redis } from '../../servers/redis/index.ts';
import { zookeeper } from '../../servers/zookeeper/index.ts';

/** A server that Faultline has an adapter for. */
export interface KnownServer {
	readonly name: string;
	readonly title: string;
	/** The system whose clients and workloads it gets. */
	readonly adapter: System;
	/** The names of its images, without registry and version, and of its programs. */
	readonly names: RegExp;
	/** Its default port. */
	readonly port: number;
	/** Its default ports for peers and consoles. */
	readonly otherPorts?: readonly number[];
	/** Default: the check of the adapter's own program. */
	readonly isReady?: ServerProgram['isReady'];
	inspect?: ServerProgram['inspect'];
	examine(service: ComposeService): ServiceAssessment;
}

/** What the settings of a service mean for its test. */
export interface ServiceAssessment {
	/** Whether it cannot be tested at all. */
	readonly isRefused?: true;
	readonly login?: Login;
	/** The faults that it must survive. Default: kills, power failures and pauses. */
	readonly nemeses?: readonly string[];
	/** What is not tested, why, and what to change. */
	readonly notes?: readonly string[];
}

/** The test's data stays apart from the tables that the project creates. */
const database = 'faultline';

const withoutPowerFailures = ['crash-one', 'pause'] as const;

const postgresql = postgresqlWith('read committed');

/** Third-party servers by their images. The first match wins. */
export const knownServers: readonly KnownServer[] = [
	{
		name: 'redis',
		title: 'Redis',
		adapter: redis,
		names: /^(redis|valkey|keydb)(-stack)?(-server)?$/,
		port: 6_379,
		otherPorts: [8_001],
		examine(service) {
			const words = wordsOf(service);
			const password = settingOf(words, '--requirepass') ?? service.environment['REDIS_PASSWORD'];
			const base = password === undefined ? {} : { login: { password } };
			if (settingOf(words, '--appendonly') !== 'yes') {
				const note = 'kills and power failures: it keeps its data in memory. With `--appendonly yes` they are tested';
				return { ...base, nemeses: ['pause'], notes: [note] };
			}
			if (settingOf(words, '--appendfsync') === 'always') return base;
			const note = 'power failures: it may lose the last second. With `--appendfsync always` they are tested';
			return { ...base, nemeses: withoutPowerFailures, notes: [note] };
		},
	},
	{
		name: 'postgresql',
		title: 'PostgreSQL',
		adapter: postgresql,
		names: /^(postgres|postgresql|postgis|timescaledb|pgvector)$/,
		port: 5_432,
		async isReady(context, signal) {
			const address = context.address(context.node);
			const client = await connectToPostgresql({ ...address, login: { ...address.login, database: 'postgres' } });
			try {
				const { rowCount } = await client.query('SELECT FROM pg_database WHERE datname = $1', [database]);
				if (rowCount === 0) await client.query(`CREATE DATABASE ${database}`);
			} finally {
				disconnectFromPostgresql(client);
			}
			return (await serverOf(postgresql).isReady?.(context, signal)) ?? true;
		},
		examine(service) {
			const { environment } = service;
			const words = wordsOf(service).join(' ');
			const login = {
				database,
				user: environment['POSTGRES_USER'] ?? 'postgres',
				...(environment['POSTGRES_PASSWORD'] !== undefined && { password: environment['POSTGRES_PASSWORD'] }),
			};
			if (!/(fsync|synchronous_commit)=off/.test(words)) return { login };
			const note =
				'power failures: it acknowledges commits before they are synced. Without `fsync=off` and `synchronous_commit=off` they are tested';
			return { login, nemeses: withoutPowerFailures, notes: [note] };
		},
	},
	{
		name: 'mariadb',
		title: 'MariaDB or MySQL',
		adapter: atDefaultLevel(mariadb),
		names: /^(mariadb|mysql|percona|mysql-server)d?$/,
		port: 3_306,
		otherPorts: [33_060],
		async isReady({ node, address }) {
			const connection = await connectTo(address(node));
			try {
				await connection.query(`CREATE DATABASE IF NOT EXISTS ${database}`);
				await connection.query(`USE ${database}`);
				await new MariadbItems(connection).create();
				return true;
			} finally {
				disconnect(connection);
			}
		},
		examine({ environment }) {
			const password = environment['MARIADB_ROOT_PASSWORD'] ?? environment['MYSQL_ROOT_PASSWORD'];
			const isOpen = [
				'MARIADB_ALLOW_EMPTY_ROOT_PASSWORD',
				'MYSQL_ALLOW_EMPTY_PASSWORD',
				'MARIADB_ALLOW_EMPTY_PASSWORD',
			].some((name) => environment[name] !== undefined);
			if (password !== undefined || isOpen) return { login: { password: password ?? '', database } };
			return { isRefused: true, notes: ['everything: its root password is random. Set `MARIADB_ROOT_PASSWORD`'] };
		},
	},
	{
		name: 'etcd',
		title: 'etcd',
		adapter: etcd,
		names: /^etcd$/,
		port: 2_379,
		otherPorts: [2_380],
		inspect: serverOf(etcd).inspect,
		examine: () => ({}),
	},
	{
		name: 'nats',
		title: 'NATS',
		adapter: nats,
		names: /^nats(-server)?$/,
		port: 4_222,
		otherPorts: [6_222, 8_222],
		examine(service) {
			const words = wordsOf(service);
			if (!words.some((word) => /^(-js|--jetstream|-c|--config)$/.test(word)))
				return { isRefused: true, notes: ['everything: it keeps no messages. With `--jetstream` it is tested'] };
			const note =
				'power failures: it syncs every two minutes. With `sync_interval: always` run `--nemesis crash-lost`';
			return { nemeses: withoutPowerFailures, notes: [note] };
		},
	},
	{
		name: 'rabbitmq',
		title: 'RabbitMQ',
		adapter: rabbitmq,
		names: /^rabbitmq(-server)?$/,
		port: 5_672,
		otherPorts: [15_672, 15_692],
		examine({ environment }) {
			const user = environment['RABBITMQ_DEFAULT_USER'] ?? 'guest';
			return { login: { user, password: environment['RABBITMQ_DEFAULT_PASS'] ?? 'guest' } };
		},
	},
	{
		name: 'zookeeper',
		title: 'ZooKeeper',
		adapter: zookeeper,
		names: /^zookeeper$/,
		port: 2_181,
		otherPorts: [2_888, 3_888, 8_080],
		isReady: async () => true,
		examine: () => ({}),
	},
	{
		name: 'memcached',
		title: 'memcached',
		adapter: memcached,
		names: /^memcached$/,
		port: 11_211,
		examine: () => ({ nemeses: ['pause'], notes: ['kills and power failures: it keeps its data in memory'] }),
	},
	{
		name: 'mongodb',
		title: 'MongoDB',
		adapter: mongodb,
		names: /^(mongo|mongodb|mongod|mongodb-community-server)$/,
		port: 27_017,
		examine(service) {
			const { environment } = service;
			const user = environment['MONGO_INITDB_ROOT_USERNAME'] ?? environment['MONGODB_INITDB_ROOT_USERNAME'];
			const password = environment['MONGO_INITDB_ROOT_PASSWORD'] ?? environment['MONGODB_INITDB_ROOT_PASSWORD'];
			if (settingOf(wordsOf(service), '--replSet') !== undefined)
				return {
					isRefused: true,
					notes: ['everything: it is a member of a replica set, which must be initiated externally'],
				};
			return user === undefined || password === undefined ? {} : { login: { user, password } };
		},
	},
];

function serverOf(system: System): ServerProgram {
	const program = programOf(system);
	if (program.kind !== 'server') throw new Error(`Expected ${system.name} to be a server`);
	return program;
}

function wordsOf({ entrypoint = [], command = [] }: ComposeService): readonly string[] {
	// A shell receives the command as a single argument.
	return [...entrypoint, ...command].flatMap((word) => word.split(/\s+/));
}

/** Returns the value of `--name value` or `--name=value`. */
function settingOf(words: readonly string[], name: string): string | undefined {
	const at = words.findIndex((word) => word === name || word.startsWith(`${name}=`));
	const word = words[at];
	return word === undefined ? undefined : word === name ? words[at + 1] : word.slice(name.length + 1);
}

/** The server's transactions run at the level of its settings, which is not serializable. Registers and sets do not depend on it. */
function atDefaultLevel(system: System): System {
	const workloads = system.workloads.filter(({ name }) => name === 'register' || name === 'set');
	return { ...system, workloads, defaultWorkload: 'register' };
}
