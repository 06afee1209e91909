import { defineSystem, type System } from 'faultline';
import { asyncClient } from 'faultline/model';
import { serviceWorkloads } from 'faultline/systems';

/** Its manual says that the log is "process-crash safe, not power-loss safe". */
const dEngine: System = defineSystem({
	name: 'd-engine',
	program: {
		port: 8080,
		dataFolder: '/data',
		executables: { 'd-engine-store': 'd-engine-store' },
		command: () => ['d-engine-store', '0.0.0.0:8080'],
		env: { CONFIG_PATH: '/etc/node.toml' },
		files: ({ node, nodes, address }) => ({
			'/etc/node.toml': `[cluster]\nnode_id = ${node.slice(1)}\nlisten_address = "0.0.0.0:9081"\ndb_root_dir = "/data/db"
				initial_cluster = [${nodes.map((one) => `{ id = ${one.slice(1)}, address = "${address(one).host}:9081", role = 1, status = 3 }`)}]
				[raft]\ngeneral_raft_timeout_duration_in_ms = 1000
				[raft.snapshot]\nsnapshots_dir = "/data/snapshots"\nmax_log_entries_before_snapshot = 40
				snapshot_cool_down_since_last_check = { secs = 1, nanos = 0 }`,
		}),
		isReady: async ({ node, http }) => (await http(node, 'GET', '/role')).text !== 'none',
		inspect: async ({ node, http }) => ({ role: (await http(node, 'GET', '/role')).text }),
	},
	createClient: asyncClient(({ home, nodes, http }, leader = home) => ({
		async invoke({ f, key, value }) {
			const asked = leader;
			leader = nodes[(nodes.indexOf(asked) + 1) % nodes.length]!;
			const { status, text } = await http(asked, 'POST', `/${f}/${key}/${value}`);
			if (text.includes('Not leader')) return { type: 'fail', outcome: 'redirected', error: text };
			if (status !== 200) return { type: 'info', error: text };
			leader = asked;
			if (f === 'read') return { type: 'ok', value: JSON.parse(text) };
			return text === 'true' ? { type: 'ok', value } : { type: 'fail', error: 'mismatch' };
		},
	})),
	workloads: serviceWorkloads.filter(({ name }) => name === 'register'),
	replicaData: { read: async ({ node, http }) => ({ data: { all: (await http(node, 'GET', '/local')).text } }) },
	excludeFaults: ['power-failure'],
	defaults: { rate: 30, concurrency: 3, recoveryMs: 10_000 },
});

export default dEngine;
