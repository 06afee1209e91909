import { defineSystem, type System } from 'faultline';
import { jobsWorkload, postgresql, redis } from 'faultline/systems';
import pg from 'pg';

async function query(server: { host: string; port: number }, statement: string) {
	const client = new pg.Client({ ...server, user: 'postgres' }).on('error', () => {});
	await client.connect();
	return (await client.query(statement).finally(() => client.end())).rows;
}

const shop: System = defineSystem({
	name: 'shop',
	nodes: {
		db: postgresql,
		jobs: redis,
		api: { command: ['node', 'app.mjs', 'api'], port: 8080, replicas: 2, dependsOn: ['db', 'jobs'] },
		worker: { command: ['node', 'app.mjs', 'worker'], dependsOn: ['db', 'jobs'] },
		payments: { command: ['node', 'app.mjs', 'payments'], port: 9000, external: true },
	},
	bootstrap: ({ address }) => query(address('db'), 'CREATE TABLE orders (id int PRIMARY KEY, paid bool DEFAULT false)'),
	workloads: [
		jobsWorkload({
			submit: ({ http, home }, id) => http(home, 'POST', `/orders/${id}`),
			effects: { charge: async ({ http }) => (await http('payments', 'GET', '/charges')).json() },
		}),
	],
	finalChecks: { 'every order is paid': ({ address }) => query(address('db'), 'SELECT id FROM orders WHERE NOT paid') },
});
export default shop;
