// Lists that are not a snapshot of the whole collection.
import { setTimeout as sleep } from 'node:timers/promises';
import { reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { arrayOf, count, integer, object, text, timestamp } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

export default [
	{
		name: 'batched-scan',
		hasFiles: true,
		sentence: 'The list counts the durable rows and then reads them in batches, so it mixes moments of its request.',
		setup(api) {
			const { table } = resource(api, '/entries', {
				table: durableTables(api, ['entries']).entries,
				list: {
					description: 'Not a snapshot. An entry that exists during the whole request is returned exactly once.',
					returns: object({ total: count, items: arrayOf(object({ id: integer, name: text, size: count })) }),
					async handle() {
						const total = table.rows().length;
						const batchSize = Math.max(2, Math.ceil(total / 5));
						const items = [];
						for (;;) {
							await sleep(3);
							const after = items.at(-1)?.id ?? 0;
							const rest = table.rows().filter(({ id }) => id > after);
							items.push(...rest.slice(0, batchSize));
							if (rest.length <= batchSize) return reply(200, { total, items });
						}
					},
				},
			});
		},
	},
	{
		name: 'time-window',
		hasFiles: true,
		sentence: 'By default, the list has the durable events from a minute ago until now. GET by id finds all of them.',
		setup(api) {
			resource(api, '/events', {
				readOnly: { created_at: timestamp },
				table: durableTables(api, ['events']).events,
				beforeSave: (row) => ({ created_at: new Date().toISOString(), ...row }),
				list: {
					description: 'Returns the events with created_at in the last window_seconds.',
					query: { window_seconds: { ...integer, minimum: 1, default: 60 } },
					handle(request, standard) {
						const now = Date.now();
						const isInWindow = ({ created_at }) => {
							const age = now - Date.parse(created_at);
							return age >= 0 && age <= request.query.window_seconds * 1000;
						};
						return reply(200, standard(request).body.filter(isInWindow));
					},
				},
			});
		},
	},
];
