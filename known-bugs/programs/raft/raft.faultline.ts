import { defineSystem, type System } from 'faultline';
import { asyncClient } from 'faultline/model';
import { serviceWorkloads } from 'faultline/systems';

const raft: System = defineSystem({
	name: 'hashicorp-raft',
	nodeCount: 3,
	program: {
		port: 8080,
		dataFolder: '/data',
		executables: { 'raft-list': 'raft-list' },
		command: ({ node, nodes, address }) => ['raft-list', ...[node, ...nodes].map((one) => `${address(one).host}:7000`)],
		inspect: async ({ node, http }) => ({ role: JSON.parse((await http(node, 'GET', '/state')).text).role }),
	},
	createClient: asyncClient(({ home, nodes, http }, leader = home) => ({
		async invoke({ f, value }) {
			const { status, text } = await http(leader, 'POST', f === 'add' ? `/apply?,${value}` : '/apply');
			if (status !== 200) leader = nodes[(nodes.indexOf(leader) + 1) % nodes.length]!;
			if (text.startsWith('node is not the leader')) return { type: 'fail', outcome: 'redirected', error: text };
			if (status !== 200) return { type: 'info', error: text };
			return { type: 'ok', value: f === 'add' ? value : JSON.parse(`[${text.slice(1)}]`) };
		},
	})),
	allow: ['stale-element'],
	workloads: serviceWorkloads.filter(({ name }) => name === 'set'),
	replicaData: {
		read: async ({ node, http }) => ({ data: { list: JSON.parse((await http(node, 'GET', '/state')).text).list } }),
	},
});

export default raft;
