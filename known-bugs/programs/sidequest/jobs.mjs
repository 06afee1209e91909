import { setTimeout } from 'node:timers/promises';
import pg from 'pg';
import { Job, Sidequest } from 'sidequest';

const timeouts = { connectionTimeoutMillis: 2000, query_timeout: 2000 };
const pool = new pg.Pool({ host: 'db', user: 'postgres', allowExitOnIdle: true, ...timeouts }).on('error', () => {});
export const record = (event, { id, attempt }) =>
	pool.query('INSERT INTO events VALUES ($1, $2, $3)', [event, id, attempt]);

/** Enqueues a job unless it exists. */
export const enqueueOnce = (job, id) =>
	Sidequest.build(job)
		.unique({ withArgs: true, period: 'month' })
		.enqueue(id)
		.catch((error) => {
			if (error.constructor.name !== 'DuplicatedJobError') throw error;
		});

export class Order extends Job {
	async run(id) {
		const chance = Math.random();
		if (chance < 0.15) throw new Error('The order fails.');
		if (chance < 0.3) return this.snooze(200);
		await enqueueOnce(Mail, id);
	}
}

export class Mail extends Job {
	async run() {
		await record('run', this);
		await setTimeout(50);
	}
}

export class Tick extends Job {
	run() {}
}
