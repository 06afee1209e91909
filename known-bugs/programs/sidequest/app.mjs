import { createServer } from 'node:http';
import { setTimeout } from 'node:timers/promises';
import { Sidequest } from 'sidequest';
import { enqueueOnce, Mail, Order, record, Tick } from './jobs.mjs';

await Sidequest.start({
	backend: { driver: '@sidequest/postgres-backend', config: 'postgresql://postgres@db/postgres' },
	dashboard: { enabled: false },
	queueDefaults: { concurrency: 4 },
	jobDefaults: { timeout: 10_000, maxAttempts: 1000, retryDelay: 200, backoffStrategy: 'fixed' },
	minThreads: 1,
	maxThreads: 1,
	jobPollingInterval: 250,
	releaseStaleJobsIntervalMin: 1,
	releaseStaleJobsMaxStaleMs: 10_000,
	releaseStaleJobsMaxClaimedMs: 10_000,
});
await Sidequest.build(Tick).unique({ period: 'minute' }).schedule('*/5 * * * * *');

async function submit(id) {
	if (id % 3 === 0) {
		const mail = await Sidequest.build(Mail).queue('reminders').enqueue(id);
		await setTimeout(Math.random() * 250);
		// A cancellation that throws promises nothing.
		const job = await Sidequest.job.cancel(mail.id).catch(() => null);
		if (job?.state === 'canceled') await record('cancel', job);
	}
	await enqueueOnce(Order, id);
}

createServer(({ url }, response) =>
	submit(Number(url.slice(1))).then(
		() => response.end(),
		(error) => response.writeHead(500).end(error.message),
	),
).listen(8080);
