// Services that refuse requests on purpose, for a limited time. No refused request has an effect.
import { existsSync } from 'node:fs';
import { reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { resource } from '../core/resource.mjs';

/** The factor by which the outages after a fault last longer than their sentences say. */
const stretch = Number(process.env.STRETCH ?? 1);

/** A durable collection that answers 503 while `isRefused(request)` is true. */
function refusing(api, error, isRefused) {
	api.use((request, next) => (isRefused(request) ? reply(503, { error }, { 'Retry-After': '1' }) : next()), [503]);
	resource(api, '/things', { table: durableTables(api, ['things']).things });
}

/** Returns a function for the milliseconds since this process started. They are infinite in the first process of a node. */
function sinceRestart() {
	const start = existsSync('journal.log') ? performance.now() : -Infinity;
	return () => (performance.now() - start) / stretch;
}

/** Returns a function for the milliseconds since a timer was last late, as after a pause. They are infinite before that. */
function sincePause() {
	let tick = performance.now();
	let resumed = -Infinity;
	setInterval(() => {
		if (performance.now() - tick > 500) resumed = performance.now();
		tick = performance.now();
	}, 200);
	return () => (performance.now() - resumed) / stretch;
}

export default [
	{
		name: 'circuit-breaker',
		hasFiles: true,
		sentence:
			'A pause opens a circuit breaker for 3 s. For 2 s more it is half open, and lets one request in ten pass.',
		setup(api) {
			const elapsed = sincePause();
			let requests = 0;
			refusing(api, 'the circuit is open', () => elapsed() < 3000 || (elapsed() < 5000 && ++requests % 10 !== 0));
		},
	},
	{
		name: 'breaker-of-one-route',
		hasFiles: true,
		sentence: 'A pause opens the circuit breaker of the list for 15 s. All other routes work.',
		setup(api) {
			const elapsed = sincePause();
			refusing(
				api,
				'the circuit is open',
				({ method, params }) => method === 'GET' && !params.id && elapsed() < 15_000,
			);
		},
	},
	{
		name: 'long-back-off',
		hasFiles: true,
		sentence: 'After a pause, the service waits 30 s before it connects to its storage again.',
		setup(api) {
			const elapsed = sincePause();
			refusing(api, 'not connected', () => elapsed() < 30_000);
		},
	},
	{
		name: 'slow-start',
		hasFiles: true,
		sentence: 'After a restart, the service sheds a share of the requests that falls from all to none in 12 s.',
		setup(api) {
			const elapsed = sinceRestart();
			refusing(api, 'warming up', () => Math.random() > elapsed() / 12_000);
		},
	},
	{
		name: 'cold-cache',
		hasFiles: true,
		sentence: 'Each start, also the first, refuses lists for 1 s while it fills a cache.',
		setup(api) {
			const start = performance.now();
			const isCold = () => performance.now() - start < 1000;
			refusing(api, 'warming up', ({ method, params }) => method === 'GET' && !params.id && isCold());
		},
	},
	{
		name: 'lease-must-expire',
		hasFiles: true,
		sentence: 'After a crash, the service only reads until the lease of its predecessor has expired, which takes 15 s.',
		setup(api) {
			const elapsed = sinceRestart();
			refusing(api, 'another process has the lease', ({ method }) => method !== 'GET' && elapsed() < 15_000);
		},
	},
	{
		name: 'maintenance-window',
		hasFiles: true,
		sentence: 'After every 3 s, the service refuses writes for 200 ms of maintenance, with or without faults.',
		setup(api) {
			const start = performance.now();
			refusing(api, 'maintenance', ({ method }) => method !== 'GET' && (performance.now() - start) % 3200 >= 3000);
		},
	},
	{
		name: 'rare-maintenance',
		hasFiles: true,
		sentence: 'After every 7 s of uptime, the service refuses all requests for 300 ms. A restart shifts these windows.',
		setup(api) {
			const start = performance.now();
			refusing(api, 'maintenance', () => (performance.now() - start) % 7300 >= 7000);
		},
	},
	{
		name: 'adaptive-shedding',
		hasFiles: true,
		sentence: 'After a pause, the service accepts 50 requests a second, and doubles that limit each second.',
		setup(api) {
			const elapsed = sincePause();
			let second = 0;
			let used = 0;
			refusing(api, 'overloaded', () => {
				const now = Math.floor(elapsed() / 1000);
				used = now === second ? used + 1 : 1;
				second = now;
				return used > 50 * 2 ** now;
			});
		},
	},
];
