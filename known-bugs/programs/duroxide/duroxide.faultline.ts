import { fileURLToPath } from 'node:url';
import { defineSystem, type System } from 'faultline';
import { jobsWorkload, postgresql } from 'faultline/systems';
import { rows } from '../rows.ts';

const app = fileURLToPath(new URL('app.py', import.meta.url));
const executions = (column: string, condition: string) =>
	rows(`SELECT ${column} FROM instances JOIN executions USING (instance_id) WHERE ${condition}`);
const completed = (name: string) =>
	executions('output::int', `orchestration_name = '${name}' AND status = 'Completed'`);
const summary = "concat_ws(' ', instance_id, status, output)";

/** An order has retries, a session and a child with messages, and it cancels a reminder. It and its child must complete once. */
const duroxide: System = defineSystem({
	name: 'duroxide',
	nodes: {
		db: postgresql,
		worker: {
			command: ['python', app],
			port: 8080,
			replicas: 2,
			dataFolder: '/data',
			env: { NO_COLOR: '1' },
			dependsOn: ['db'],
		},
	},
	workloads: [
		jobsWorkload({
			submit({ http, home }, id) {
				// The ID of an instance cannot be used again.
				if (id % 4 === 0) http('worker-1', 'POST', `/submit/${id}`).catch(() => {});
				return http(home, 'POST', `/submit/${id}`);
			},
			effects: { order: completed('order'), ship: completed('ship') },
		}),
	],
	actions: { prune: { role: 'worker', run: ({ http, node }) => http(node, 'POST', '/prune/null') } },
	finalChecks: {
		'only a cancellation fails an instance': {
			always: executions(summary, "status = 'Failed' AND NOT (orchestration_name = 'remind' AND output ~ 'cancel')"),
		},
		'every instance ends': { eventually: executions(summary, "status = 'Running'") },
	},
	defaults: { rate: 2 },
});

export default duroxide;
