// Services in which the client decides at which URL an object is.
import { HttpError, reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { count, object, text } from '../core/openapi.mjs';
import { resource, uuids } from '../core/resource.mjs';

const segment = { ...text, minLength: 1 };

/** Returns a name that can be a segment of a path, and refuses others. */
function asSegment(name) {
	if (['', '.', '..'].includes(name)) throw new HttpError(422, 'invalid name');
	return name;
}

export default [
	{
		name: 'client-chosen-ids',
		hasFiles: true,
		sentence:
			'The client names a durable bucket. POST gets 409 for a taken id, and PUT creates or replaces the bucket.',
		setup(api) {
			const fields = { label: text, quota: count };
			const { table, save, schema } = resource(api, '/buckets', {
				fields: { id: segment, ...fields },
				required: ['id', 'label'],
				ids: { schema: segment },
				table: durableTables(api, ['buckets']).buckets,
				operations: ['list', 'create', 'read', 'remove'],
				create: {
					errors: [409],
					handle({ body }) {
						if (table.get(asSegment(body.id))) throw new HttpError(409, 'the id is taken');
						return reply(201, save(body));
					},
				},
			});
			api.route('PUT', '/buckets/{id}', {
				params: { id: segment },
				body: object(fields, ['label']),
				returns: schema,
				statuses: [200, 201],
				handle: ({ params: { id }, body }) => reply(table.get(id) ? 200 : 201, save({ id, ...body })),
			});
		},
	},
	{
		name: 'patch-upserts',
		hasFiles: true,
		sentence:
			'Writes return no body: POST gives a Location, PATCH creates a missing durable row, and DELETE is always 204.',
		setup(api) {
			function upsert(id, body) {
				const old = table.get(id);
				table.put({ id, ...old, ...body });
				return reply(old ? 204 : 201, undefined, { Location: `/rows/${encodeURIComponent(id)}` });
			}
			const empty = { returns: undefined, headers: { Location: text }, errors: [] };
			const { table } = resource(api, '/rows', {
				required: [],
				ids: uuids,
				table: durableTables(api, ['rows']).rows,
				create: { ...empty, handle: ({ body }) => upsert(uuids.next(), body) },
				update: { ...empty, statuses: [201, 204], handle: ({ params, body }) => upsert(params.id, body) },
				remove: {
					errors: [],
					handle({ params }) {
						table.delete(params.id);
						return reply(204);
					},
				},
			});
		},
	},
	{
		name: 'renames',
		hasFiles: true,
		sentence:
			'A durable repository is at its name. Former names redirect with 307 until another repository takes them.',
		setup(api) {
			const { repos, names } = durableTables(api, ['repos', 'names']);
			const named = (name) => repos.get(names.get(name)?.repo);
			const byName = (handle, errors = []) => ({
				path: '/repos/{name}',
				params: { name: segment },
				errors: [307, 404, ...errors],
				handle({ params, body }) {
					const repo = named(params.name);
					if (repo === undefined) throw new HttpError(404, 'not found');
					if (repo.name === params.name) return handle(repo, body);
					return reply(307, undefined, { Location: `/repos/${encodeURIComponent(repo.name)}` });
				},
			});
			const { save } = resource(api, '/repos', {
				fields: { name: segment, description: text },
				table: repos,
				beforeSave(row) {
					const other = named(asSegment(row.name));
					if (other?.name === row.name && other.id !== row.id) throw new HttpError(409, 'the name is taken');
					names.put({ id: row.name, repo: row.id });
					return row;
				},
				create: { errors: [409] },
				read: byName((repo) => reply(200, repo)),
				update: byName((repo, body) => reply(200, save({ ...repo, ...body })), [409]),
				remove: byName((repo) => {
					repos.delete(repo.id);
					return reply(204);
				}),
			});
		},
	},
];
