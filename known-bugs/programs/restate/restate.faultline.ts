import { fileURLToPath } from 'node:url';
import { defineSystem, type System } from 'faultline';
import { asyncClient, type ClientContext, type ScriptContext, type ServerContext } from 'faultline/model';
import { jobsWorkload, serviceWorkloads } from 'faultline/systems';

const settingsOf = ({
	node,
	nodes,
}: ServerContext) => `node-name = "${node}"; base-dir = "/data"; disable-telemetry = true
	advertised-address = "http://${node}:5122"; auto-provision = ${node === nodes[0]}; log-format = "compact"
	default-replication = 2; default-num-partitions = 2; default-thread-pool-size = 2; rocksdb-total-memory-size = "256 MiB"
	metadata-client.addresses = ${JSON.stringify(nodes.map((one) => `http://${one}:5122`))}
	default-retry-policy = { max-interval = "2s", max-attempts = 10000 }
	metadata-server.log-trim-threshold = 10; bifrost.auto-recovery-interval = "3s"; gossip-suspect-interval = "1s"
	networking.disable-compression = true; gossip-tick-interval = "200ms"
	[worker]; trim-delay-interval = "0s"; invoker = { inactivity-timeout = "3s", abort-timeout = "3s" }
	[worker.snapshots]; destination = "s3://bucket/test"; snapshot-interval-num-records = 200; aws-region = "local"
	aws-endpoint-url = "http://tools:9000"; aws-allow-http = true; aws-access-key-id = "test"; aws-secret-access-key = "test"`;

async function post({ http }: Pick<ClientContext, 'http'>, node: string, path: string, body: unknown, port = 8080) {
	const headers = { 'Content-Type': 'application/json' };
	const { status, text } = await http(node, 'POST', path, JSON.stringify(body), { headers, port });
	return status < 300 ? JSON.parse(text) : Promise.reject(new Error(text));
}

const restatectl = (command: string) => ({
	role: 'restate',
	async run({ http, node, random }: ScriptContext & { node: string }) {
		const args = `--address http://${node}:5122 --yes ${command.replace('ID', String(random.integer(0, 1)))}`;
		const { status, text } = await http('tools', 'POST', '/restatectl', args);
		if (status !== 200) throw new Error(text);
	},
});
const deploy = (run: ScriptContext) =>
	post(run, 'restate-1', '/deployments', { uri: 'http://app:9080', force: true }, 9070);
const listOf = (key: string) => (client: ClientContext) => post(client, client.home, `/list/${key}/read`, null);
const jobs = jobsWorkload({
	submit: (client, id) => post(client, client.home, '/job/run/send', id).then(() => true),
	effects: { called: listOf('called'), sent: listOf('sent') },
});

/** An invocation runs to its end exactly once, and the handlers of a virtual object run one at a time on its latest state. */
const restate: System = defineSystem({
	name: 'restate',
	nodes: {
		tools: { command: ['node', fileURLToPath(new URL('tools.mjs', import.meta.url))], port: 9000, external: true },
		app: { command: ['restate-app'], port: 9080, dataFolder: '/data' },
		restate: {
			replicas: 3,
			port: 8080,
			dataFolder: '/data',
			dependsOn: ['tools', 'app'],
			files: (context) => ({ '/etc/restate.toml': settingsOf(context).replaceAll('; ', '\n') }),
			command: ['restate-server', '--config-file', '/etc/restate.toml'],
		},
	},
	bootstrap: (run) => deploy(run).then(() => post(run, 'restate-1', '/list/called/read', null)),
	createClient: asyncClient((client) => ({
		invoke: ({ f, key, value }) => post(client, client.home, `/register/${key}/${f}`, value),
	})),
	workloads: [
		{ ...jobs, defaults: { ...jobs.defaults, rate: 3, timeMs: 10_000 } },
		...serviceWorkloads.filter(({ name }) => name === 'register'),
	],
	actions: {
		snapshot: restatectl('snapshots create --trim-log'),
		reconfigure: restatectl('logs reconfigure --log-id ID'),
		grow: restatectl('config set --partition-replication 3'),
		shrink: restatectl('config set --partition-replication 1'),
	},
	defaults: { rate: 5, concurrency: 3, timeMs: 10_000, recoveryMs: 10_000 },
});

export default restate;
