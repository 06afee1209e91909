import { setTimeout as sleep } from 'node:timers/promises';
import { reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { arrayOf, count, flag, integer, object, text } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

export default [
	{
		name: 'form-bodies',
		hasFiles: true,
		sentence: 'Requests are forms, and POST also updates. A deleted durable customer stays readable as a tombstone.',
		setup(api) {
			const unlessDeleted = (request, standard) =>
				find(request.params.id).deleted ? reply(404, { error: 'no such customer' }) : standard(request);
			const { table, find, save } = resource(api, '/customers', {
				fields: { name: text, balance: integer },
				readOnly: { deleted: flag },
				ids: { schema: text, next: () => `cus_${crypto.randomUUID().replaceAll('-', '')}` },
				table: durableTables(api, ['customers']).customers,
				common: { form: true },
				list: {
					handle: () =>
						reply(
							200,
							table.rows().filter((row) => !row.deleted),
						),
				},
				create: { statuses: [200], handle: (request, standard) => reply(200, standard(request).body) },
				update: { method: 'POST', handle: unlessDeleted },
				remove: {
					statuses: [200],
					returns: object({ id: text, deleted: flag }),
					handle: (request) =>
						unlessDeleted(request, ({ params }) => reply(200, save({ id: params.id, deleted: true }))),
				},
			});
		},
	},
	{
		name: 'ok-envelopes',
		hasFiles: true,
		sentence: 'Results are in { ok, data }. A PATCH that overlaps another gets 200 with ok: false, and has no effect.',
		setup(api) {
			const channel = object({ id: integer, name: text, size: count });
			const ok = { ...flag, description: 'If false, the request has failed and had no effect.' };
			const enveloped = (data) => ({
				returns: object({ ok, data, error: text, request_id: text }, ['ok']),
				handle(request, standard) {
					const { status, body } = standard(request);
					return reply(status, { ok: true, data: body, request_id: crypto.randomUUID() });
				},
			});
			const one = enveloped(channel);
			const locked = new Set();
			resource(api, '/channels', {
				table: durableTables(api, ['channels']).channels,
				list: enveloped(arrayOf(channel)),
				create: one,
				read: one,
				update: {
					...one,
					async handle(request, standard) {
						if (locked.has(request.params.id)) return reply(200, { ok: false, error: 'channel_locked' });
						locked.add(request.params.id);
						await sleep(Math.random() * 10);
						locked.delete(request.params.id);
						return one.handle(request, standard);
					},
				},
			});
		},
	},
];
