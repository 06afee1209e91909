import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { Absurd } from 'absurd-sdk';
import pg from 'pg';

const timeouts = { connectionTimeoutMillis: 5000, query_timeout: 5000 };
const db = new pg.Pool({ host: 'db', user: 'postgres', ...timeouts }).on('error', ({ message }) =>
	console.error(message),
);
const apps = ['orders', 'parcels', 'reminders'].map((queueName) => new Absurd({ db, queueName }));
const [orders, parcels, reminders] = apps;
const retryStrategy = { kind: 'exponential', baseSeconds: 0.2, factor: 2, maxSeconds: 2 };
const spawn = (app, name, id, options) =>
	app.spawn(name, id, { idempotencyKey: `${id}`, maxAttempts: 1000, retryStrategy, ...options });
const flaky = async () => (Math.random() < 0.2 ? Promise.reject('The step fails.') : Math.random());
const note = (id, name, value) => db.query('INSERT INTO seen VALUES ($1, $2, $3)', [id, name, `${value}`]);

orders.registerTask({ name: 'order' }, async (id, ctx) => {
	await note(id, 'payment', await ctx.step('pay', flaky));
	const cancellation = { maxDuration: 2 };
	const reminder = await ctx.step('remind', () => spawn(reminders, 'remind', id, { maxAttempts: 2, cancellation }));
	const parcel = await ctx.step('ship', () => spawn(parcels, 'ship', id));
	// A timeout fails this attempt. A second wait would return without an event: see `reproduce-second-wait.py`.
	await note(id, 'label', await ctx.awaitEvent(`packed ${id}`, id % 2 ? { timeout: 1 } : {}));
	// The cleanup may have removed the reminder.
	const unlessGone = (error) => (/not found/.test(error.message) ? null : Promise.reject(error));
	if (id % 3) await ctx.step('cancel', () => reminders.cancelTask(reminder.taskID).then(() => null, unlessGone));
	await ctx.sleepFor('wait', 0.2);
	return (await ctx.awaitTaskResult(parcel.taskID, { queue: 'parcels' })).result;
});
parcels.registerTask({ name: 'ship' }, async (id, ctx) => {
	await ctx.sleepFor('pack', (id % 3) / 2);
	await orders.emitEvent(`packed ${id}`, Math.random());
	await ctx.heartbeat();
	await note(id, 'weight', await ctx.step('weigh', flaky));
	return id;
});
reminders.registerTask({ name: 'remind' }, async (id, ctx) => {
	await ctx.step('write', flaky);
	for (;;) await ctx.sleepFor('pause', 1 + (id % 2));
});

async function install() {
	const isInstalled = async (client) => (await client.query("SELECT FROM pg_tables WHERE tablename = 'seen'")).rowCount;
	if (await isInstalled(db)) return;
	const client = (await db.connect()).on('error', () => {});
	await client.query('BEGIN; SET LOCAL idle_in_transaction_session_timeout = 5000; SELECT pg_advisory_xact_lock(1)');
	if (!(await isInstalled(client))) {
		await client.query(readFileSync(new URL('absurd.sql', import.meta.url), 'utf8'));
		await client.query('CREATE TABLE seen (id int, name text, value text)');
		const partitioned = { storageMode: 'partitioned', partitionLookahead: '1 day' };
		for (const app of apps)
			await app.bindToConnection(client).createQueue(undefined, app === parcels ? partitioned : {});
	}
	await client.query('COMMIT');
	client.release();
}
await install().catch(({ message }) => {
	console.error('cannot start:', message);
	process.exit(1);
});

const onError = (error) => console.error(error.message ?? error);
const options = { concurrency: 4, claimTimeout: 3, pollInterval: 0.5, onError };
const workers = await Promise.all(apps.map((app) => app.startWorker(options)));
createServer(({ url }, response) =>
	spawn(orders, 'order', Number(url.slice(1))).then(
		() => response.end(),
		(error) => response.writeHead(500).end(error.message),
	),
).listen(8080);
process.on('SIGTERM', () => Promise.all(workers.map((worker) => worker.close())).finally(() => process.exit()));
