// Processes that end on purpose.
import { spawn, spawnSync } from 'node:child_process';
import { connect } from 'node:net';
import { reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { resource } from '../core/resource.mjs';

const durableThings = (api) => resource(api, '/things', { table: durableTables(api, ['things']).things });

function giveUp(message) {
	console.error(`FATAL ${message}`);
	process.exit(1);
}

/** Calls `onLate` when a timer is more than 300 ms late. */
function watchdog(onLate) {
	let last = performance.now();
	setInterval(() => {
		if (performance.now() - last > 500) onLate();
		last = performance.now();
	}, 200);
}

export default [
	{
		name: 'exits-without-coordinator',
		hasFiles: true,
		sentence: 'The service exits with 1 when it loses its coordinator, and at each start while that is down.',
		hasCoordinator: true,
		setup(api) {
			durableThings(api);
			connect(8080, 'coordinator')
				.setKeepAlive(true, 1000)
				.on('error', () => {})
				.on('close', () => giveUp('no connection to the coordinator'))
				.resume();
		},
	},
	{
		name: 'exits-on-failed-fsync',
		hasFiles: true,
		sentence: 'After a failed fsync, the service ends with an uncaught exception, and acknowledges nothing more.',
		schedule: 'when n1 reaches "serving sync journal.log" 200 times: fail EIO',
		setup: durableThings,
	},
	{
		name: 'watchdog-exits',
		hasFiles: true,
		sentence: 'After a pause, the service may have lost its lease, so it exits with 1.',
		setup(api) {
			durableThings(api);
			watchdog(() => giveUp('the lease may have expired'));
		},
	},
	{
		name: 'watchdog-aborts',
		hasFiles: true,
		sentence: 'After a pause, a watchdog aborts the service to get a core dump, as that of systemd does.',
		setup(api) {
			durableThings(api);
			watchdog(() => process.kill(process.pid, 'SIGABRT'));
		},
	},
	{
		name: 'recycled-workers',
		hasFiles: true,
		sentence: 'A worker process ends with 0 after each second, and is replaced. Every third is ended with SIGTERM.',
		setup(api) {
			durableThings(api);
			(function startWorker(number) {
				const worker = spawn('sleep', [number % 3 === 0 ? '60' : '1']).on('exit', () => startWorker(number + 1));
				if (number % 3 === 0) setTimeout(() => worker.kill(), 1000);
			})(1);
		},
	},
	{
		name: 'helpers-answer-with-1',
		hasFiles: true,
		sentence: 'Every 100th request asks `grep` whether a blocklist has the client. It exits with 1, which means no.',
		setup(api) {
			let requests = 0;
			const isBlocked = () => spawnSync('grep', ['-q', 'client', '/dev/null']).status === 0;
			api.use((_, next) => (++requests % 100 === 0 && isBlocked() ? reply(403, { error: 'blocked' }) : next()), [403]);
			durableThings(api);
		},
	},
	{
		name: 'helper-after-restart',
		hasFiles: true,
		sentence: 'Only a start with data asks `test` whether the last stop was clean. It exits with 1, which means no.',
		setup(api) {
			const { table } = durableThings(api);
			if (table.highestId > 0 && spawnSync('test', ['-e', 'clean-stop']).status !== 0) console.log('Recovering');
		},
	},
	{
		name: 'timed-out-helpers',
		hasFiles: true,
		sentence: 'A helper process that takes more than 50 ms is ended with SIGKILL, which happens once a second.',
		setup(api) {
			durableThings(api);
			setInterval(() => spawn('sleep', ['60'], { timeout: 50, killSignal: 'SIGKILL' }), 1000);
		},
	},
];
