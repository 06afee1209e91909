import { fileURLToPath } from 'node:url';
import { defineSystem, type System } from 'faultline';
import type { ScriptContext } from 'faultline/model';
import { jobsWorkload, postgresql } from 'faultline/systems';
import { rows } from '../rows.ts';

const app = fileURLToPath(new URL('app.py', import.meta.url));
const done = (step: string) => rows(`SELECT DISTINCT key FROM steps WHERE step = '${step}'`);

async function call({ http }: Pick<ScriptContext, 'http'>, node: string, path: string): Promise<string[]> {
	const { status, text } = await http(node, 'POST', path);
	if (status !== 200) throw new Error(text);
	return JSON.parse(text);
}

/** An order is enqueued in a transaction, and enqueues its shipment, which cancels a reminder. Each job runs at least once. */
const oban: System = defineSystem({
	name: 'oban',
	nodes: {
		db: postgresql,
		worker: { command: ['python', app], port: 8080, replicas: 2, dataFolder: '/data', dependsOn: ['db'] },
	},
	workloads: [
		jobsWorkload({
			submit: ({ http, home }, id) => http(home, 'POST', `/submit/${id}`),
			effects: { accept: done('accept'), order: done('order'), ship: done('ship') },
		}),
	],
	actions: {
		'pause-queue': { role: 'worker', run: (context) => call(context, context.node, '/pause/0') },
		'stop-queue': { role: 'worker', run: (context) => call(context, context.node, '/stop/0') },
		'scale-queue': { role: 'worker', run: (context) => call(context, context.node, '/scale/6') },
	},
	finalChecks: {
		'every job ends': {
			eventually: rows("SELECT worker || ' ' || id FROM oban_jobs WHERE state NOT IN ('completed', 'cancelled')"),
		},
		'worker-1 runs its queues': { eventually: (context) => call(context, 'worker-1', '/idle/0') },
		'worker-2 runs its queues': { eventually: (context) => call(context, 'worker-2', '/idle/0') },
		'an attempt runs once': { always: done('repeated attempt') },
		'a minute has one periodic job': {
			always: rows("SELECT key FROM steps WHERE step = 'tick' GROUP BY 1 HAVING count(*) > 1"),
		},
	},
	// Only the leader rescues jobs. Its lease and the time between two elections are not configurable.
	allow: ['recovery within 120s'],
	defaults: { rate: 4 },
});

export default oban;
