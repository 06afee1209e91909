import { createHash, createHmac } from 'node:crypto';
import { defineSystem, type System } from 'faultline';
import { asyncClient, type ClientContext, type ScriptContext } from 'faultline/model';
import { serviceWorkloads } from 'faultline/systems';

const accessKeyId = `GK${'1'.repeat(24)}`;
const secretAccessKey = '2'.repeat(64);
const settings = `metadata_dir = "/data/meta"; data_dir = "/data/blocks"
	replication_factor = 3; block_size = "4K"; lmdb_map_size = "1G"; rpc_timeout_msec = 3000; rpc_ping_timeout_msec = 3000
	rpc_bind_addr = "0.0.0.0:3901"; rpc_secret = "${'3'.repeat(64)}"
	s3_api = { api_bind_addr = "0.0.0.0:3900", s3_region = "garage" }
	admin = { api_bind_addr = "0.0.0.0:3903", admin_token = "test" }`;

async function admin({ http }: Pick<ScriptContext, 'http'>, node: string, name: string, body?: object) {
	const options = { port: 3903, headers: { Authorization: 'Bearer test' } };
	const { status, text } = await http(node, body ? 'POST' : 'GET', `/v2/${name}`, JSON.stringify(body), options);
	return status === 200 ? JSON.parse(text) : Promise.reject(new Error(text));
}

/** Makes one node a gateway, so that its data moves to the others. As the manual demands, all calls go to the same node. */
async function changeLayout(run: ScriptContext) {
	const { nodes, layoutVersion } = await admin(run, 'n1', 'GetClusterStatus');
	// Each change makes the nodes compare all their tables, which takes seconds of CPU time.
	if (layoutVersion > 1) return;
	const gateway = run.random.pick(nodes);
	const roleOf = (one: { id: string }) => ({
		id: one.id,
		zone: one.id,
		tags: [],
		capacity: one === gateway ? null : 1e9,
	});
	await admin(run, 'n1', 'UpdateClusterLayout', { roles: nodes.map(roleOf) });
	await admin(run, 'n1', 'ApplyClusterLayout', { version: layoutVersion + 1 });
}

async function bootstrap(run: ScriptContext) {
	for (const node of run.nodes.slice(1)) {
		const [id] = Object.keys((await admin(run, node, 'GetNodeInfo?node=self')).success);
		await admin(run, 'n1', 'ConnectClusterNodes', [`${id}@${run.address(node).host}:3901`]);
	}
	await changeLayout(run);
	// A node stores the addresses of its peers once a minute.
	await run.sleep(61_000);
	await admin(run, 'n1', 'ImportKey', { accessKeyId, secretAccessKey });
	const { id: bucketId } = await admin(run, 'n1', 'CreateBucket', { globalAlias: 'test' });
	await admin(run, 'n1', 'AllowBucketKey', { bucketId, accessKeyId, permissions: { read: true, write: true } });
}

/** Sends a request with AWS Signature Version 4. The parameters of its query must be sorted. */
async function s3({ http, home }: ClientContext, method: string, target: string, body = '', more = {}) {
	const [path, query] = `/test/${target}`.split('?');
	const date = new Date().toISOString().replace(/[-:]|\.\d+/g, '');
	const scope = [date.slice(0, 8), 'garage', 's3', 'aws4_request'];
	const headers = { host: home, 'x-amz-content-sha256': 'UNSIGNED-PAYLOAD', ...more, 'x-amz-date': date };
	const names = Object.keys(headers).join(';');
	const lines = Object.entries(headers).map((one) => one.join(':'));
	const request = [method, path, query, ...lines, '', names, 'UNSIGNED-PAYLOAD'].join('\n');
	const text = ['AWS4-HMAC-SHA256', date, scope.join('/'), createHash('sha256').update(request).digest('hex')];
	const sign = (key: Buffer, part: string) => createHmac('sha256', key).update(part).digest();
	const signature = [...scope, text.join('\n')].reduce(sign, Buffer.from(`AWS4${secretAccessKey}`)).toString('hex');
	const authorization = `AWS4-HMAC-SHA256 Credential=${accessKeyId}/${scope.join('/')},SignedHeaders=${names},Signature=${signature}`;
	const answer = await http(home, method, `/test/${target}`, body, { headers: { ...headers, authorization } });
	return answer.status < 300 && !answer.text.includes('<Error>') ? answer.text : Promise.reject(new Error(answer.text));
}

const tags = (name: string, xml: string) => [...xml.matchAll(RegExp(`<${name}>(.*?)<`, 'g'))].map((match) => match[1]);
/** Small objects are stored with the metadata, and large ones in blocks. */
const contentOf = (key: unknown) => `${key} `.repeat(Number(key) % 2 ? 1 : 2000);

/** An element is an object with the right content, whose draft is deleted. The draft is overwritten, and then copied. */
const createClient = asyncClient((client) => ({
	async invoke({ f, value }) {
		if (f === 'read') {
			const keys = tags('Key', await s3(client, 'GET', '?list-type=2'));
			const done = keys.filter((key) => !key?.endsWith('-draft') && !keys.includes(`${key}-draft`));
			const read = async (key: unknown) => ((await s3(client, 'GET', `${key}`)) === contentOf(key) ? Number(key) : -1);
			return { type: 'ok', value: await Promise.all(done.map(read)) };
		}
		const draft = `${value}-draft`;
		await s3(client, 'PUT', draft, 'old');
		if (Number(value) % 3 === 0) {
			const [id] = tags('UploadId', await s3(client, 'POST', `${draft}?uploads=`));
			await s3(client, 'PUT', `${draft}?partNumber=1&uploadId=${id}`, contentOf(value));
			const part = `<Part><PartNumber>1</PartNumber><ETag>${createHash('md5').update(contentOf(value)).digest('hex')}</ETag></Part>`;
			await s3(client, 'POST', `${draft}?uploadId=${id}`, `<CompleteMultipartUpload>${part}</CompleteMultipartUpload>`);
		} else await s3(client, 'PUT', draft, contentOf(value));
		await s3(client, 'PUT', `${value}`, '', { 'x-amz-copy-source': `/test/${draft}` });
		await s3(client, 'DELETE', draft);
		return { type: 'ok', value };
	},
}));

const repairs = ['tables', 'blocks', 'versions', 'multipartUploads', 'blockRefs', 'blockRc', { scrub: 'start' }];

/** The manual promises read-after-write consistency. Its options for syncs only "reduce the risk", so the power stays on. */
const garage: System = defineSystem({
	name: 'garage',
	nodeCount: 4,
	swarmNodeCounts: [4],
	program: {
		port: 3900,
		dataFolder: '/data',
		executables: { garage: 'garage' },
		files: () => ({ '/etc/garage.toml': settings.replaceAll('; ', '\n') }),
		command: () => ['garage', 'server'],
	},
	bootstrap,
	createClient,
	workloads: serviceWorkloads.filter(({ name }) => name === 'set'),
	actions: {
		layout: changeLayout,
		snapshot: (run) => admin(run, run.node, 'CreateMetadataSnapshot?node=self', {}),
		repair: (run) => admin(run, run.node, 'LaunchRepairOperation?node=self', { repairType: run.random.pick(repairs) }),
	},
	hasLeader: false,
	excludeFaults: ['power-failure'],
	defaults: { rate: 3, concurrency: 4, timeMs: 10_000, recoveryMs: 6_000 },
});

export default garage;
