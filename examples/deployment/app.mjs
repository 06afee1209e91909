// A shop: node app.mjs api|worker|payments. BUG=lost-job has no sweeper, and BUG=double-charge no idempotency key.
import { createServer } from 'node:http';

const { BUG: bug } = process.env;
const ignore = () => {};
const idOf = (request) => Number(request.url.split('/')[2]);
const connection = { host: 'jobs', port: 6379 };

function serve(port, handle) {
	createServer(async (request, response) => {
		try {
			response.end(JSON.stringify(await handle(request)));
		} catch (error) {
			response.writeHead(500).end(String(error));
		}
	}).listen(port);
}

async function database() {
	const { default: pg } = await import('pg');
	const timeouts = { connectionTimeoutMillis: 2000, query_timeout: 2000 };
	return new pg.Pool({ host: 'db', user: 'postgres', max: 4, ...timeouts }).on('error', ignore);
}

const roles = {
	async api() {
		const db = await database();
		const { Queue } = await import('bullmq');
		const queue = new Queue('charge', { connection }).on('error', ignore);
		const retries = { attempts: 20, backoff: 200, removeOnComplete: true, removeOnFail: true };
		const enqueue = (id) => queue.add('charge', { id }, { jobId: `o${id}`, ...retries });
		// The API may die between the commit and the job.
		const sweep = async () => {
			for (const { id } of (await db.query('SELECT id FROM orders WHERE NOT paid')).rows) await enqueue(id);
		};
		if (bug !== 'lost-job') setInterval(() => sweep().catch(ignore), 2000);
		serve(8080, async (request) => {
			await db.query('INSERT INTO orders (id) VALUES ($1)', [idOf(request)]);
			await enqueue(idOf(request));
			return 'accepted';
		});
	},

	async worker() {
		const db = await database();
		const { Worker } = await import('bullmq');
		const charge = async ({ data: { id } }) => {
			if ((await db.query('SELECT paid FROM orders WHERE id = $1', [id])).rows[0].paid) return;
			const headers = bug === 'double-charge' ? {} : { 'Idempotency-Key': `o${id}` };
			const request = { method: 'POST', headers, signal: AbortSignal.timeout(2000) };
			if (!(await fetch(`http://payments:9000/charges/${id}`, request)).ok) throw new Error('refused');
			await db.query('UPDATE orders SET paid = true WHERE id = $1', [id]);
		};
		const locks = { lockDuration: 1000, stalledInterval: 1000, maxStalledCount: 20 };
		new Worker('charge', charge, { connection, concurrency: 10, ...locks }).on('error', ignore);
	},

	/** A stub of the payment provider. */
	payments() {
		const charges = [];
		const keys = new Set();
		serve(9000, async (request) => {
			if (request.method === 'GET') return charges;
			const key = request.headers['idempotency-key'];
			if (!keys.has(key)) charges.push(idOf(request));
			if (key) keys.add(key);
			await new Promise((done) => setTimeout(done, 100));
			return 'charged';
		});
	},
};

await roles[process.argv[2]]();
