import { defineSystem, type System } from 'faultline';
import { asyncClient, type ClientContext, type ScriptContext } from 'faultline/model';
import { redis, serviceWorkloads } from 'faultline/systems';

const masters = 'store-1:9333,store-2:9333,store-3:9333';
const common = '-ip=$(hostname) -ip.bind=0.0.0.0';
const master = `weed master ${common} -mdir=/data -peers=${masters} -defaultReplication=001 -electionTimeout=1s -volumeSizeLimitMB=8`;
const volume = `weed volume ${common} -dir=/data -mserver=${masters} -max=30 -preStopSeconds=1`;
const env = { WEED_LEVELDB2_ENABLED: 'false', WEED_REDIS2_ENABLED: 'true', WEED_REDIS2_ADDRESS: 'names:6379' };

async function send({ http }: ClientContext, method: string, path: string, body?: string) {
	const { status, text } = await http('filer', method, path, body, { headers: { Accept: 'application/json' } });
	return status < 300 ? text : Promise.reject(new Error(`status ${status} ${text}`));
}

/** A file whose content the volume servers do not find has no element. */
async function elementsIn(client: ClientContext, path: string) {
	const text = await send(client, 'GET', path).catch((error) =>
		/404 Not Found/.test(error) ? undefined : Promise.reject(error),
	);
	return text === undefined ? [] : [text === `${path} end` ? Number(path.slice(5)) : -1];
}

/** An element is a file with the right content. It is overwritten, appended to and renamed, and another file is deleted. */
const createClient = asyncClient((client) => ({
	async invoke({ f, value }) {
		if (f === 'read') {
			const entries: { FullPath: string }[] = JSON.parse(await send(client, 'GET', '/set/?limit=9999')).Entries ?? [];
			const files = await Promise.all(entries.map(({ FullPath }) => elementsIn(client, FullPath)));
			return { type: 'ok', value: files.flat() };
		}
		const draft = `/drafts/${value}`;
		await send(client, 'PUT', `${draft}?fsync=true`, 'old');
		if (Number(value) % 2 === 0) await send(client, 'DELETE', draft);
		await send(client, 'PUT', `${draft}?fsync=true`, `/set/${value}`);
		await send(client, 'PUT', `${draft}?fsync=true&op=append`, ' end');
		await send(client, 'POST', `/set/${value}?mv.from=${draft}`);
		return { type: 'ok', value };
	},
}));

/** An action that runs a command of `weed shell` for one of the first volumes. */
const shell = (commandOf: (id: number, source?: string, target?: string) => string) => ({
	timeoutMs: 60_000,
	async run({ connect, http, random }: ScriptContext) {
		const id = random.integer(1, 6);
		const { text } = await http('store-1', 'GET', `/dir/lookup?volumeId=${id}`);
		const servers = random.shuffle(['store-1:8080', 'store-2:8080', 'store-3:8080']);
		const command = commandOf(
			id,
			servers.find((one) => text.includes(one)),
			servers.find((one) => !text.includes(one)),
		);
		const connection = await connect('shell');
		connection.write(`lock\n${command}\nunlock\nexit\n`);
		for (let line = await connection.readLine(); line !== undefined; line = await connection.readLine())
			if (line.startsWith('error')) throw new Error(line);
	},
});

/** Each write is synced on two volume servers. Redis keeps the names of the files, and is not under test. */
const seaweedfs: System = defineSystem({
	name: 'seaweedfs',
	nodes: {
		names: { server: redis, external: true },
		store: {
			replicas: 3,
			port: 9333,
			dataFolder: '/data',
			executables: { weed: 'seaweedfs' },
			command: ['sh', '-c', `exec ${master}`],
			sidecars: [['sh', '-c', `exec ${volume}`]],
			inspect: async ({ http, node }) => ({
				role: (await http(node, 'GET', '/cluster/status')).text.includes('"IsLeader":true') ? 'leader' : 'follower',
			}),
		},
		filer: {
			port: 8888,
			dataFolder: '/data',
			dependsOn: ['names', 'store'],
			env,
			command: ['weed', 'filer', '-ip=filer', '-ip.bind=0.0.0.0', `-master=${masters}`],
			isReady: async ({ http }) => (await http('filer', 'PUT', '/ready', 'ready')).status < 300,
		},
		shell: {
			command: ['socat', 'TCP-LISTEN:7000,fork', `SYSTEM:weed shell -master='"${masters}"' 2>&1`],
			external: true,
			port: 7000,
		},
	},
	// A new leader of the masters assigns no files for 15 s.
	bootstrap: ({ http, sleep }) => sleep(15_000).then(() => http('filer', 'POST', '/set/')),
	createClient,
	allow: ['recovery within 25s'],
	workloads: serviceWorkloads.filter(({ name }) => name === 'set'),
	actions: {
		vacuum: shell((id) => `volume.vacuum -garbageThreshold=0.01 -volumeId=${id}`),
		move: shell((id, source, target) => `volume.move -volumeId=${id} -source=${source} -target=${target}`),
		repair: shell(() => 'volume.fix.replication -apply\nvolume.check.disk -apply\nec.rebuild -apply'),
		encode: shell((id) => `ec.encode -volumeId=${id}`),
		decode: shell(() => 'ec.decode'),
	},
	defaults: { rate: 3, concurrency: 3, timeMs: 20_000, recoveryMs: 25_000 },
});

export default seaweedfs;
