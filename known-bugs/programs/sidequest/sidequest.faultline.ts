import { defineSystem, type System } from 'faultline';
import { jobsWorkload, postgresql } from 'faultline/systems';
import { rows } from '../rows.ts';

const completed = (job: string) =>
	rows(
		`SELECT DISTINCT args->0 FROM sidequest_jobs WHERE class = '${job}' AND state = 'completed' AND queue = 'default'`,
	);

/** Each order enqueues a mail, and both must complete. Some orders also cancel a reminder. */
const sidequest: System = defineSystem({
	name: 'sidequest',
	nodes: {
		db: postgresql,
		worker: { command: ['sidequest-app'], port: 8080, replicas: 2, dataFolder: '/data', dependsOn: ['db'] },
	},
	bootstrap: rows('CREATE TABLE events (event text, job int, attempt int)'),
	workloads: [
		jobsWorkload({
			submit: ({ http, home }, id) => http(home, 'POST', `/${id}`),
			effects: { order: completed('Order'), mail: completed('Mail') },
			repeatable: true,
		}),
	],
	finalChecks: {
		'every job ends': {
			eventually: rows(
				`SELECT id FROM sidequest_jobs WHERE state NOT IN ('completed', 'canceled') AND class <> 'Tick'`,
			),
		},
		'a unique job exists once in its period': {
			always: rows(`SELECT args->0 FROM sidequest_jobs WHERE class <> 'Tick'
				GROUP BY 1, class, queue, date_trunc('month', inserted_at) HAVING count(*) > 1 AND queue = 'default'`),
		},
		'an attempt is issued once': {
			always: rows(`SELECT job FROM events WHERE event = 'run' GROUP BY job, attempt HAVING count(*) > 1`),
		},
		'a job that is canceled before its first attempt never runs': {
			always: rows(
				`SELECT job FROM events WHERE event = 'cancel' AND attempt = 0 INTERSECT SELECT job FROM events WHERE event = 'run'`,
			),
		},
	},
	// Stale jobs are released at most once a minute.
	allow: ['recovery within 120s'],
	defaults: { rate: 3 },
});

export default sidequest;
