import { defineSystem, type System } from 'faultline';
import { asyncClient, type ClientContext, type ServerContext } from 'faultline/model';
import { etcd, serviceWorkloads } from 'faultline/systems';
import pg from 'pg';

const settingsOf = ({ node }: ServerContext) => ({
	scope: 'main',
	name: node,
	restapi: { listen: '0.0.0.0:8008', connect_address: `${node}:8008` },
	etcd3: { host: 'etcd:2379' },
	bootstrap: {
		dcs: { ttl: 8, loop_wait: 2, retry_timeout: 3, synchronous_mode: true, postgresql: { use_pg_rewind: true } },
		initdb: ['data-checksums', { locale: 'C' }],
	},
	postgresql: {
		listen: '0.0.0.0:5432',
		connect_address: `${node}:5432`,
		pgpass: '/tmp/pgpass',
		data_dir: '/data/pg',
		bin_dir: '/usr/lib/postgresql/15/bin',
		basebackup: [{ checkpoint: 'fast' }],
		authentication: { superuser: { username: 'postgres' }, replication: { username: 'replicator', password: 'test' } },
		parameters: { unix_socket_directories: '/tmp', shared_buffers: '16MB' },
		pg_hba: ['local all all trust', 'host all,replication all all trust'],
	},
});
const start = 'chown nobody /data; exec setpriv --reuid=nobody --regid=nogroup --clear-groups patroni /etc/patroni.yml';

async function query({ address }: Pick<ClientContext, 'address'>, node: string, statement: string) {
	const client = new pg.Client({ host: address(node).host, user: 'postgres' }).on('error', () => {});
	await client.connect();
	return (await client.query(statement).finally(() => client.end())).rows;
}
const leads = async ({ http }: Pick<ServerContext, 'http'>, node: string) =>
	(await http(node, 'GET', '/primary')).status === 200;

/** Like HAProxy in Patroni's manual, a client uses the node whose REST API says that it leads. */
const createClient = asyncClient((context) => ({
	async invoke({ f, value }) {
		const leader = await Promise.any(
			['db-1', 'db-2'].map(async (db) => ((await leads(context, db)) ? db : Promise.reject())),
		);
		const rows = await query(context, leader, f === 'add' ? `INSERT INTO ids VALUES (${value})` : 'TABLE ids');
		return { type: 'ok', value: f === 'add' ? value : rows.map(({ id }) => id) };
	},
}));

const patroni: System = defineSystem({
	name: 'patroni',
	nodes: {
		etcd: { server: etcd, replicas: 1, external: true },
		db: {
			replicas: 2,
			port: 8008,
			dataFolder: '/data',
			dependsOn: ['etcd'],
			executables: { patroni: 'patroni' },
			files: (context) => ({ '/etc/patroni.yml': JSON.stringify(settingsOf(context)) }),
			command: () => ['sh', '-c', start],
			isReady: async ({ http, node }) => (await http(node, 'GET', '/read-only-sync')).status === 200,
			inspect: async (context) => ({ role: (await leads(context, context.node)) ? 'leader' : 'follower' }),
		},
	},
	bootstrap: (context) => Promise.any(['db-1', 'db-2'].map((db) => query(context, db, 'CREATE TABLE ids (id int)'))),
	createClient,
	allow: ['stale-element'],
	workloads: serviceWorkloads.filter(({ name }) => name === 'set'),
	defaults: { rate: 2, concurrency: 2, recoveryMs: 15_000 },
});

export default patroni;
