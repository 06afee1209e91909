import { defineSystem, type System } from 'faultline';
import { type ActionContext, asyncClient } from 'faultline/model';
import { serviceWorkloads } from 'faultline/systems';

const settings = `raft.grpc.server.port=6000
	raft.server.storage.dir=/data
	raft.server.read.option=LINEARIZABLE
	raft.server.rpc.timeout.min=500ms
	raft.server.rpc.timeout.max=1000ms
	raft.server.leaderelection.leader.step-down.wait-time=2s
	raft.server.log.segment.size.max=1KB
	raft.server.log.preallocated.size=1KB
	raft.server.log.write.buffer.size=64KB
	raft.server.log.appender.buffer.byte-limit=32KB
	raft.server.log.appender.snapshot.chunk.size.max=128
	raft.server.log.purge.gap=10
	raft.server.log.purge.upto.snapshot.index=true
	raft.server.snapshot.auto.trigger.enabled=true
	raft.server.snapshot.auto.trigger.threshold=50
	raft.server.snapshot.creation.gap=1
	raft.server.snapshot.retention.file.num=2`;

async function ask({ node, http }: Pick<ActionContext, 'node' | 'http'>, path: string): Promise<string> {
	const { status, text } = await http(node, 'POST', path);
	if (status !== 200) throw new Error(text);
	return text;
}

const ratis: System = defineSystem({
	name: 'ratis',
	program: {
		port: 8080,
		dataFolder: '/data',
		executables: { 'ratis-store': 'ratis-store' },
		command({ node, nodes, address }) {
			return ['ratis-store', '/etc/ratis', node, '8080', ...nodes.map((one) => `${one}=${address(one).host}:6000`)];
		},
		files: () => ({ '/etc/ratis': settings }),
		documentedExits: ['Ratis has dismissed this member'],
		isReady: async ({ node, http }) => (await http(node, 'POST', '/read/k0')).status === 200,
		inspect: async (context) => ({ role: await ask(context, '/role') }),
	},
	createClient: asyncClient(({ home, http }) => ({
		async invoke({ f, key, value }) {
			const { status, text } = await http(home, 'POST', `/${f}/${key ?? 'set'}/${value}`);
			if (status !== 200) return { type: 'info', error: text };
			if (f === 'read')
				return { type: 'ok', value: key === undefined ? JSON.parse(text) : (JSON.parse(text)[0] ?? null) };
			return text === 'false' ? { type: 'fail', outcome: 'refused', error: 'mismatch' } : { type: 'ok', value };
		},
	})),
	workloads: serviceWorkloads.filter(({ name }) => name === 'register' || name === 'set'),
	forbid: ['stale-element'],
	actions: {
		snapshot: (context) => ask(context, '/snapshot'),
		'transfer-leadership': { interruptsService: true, run: (context) => ask(context, '/lead') },
		rejoin: {
			interruptsService: true,
			nodeCountMin: 3,
			timeoutMs: 30_000,
			async run(context) {
				await ask(context, '/leave');
				do await context.sleep(4000);
				while (!(await ask(context, '/read/k0').catch(() => false)));
			},
		},
	},
	replicaData: {
		async read(context) {
			const [position, all] = (await ask(context, '/local')).split('\n');
			return { data: { all: all! }, position: position! };
		},
	},
	defaults: { rate: 20, concurrency: 3, recoveryMs: 10_000 },
});

export default ratis;
