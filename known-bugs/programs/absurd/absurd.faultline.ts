import { defineSystem, type System } from 'faultline';
import { jobsWorkload, postgresql } from 'faultline/systems';
import { rows } from '../rows.ts';

const completed = (queue: string) => rows(`SELECT completed_payload FROM absurd.t_${queue} WHERE state = 'completed'`);
const retry = rows("SELECT absurd.retry_task('reminders', task_id) FROM absurd.t_reminders WHERE state = 'failed'");
const cleanUp = rows("SELECT absurd.cleanup_tasks('reminders', 1, 5)");
const documentedExits = ['cannot start', 'terminating process'];

/** An order has steps, an event, a sleep and two children. It and its parcel must complete once. Its reminder must be cancelled, or fail. */
const absurd: System = defineSystem({
	name: 'absurd',
	nodes: {
		db: postgresql,
		worker: {
			command: ['absurd-app'],
			port: 8080,
			replicas: 2,
			dataFolder: '/data',
			dependsOn: ['db'],
			documentedExits,
		},
	},
	workloads: [
		jobsWorkload({
			submit({ http, home }, id) {
				http('worker-1', 'POST', `/${id}`).catch(() => {});
				return http(home, 'POST', `/${id}`);
			},
			effects: { order: completed('orders'), ship: completed('parcels') },
			repeatable: true,
		}),
	],
	actions: { 'retry-tasks': { role: 'db', run: retry }, 'clean-up': { role: 'db', run: cleanUp } },
	finalChecks: {
		'a step or an event has one value': {
			always: rows("SELECT name || ' ' || id FROM seen GROUP BY id, name HAVING count(DISTINCT value) > 1"),
		},
		'every reminder ends': {
			eventually: rows("SELECT params FROM absurd.t_reminders WHERE state NOT IN ('cancelled', 'failed')"),
		},
	},
	defaults: { rate: 3 },
});

export default absurd;
