import { fileURLToPath } from 'node:url';
import { defineSystem, type System } from 'faultline';
import { serviceWorkloads } from 'faultline/systems';
import { createClient } from '../endpoints.ts';

const server = fileURLToPath(new URL('server.py', import.meta.url));

/** The library does not sync its files, so the power stays on. */
const pysyncobj: System = defineSystem({
	name: 'pysyncobj',
	nodeCount: 3,
	program: {
		port: 8080,
		dataFolder: '/data',
		executables: { python: 'python' },
		command: ({ node, nodes, address }) => [
			'python',
			server,
			...[node, ...nodes.filter((one) => one !== node)].map((one) => `${address(one).host}:7000`),
		],
	},
	createClient,
	allow: ['stale-element'],
	workloads: serviceWorkloads.filter(({ name }) => name === 'set'),
	hasLeader: false,
	nemeses: ['partition', 'crash-one', 'pause'],
	defaults: { rate: 20, concurrency: 3 },
});

export default pysyncobj;
