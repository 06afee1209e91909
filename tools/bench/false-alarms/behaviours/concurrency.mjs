// Responses that a client sees only when requests overlap.
import { setTimeout as sleep } from 'node:timers/promises';
import { HttpError, reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { integer } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

export default [
	{
		name: 'optimistic-locking',
		hasFiles: true,
		sentence: 'A PATCH or DELETE gets 409 and has no effect if another request changed the durable object meanwhile.',
		setup(api) {
			const optimistic = {
				errors: [404, 409],
				async handle(request, standard) {
					const { id, version } = find(request.params.id);
					await sleep(Math.random() * 10);
					if (table.get(id)?.version !== version) throw new HttpError(409, 'the object was modified');
					return standard(request);
				},
			};
			const { table, find } = resource(api, '/things', {
				readOnly: { version: integer },
				table: durableTables(api, ['things']).things,
				beforeSave: (row, old) => ({ ...row, version: (old?.version ?? 0) + 1 }),
				update: optimistic,
				remove: optimistic,
			});
		},
	},
	{
		name: 'load-shedding',
		hasFiles: true,
		sentence: 'With 3 requests in progress, a list gets 429. With 5, every request gets 503. Neither has an effect.',
		setup(api) {
			let active = 0;
			api.use(
				async ({ method, params }, next) => {
					if (active >= 5) return reply(503, { error: 'overloaded' }, { 'Retry-After': '1' });
					if (active >= 3 && method === 'GET' && !params.id) return reply(429, { error: 'too many requests' });
					active++;
					await sleep(Math.random() * 10);
					const response = await next();
					active--;
					return response;
				},
				[429, 503],
			);
			resource(api, '/things', { table: durableTables(api, ['things'], { groupCommit: true }).things });
		},
	},
	{
		name: 'reload-after-write',
		hasFiles: true,
		sentence: 'POST and PATCH read the durable object again for their response, which may show a later change.',
		setup(api) {
			const reloading = {
				async handle(request, standard) {
					const { status, body } = standard(request);
					await sleep(Math.random() * 10);
					return reply(status, table.get(body.id) ?? body);
				},
			};
			const { table } = resource(api, '/things', {
				table: durableTables(api, ['things']).things,
				create: reloading,
				update: reloading,
			});
		},
	},
	{
		name: 'gateway-timeout',
		hasFiles: true,
		sentence: 'Latency grows with load. After 80 ms a request gets 504, and may still take effect after that response.',
		setup(api) {
			let active = 0;
			async function upstream(next) {
				await sleep(Math.random() * 12 * ++active);
				active--;
				return next();
			}
			const timeout = reply(504, { error: 'upstream timed out' });
			api.use((_request, next) => Promise.race([upstream(next), sleep(80, timeout)]), [504]);
			resource(api, '/things', { table: durableTables(api, ['things']).things });
		},
	},
];
