import { defineSystem, type System } from 'faultline';
import { asyncClient, type ScriptContext } from 'faultline/model';
import { serviceWorkloads } from 'faultline/systems';
import pg from 'pg';

type Context = Pick<ScriptContext, 'address'>;
async function query({ address }: Context, node: string, text: string, database = 'postgres') {
	const client = new pg.Client({ ...address(node), user: 'nobody', database }).on('error', () => {});
	await client.connect();
	return (await client.query({ text, rowMode: 'array' }).finally(() => client.end())).rows.flat();
}
const monitor = (context: Context, text: string) => query(context, 'monitor', text, 'pg_auto_failover');
const ask = (columns: string) => (context: Context & { node: string }) =>
	monitor(context, `SELECT ${columns} FROM pgautofailover.node WHERE nodename = '${context.node}'`);
const action = (call: string) => ({ role: 'db', interruptsService: true as const, run: ask(`pgautofailover.${call}`) });
const isWritable = async (context: Context, node: string) =>
	(await query(context, node, 'SHOW transaction_read_only'))[0] === 'off';

const unprivileged = ['setpriv', '--reuid=nobody', '--regid=nogroup', '--clear-groups', 'sh', '-ec'];
const shell = (script: string) => [
	'sh',
	'-c',
	'install -do nobody /data /run/postgresql; exec "$@"',
	'sh',
	...unprivileged,
	script,
];
const timeouts = {
	health_check_period: 2000,
	health_check_timeout: 1000,
	health_check_retry_delay: 500,
	node_considered_unhealthy_timeout: 4000,
	primary_demote_timeout: 6000,
};
const server = (create: string, configure: string) => ({
	port: 5432,
	dataFolder: '/data',
	executables: { pg_autoctl: 'pg-auto-failover-cli' },
	setup: () => initdb,
	clonesSetup: true as const,
	env: { PGDATA: '/data/pg', HOME: '/data', XDG_RUNTIME_DIR: '/tmp' },
	command: ({ node }: { node: string }) =>
		shell(`if [ ! -e created ]; then pg_autoctl create ${create.replace('NODE', node)} --pgctl $(which pg_ctl) --hostname ${node} --no-ssl --skip-pg-hba
			${configure}; touch created; sync; fi; exec pg_autoctl run`),
});
const initdb = shell(
	`initdb -k --locale=C --wal-segsize=1; printf 'shared_buffers=16MB\\nwal_keep_size=16MB\\n' >> pg/postgresql.conf
	 echo 'host all,replication all all trust' >> pg/pg_hba.conf`,
);

/** With three nodes, each commit waits for one standby, so no failover may lose it. */
const pgAutoFailover: System = defineSystem({
	name: 'pg-auto-failover',
	nodes: {
		monitor: {
			...server(
				'monitor',
				Object.entries(timeouts)
					.map(([name, ms]) => `echo pgautofailover.${name}=${ms} >> pg/postgresql.conf`)
					.join(';'),
			),
			isReady: async (context) => (await monitor(context, 'TABLE pgautofailover.formation')).length > 0,
		},
		db: {
			...server(
				'postgres --name NODE --monitor postgres://autoctl_node@monitor/pg_auto_failover',
				'pg_autoctl config set timeout.network_partition_timeout 4',
			),
			replicas: 3,
			dependsOn: ['monitor'],
			startsInTurn: true,
			isReady: async (context) => (await ask("reportedstate IN ('single', 'primary', 'secondary')")(context))[0],
			inspect: async (context) => ({ role: (await isWritable(context, context.node)) ? 'leader' : 'follower' }),
		},
	},
	bootstrap: (context) => query(context, 'db-1', 'CREATE TABLE ids (id int)'),
	// Like libpq with `target_session_attrs=read-write`, a client uses any node that accepts writes.
	createClient: asyncClient((context, known?: string) => ({
		async invoke({ f, value }) {
			const writable = async (db: string) => ((await isWritable(context, db)) ? db : Promise.reject());
			const primary = (f === 'add' && known) || (await Promise.any(['db-1', 'db-2', 'db-3'].map(writable)));
			known = undefined;
			const ids = await query(context, primary, f === 'add' ? `INSERT INTO ids VALUES (${value})` : 'TABLE ids');
			known = primary;
			return { type: 'ok', value: f === 'add' ? value : ids };
		},
	})),
	actions: {
		failover: action('perform_failover()'),
		promote: action("perform_promotion('default', nodename)"),
		maintenance: {
			role: 'db-3',
			interruptsService: true,
			timeoutMs: 30_000,
			async run(context) {
				await ask('pgautofailover.start_maintenance(nodeid)')(context);
				while (!(await ask("reportedstate = 'maintenance'")(context))[0]) await context.sleep(500);
				await ask('pgautofailover.stop_maintenance(nodeid)')(context);
			},
		},
		priority: action("set_node_candidate_priority('default', nodename, candidatepriority % 90 + 10)"),
	},
	finalChecks: {
		'every node is in a stable state': {
			eventually: (context) =>
				monitor(
					context,
					"SELECT concat_ws(' ', nodename, reportedstate, goalstate) FROM pgautofailover.node WHERE reportedstate NOT IN ('primary', 'secondary', 'maintenance')",
				),
		},
	},
	// The WAL receiver exits with code 1 whenever it is stopped.
	allow: ['stale-element', 'exit of a child of db with code 1'],
	workloads: serviceWorkloads.filter(({ name }) => name === 'set'),
	defaults: { rate: 2, concurrency: 2, timeMs: 15_000, recoveryMs: 10_000 },
});

export default pgAutoFailover;
