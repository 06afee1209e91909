import { defineSystem, type System } from 'faultline';
import { type ActionContext, asyncClient, type ScriptContext } from 'faultline/model';
import { serviceWorkloads } from 'faultline/systems';

const idOf = (node: string) => Number(node.slice(1));

async function ask({ connect }: Pick<ScriptContext, 'connect'>, node: string, request: unknown) {
	const connection = await connect(node);
	connection.write(`${JSON.stringify(request)}\n`);
	const answer = JSON.parse((await connection.readLine().finally(() => connection.close())) ?? '{"Err":"Closed"}');
	if ('Err' in answer) throw new Error(answer.Err);
	return answer.Ok;
}

/** Changes the voters. The leader brings the others back within a second. */
const changeVoters = (select: (context: ActionContext) => readonly string[], keepsLearners: boolean) => ({
	nodeCountMin: 2,
	interruptsService: true as const,
	async run(context: ActionContext) {
		if (context.healsOnlyQuorum) return;
		await ask(context, context.node, { AtLeader: { Voters: [select(context).map(idOf), keepsLearners] } });
	},
});

const openraft: System = defineSystem({
	name: 'openraft',
	program: {
		port: 7000,
		dataFolder: '/data',
		executables: { 'openraft-map': 'openraft-map' },
		command: ({ node, nodes, address }) => [
			...['openraft-map', `${idOf(node)}`, '0.0.0.0:7000'],
			...nodes.map((one) => `${address(one).host}:7000`),
		],
		settings: { 'pre-vote': { env: { PRE_VOTE: 'on' } } },
		inspect: async (context) => ({ role: await ask(context, context.node, 'Role') }),
	},
	createClient: asyncClient((context) => ({
		async invoke({ f, key, value }) {
			const command = f === 'cas' ? [key, ...(value as number[])] : [key, null, value];
			try {
				const result = await ask(
					context,
					context.home,
					f === 'read' ? { Read: key } : { AtLeader: { Write: command } },
				);
				if (f === 'read') return { type: 'ok', value: result };
				return result ? { type: 'ok', value } : { type: 'fail', outcome: 'refused', error: 'mismatch' };
			} catch (error) {
				const { message } = error as Error;
				const isRejected = /^(NoLeader|APIError\(ForwardToLeader)/.test(message);
				return { type: isRejected ? 'fail' : 'info', outcome: 'unavailable', error: message };
			}
		},
	})),
	workloads: serviceWorkloads.filter(({ name }) => name === 'register'),
	actions: {
		transfer: {
			interruptsService: true,
			run: (context) => ask(context, context.node, { AtLeader: { Transfer: idOf(context.node) } }),
		},
		remove: changeVoters(({ node, nodes }) => nodes.filter((one) => one !== node), false),
		'demote-others': changeVoters(({ node }) => [node], true),
	},
	replicaData: {
		async read(context) {
			const { meta, map } = await ask(context, context.node, 'Local');
			return { data: map, position: meta.last_log_id?.index ?? -1 };
		},
	},
	servesWithMajority: true,
	defaults: { rate: 30, concurrency: 3, recoveryMs: 10_000 },
});

export default openraft;
