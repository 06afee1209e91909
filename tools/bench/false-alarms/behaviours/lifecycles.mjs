// Objects that appear or disappear in more than one step.
import { setTimeout as sleep } from 'node:timers/promises';
import { HttpError, reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { count, oneOf } from '../core/openapi.mjs';
import { resource, uuids } from '../core/resource.mjs';

export default [
	{
		name: 'rolled-back-creates',
		hasFiles: true,
		sentence: 'A durable volume is listed as creating during its POST. A busy backend (409) or a restart removes it.',
		setup(api) {
			const { volumes } = durableTables(api, ['volumes']);
			const unfinished = () => volumes.rows().filter(({ status }) => status === 'creating');
			for (const { id } of unfinished()) volumes.delete(id);
			const onceAvailable = {
				errors: [404, 409],
				handle(request, standard) {
					if (find(request.params.id).status === 'creating') throw new HttpError(409, 'the volume is not ready');
					return standard(request);
				},
			};
			const { find, save } = resource(api, '/volumes', {
				readOnly: { status: oneOf('creating', 'available') },
				table: volumes,
				create: {
					description: 'The volume has the status creating until the response, and is removed if creation fails.',
					errors: [409],
					async handle({ body }) {
						const volume = save({ id: volumes.highestId + 1, ...body, status: 'creating' });
						await sleep(10 + Math.random() * 20);
						if (unfinished().length <= 2) return reply(201, save({ ...volume, status: 'available' }));
						volumes.delete(volume.id);
						throw new HttpError(409, 'the storage backend is busy');
					},
				},
				update: onceAvailable,
				remove: onceAvailable,
			});
		},
	},
	{
		name: 'overlapping-deletes',
		hasFiles: true,
		sentence: 'DELETE finds a durable row and then deletes it, as Rails does: two at once get 204, a later one 404.',
		setup(api) {
			const { table, find } = resource(api, '/articles', {
				table: durableTables(api, ['articles']).articles,
				remove: {
					async handle({ params }) {
						const { id } = find(params.id);
						await sleep(5 + Math.random() * 20);
						table.delete(id);
						return reply(204);
					},
				},
			});
		},
	},
	{
		name: 'limited-views',
		hasFiles: true,
		sentence: 'A durable share can be opened 12 times. The last GET deletes it, even if its response is lost.',
		setup(api) {
			const { table, find, save } = resource(api, '/shares', {
				ids: uuids,
				readOnly: { views_left: count },
				table: durableTables(api, ['shares']).shares,
				beforeSave: (row) => ({ views_left: 12, ...row }),
				read: {
					description: 'Uses one view, and deletes the share if it was the last.',
					handle({ params }) {
						const share = find(params.id);
						const opened = save({ ...share, views_left: share.views_left - 1 });
						if (opened.views_left === 0) table.delete(share.id);
						return reply(200, opened);
					},
				},
			});
		},
	},
];
