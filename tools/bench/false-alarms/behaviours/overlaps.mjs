// Requests that the service merges, forks or answers in part when they overlap.
import { setTimeout as sleep } from 'node:timers/promises';
import { reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { arrayOf, count, flag, integer, object, text } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

export default [
	{
		name: 'shared-builds',
		hasFiles: true,
		sentence: 'Requests to build a durable site share the build that is queued for it, so build_count rises only once.',
		setup(api) {
			const { find, save, schema } = resource(api, '/sites', {
				readOnly: { build_count: count },
				table: durableTables(api, ['sites']).sites,
				beforeSave: (row) => ({ build_count: 0, ...row }),
			});
			const queued = new Map();
			async function build(id) {
				await sleep(15);
				queued.delete(id);
				const site = find(id);
				return reply(200, save({ ...site, build_count: site.build_count + 1 }));
			}
			api.route('POST', '/sites/{id}/build', {
				description: 'Queues a build unless one is queued already, and waits for it.',
				params: { id: integer },
				returns: schema,
				errors: [404],
				handle({ params }) {
					const { id } = find(params.id);
					if (!queued.has(id)) queued.set(id, build(id));
					return queued.get(id);
				},
			});
		},
	},
	{
		name: 'conflict-copies',
		hasFiles: true,
		sentence: 'A PATCH that loses a race gets 409, and its edit is kept as a new durable note: a conflicted copy.',
		setup(api) {
			const { table, find, save } = resource(api, '/notes', {
				fields: { title: text, content: text },
				required: ['title'],
				readOnly: { conflict_of: { ...integer, nullable: true } },
				table: durableTables(api, ['notes']).notes,
				beforeSave: (row) => ({ conflict_of: null, ...row }),
				update: {
					description: '409 means that the note changed meanwhile. The edit is then saved as a conflicted copy.',
					errors: [404, 409],
					async handle(request, standard) {
						const base = find(request.params.id);
						await sleep(Math.random() * 10);
						if (find(base.id) === base) return standard(request);
						const copy = save({ ...base, ...request.body, id: table.highestId + 1, conflict_of: base.id });
						return reply(409, { error: 'the note was modified', copy_id: copy.id });
					},
				},
			});
		},
	},
	{
		name: 'incomplete-results',
		hasFiles: true,
		sentence: 'The list of durable records skips shards that a PATCH has locked, and then sets incomplete_results.',
		setup(api) {
			const writers = [0, 0, 0, 0];
			const shardOf = (id) => id % writers.length;
			const { find } = resource(api, '/records', {
				table: durableTables(api, ['records']).records,
				update: {
					async handle(request, standard) {
						const shard = shardOf(find(request.params.id).id);
						writers[shard]++;
						await sleep(Math.random() * 10);
						writers[shard]--;
						return standard(request);
					},
				},
				list: {
					description: 'If incomplete_results is true, some shards were busy, and their records are missing.',
					returns: object({
						incomplete_results: flag,
						items: arrayOf(object({ id: integer, name: text, size: count })),
					}),
					handle: (request, standard) =>
						reply(200, {
							incomplete_results: writers.some((active) => active > 0),
							items: standard(request).body.filter(({ id }) => writers[shardOf(id)] === 0),
						}),
				},
			});
		},
	},
];
