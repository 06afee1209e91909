import { reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { arrayOf, count, integer, object, oneOf, text, timestamp } from '../core/openapi.mjs';
import { resource, uuids } from '../core/resource.mjs';

const pageSize = (size) => ({ type: 'integer', minimum: 1, maximum: 100, default: size });
const pageNumber = { type: 'integer', minimum: 1, default: 1 };
const thing = object({ id: integer, name: text, size: count });
const compare = (a, b) => (a < b ? -1 : Number(a > b));

export default [
	{
		name: 'offset-pages',
		sentence: 'The list has the parameters offset and limit, and returns the oldest 25 objects by default.',
		setup(api) {
			const { table } = resource(api, '/things', {
				list: {
					query: { offset: { ...count, default: 0 }, limit: pageSize(25) },
					handle: ({ query: { offset, limit } }) => reply(200, table.rows().slice(offset, offset + limit)),
				},
			});
		},
	},
	{
		name: 'cursor-pages',
		hasFiles: true,
		sentence: 'The list of durable objects returns the newest 10, and an opaque cursor for the next page.',
		setup(api) {
			const { table } = resource(api, '/things', {
				table: durableTables(api, ['things']).things,
				list: {
					query: { cursor: text, limit: pageSize(10) },
					returns: object({ data: arrayOf(thing), next_cursor: { ...text, nullable: true } }),
					handle({ query: { cursor, limit } }) {
						const before = cursor ? Number(Buffer.from(cursor, 'base64url').toString()) : Infinity;
						const rest = table.rows().filter(({ id }) => id < before);
						const data = rest.slice(-limit).reverse();
						const next = rest.length > limit ? Buffer.from(String(data.at(-1).id)).toString('base64url') : null;
						return reply(200, { data, next_cursor: next });
					},
				},
			});
		},
	},
	{
		name: 'link-header-pages',
		sentence: 'The list returns 30 objects, the last updated first, and a Link header points to the next page.',
		setup(api) {
			const { table } = resource(api, '/things', {
				readOnly: { updated_at: timestamp },
				beforeSave: (row) => ({ ...row, updated_at: new Date().toISOString() }),
				list: {
					query: { page: pageNumber, per_page: pageSize(30) },
					headers: { Link: text },
					handle({ query: { page, per_page: size } }) {
						const rows = table.rows().sort((a, b) => compare(b.updated_at, a.updated_at));
						const link = { Link: `</things?page=${page + 1}&per_page=${size}>; rel="next"` };
						return reply(200, rows.slice((page - 1) * size, page * size), rows.length > page * size ? link : {});
					},
				},
			});
		},
	},
	{
		name: 'envelope-with-total',
		sentence: 'The list returns a page of 50 objects ordered by name, in an envelope with the total.',
		setup(api) {
			const { table } = resource(api, '/things', {
				list: {
					query: { page: pageNumber },
					returns: object({ items: arrayOf(thing), total: count, page: integer }),
					handle({ query: { page } }) {
						const rows = table.rows().sort((a, b) => compare(a.name, b.name));
						return reply(200, { items: rows.slice((page - 1) * 50, page * 50), total: rows.length, page });
					},
				},
			});
		},
	},
	{
		name: 'silent-cap',
		sentence: 'The list returns the first 100 objects in the order of their UUIDs, with no sign that there are more.',
		setup(api) {
			const byId = (a, b) => compare(a.id, b.id);
			const { table } = resource(api, '/items', {
				fields: { name: text },
				ids: uuids,
				operations: ['list', 'create', 'read'],
				list: { handle: () => reply(200, table.rows().sort(byId).slice(0, 100)) },
			});
		},
	},
	{
		name: 'filtered-list',
		hasFiles: true,
		sentence: 'The list of durable issues shows only the open ones by default, and can filter by state and assignee.',
		setup(api) {
			const { table } = resource(api, '/issues', {
				fields: { title: text, assignee: text, state: { ...oneOf('open', 'closed'), default: 'open' } },
				required: ['title'],
				table: durableTables(api, ['issues']).issues,
				list: {
					query: { state: { ...oneOf('open', 'closed', 'all'), default: 'open' }, assignee: text },
					handle({ query: { state, assignee } }) {
						const rows = table.rows().filter((row) => state === 'all' || row.state === state);
						return reply(200, assignee ? rows.filter((row) => row.assignee === assignee) : rows);
					},
				},
			});
		},
	},
];
