import { fileURLToPath } from 'node:url';
import { defineSystem, type System } from 'faultline';
import { type ActionContext, asyncClient, type ScriptContext } from 'faultline/model';
import { serviceWorkloads } from 'faultline/systems';

const settings = `socket: { enabled: true, path: /var/run/litestream.sock }
levels: [{ interval: 2s }, { interval: 6s }]
snapshot: { interval: 10s, retention: 20s }
l0-retention: 3s
l0-retention-check-interval: 2s
dbs:
- { path: /data/db/app.db, min-checkpoint-page-count: 20, truncate-page-n: 100, checkpoint-interval: 5s, replica: {
    url: 's3://backups/app', endpoint: 'http://s3:9000', region: us-east-1, access-key-id: minioadmin, secret-access-key: minioadmin } }`;

async function call({ http }: Pick<ScriptContext, 'http'>, node: string, name: string, argument: unknown = null) {
	const { status, text } = await http(node, 'POST', `/${name}/${argument}`);
	return status === 200 ? JSON.parse(text) : Promise.reject(new Error(text));
}
const onPrimary = (name: string) => ({ role: 'db-1', run: (context: ActionContext) => call(context, 'db-1', name) });

/** `db-1` replicates to S3, and `db-2` follows. Replication is asynchronous, so a backup or a new disk first waits for a sync. */
const litestream: System = defineSystem({
	name: 'litestream',
	nodes: {
		s3: {
			command: ['sh', '-c', 'mkdir -p /data/backups; exec minio server /data'],
			port: 9000,
			dataFolder: '/data',
			external: true,
			executables: { minio: 'minio' },
			env: { MINIO_UPDATE: 'off', MINIO_BROWSER: 'off' },
		},
		db: {
			command: ['python3', fileURLToPath(new URL('app.py', import.meta.url))],
			replicas: 2,
			port: 8080,
			dataFolder: '/data',
			dependsOn: ['s3'],
			executables: { litestream: 'litestream' },
			files: () => ({ '/etc/litestream.yml': settings }),
		},
	},
	bootstrap: (context) => call(context, 'db-1', 'create'),
	createClient: asyncClient((context) => ({
		invoke: async ({ f, value }) => {
			const ids = await call(context, 'db-1', f, value);
			return { type: 'ok', value: f === 'add' ? value : ids };
		},
	})),
	actions: {
		vacuum: onPrimary('vacuum'),
		checkpoint: onPrimary('checkpoint'),
		'restart-litestream': { role: 'db', run: (context) => call(context, context.node, 'restart') },
		'replace-disk': { ...onPrimary('replace'), interruptsService: true },
		backup: { ...onPrimary('backup'), restore: async (_, ids) => ids as number[] },
	},
	replicaData: { role: 'db', read: async (context) => ({ data: { ids: await call(context, context.node, 'read') } }) },
	finalChecks: {
		'a restore has the data of the primary': {
			async eventually(context) {
				const restored = await call(context, 'db-1', 'restore');
				const ids = await call(context, 'db-1', 'read');
				return String(restored) === String(ids) ? [] : [{ restored, ids }];
			},
		},
	},
	workloads: serviceWorkloads.filter(({ name }) => name === 'set'),
	hasLeader: false,
	defaults: { rate: 8, concurrency: 2, timeMs: 15_000 },
});

export default litestream;
