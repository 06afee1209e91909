import { setTimeout as sleep } from 'node:timers/promises';
import { HttpError, reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { count, integer, object, text } from '../core/openapi.mjs';
import { resource, uuids } from '../core/resource.mjs';

/** Returns `withLock(key, work)`, which runs the work for each key in the order of the calls. */
function locks() {
	const tails = new Map();
	return (key, work) => {
		const result = (tails.get(key) ?? Promise.resolve()).then(work);
		const ignore = () => {};
		tails.set(key, result.catch(ignore));
		return result;
	};
}

export default [
	{
		name: 'in-memory',
		sentence: 'Objects have random ids and live only in memory, so a restart loses all of them.',
		setup(api) {
			const fields = { name: text, rate: integer };
			const { table, find } = resource(api, '/monitors', {
				fields,
				required: ['name', 'rate'],
				ids: { schema: integer, next: () => Math.floor(Math.random() * 2 ** 48) },
				operations: ['list', 'create', 'read', 'replace', 'remove'],
				remove: {
					statuses: [200],
					returns: object({ id: integer, ...fields }),
					handle({ params }) {
						const monitor = find(params.id);
						table.delete(monitor.id);
						return reply(200, monitor);
					},
				},
			});
		},
	},
	{
		name: 'journal',
		hasFiles: true,
		sentence: 'Each change is appended to a journal and synced before its response.',
		setup(api) {
			resource(api, '/things', {
				table: durableTables(api, ['things']).things,
				operations: ['list', 'create', 'read', 'update', 'replace', 'remove'],
			});
		},
	},
	{
		name: 'group-commit',
		hasFiles: true,
		sentence: 'Concurrent requests share one fsync, and each response waits until what it has seen is durable.',
		setup(api) {
			resource(api, '/things', { ids: uuids, table: durableTables(api, ['things'], { groupCommit: true }).things });
		},
	},
	{
		name: 'row-locks',
		hasFiles: true,
		sentence: 'Updates and purchases wait between reading and writing an item, and hold a lock on it meanwhile.',
		setup(api) {
			const withLock = locks();
			const modify = (id, change) =>
				withLock(id, async () => {
					const item = items.find(id);
					await sleep(Math.random() * 10);
					return reply(200, items.save({ ...item, ...change(item) }));
				});
			const items = resource(api, '/items', {
				fields: { name: text, price: count, stock: count },
				required: ['name', 'stock'],
				table: durableTables(api, ['items']).items,
				update: { handle: ({ params, body }) => modify(params.id, () => body) },
				remove: { handle: (request, standard) => withLock(request.params.id, () => standard(request)) },
			});
			api.route('POST', '/items/{id}/purchase', {
				params: { id: integer },
				body: object({ quantity: { ...integer, minimum: 1 } }, ['quantity']),
				returns: items.schema,
				errors: [404, 409],
				handle: ({ params, body }) =>
					modify(params.id, ({ stock }) => {
						if (stock < body.quantity) throw new HttpError(409, 'out of stock');
						return { stock: stock - body.quantity };
					}),
			});
		},
	},
];
