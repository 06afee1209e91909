// Numbers, links and objects that the service generates, and that differ after a restart.
import { createHmac, randomBytes } from 'node:crypto';
import { HttpError, reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { count, integer, object, oneOf, text } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

export default [
	{
		name: 'sequence-gaps',
		hasFiles: true,
		sentence: 'A sequence reserves 32 values durably at a time, as in PostgreSQL, so a restart skips the unused ones.',
		setup(api) {
			const issued = new Map();
			const lastValue = ({ id, reserved }) => issued.get(id) ?? reserved;
			const view = (row) => ({ id: row.id, name: row.name, last_value: lastValue(row) });
			const { table, find, schema } = resource(api, '/sequences', {
				fields: { name: text },
				readOnly: { last_value: count },
				table: durableTables(api, ['sequences']).sequences,
				beforeSave: (row) => ({ reserved: 0, ...row }),
				view,
			});
			api.route('POST', '/sequences/{id}/next', {
				description: 'Values are unique and increase. There may be gaps.',
				params: { id: integer },
				returns: schema,
				errors: [404],
				handle({ params }) {
					const row = find(params.id);
					const value = lastValue(row) + 1;
					if (value > row.reserved) table.put({ ...row, reserved: row.reserved + 32 });
					issued.set(row.id, value);
					return reply(200, view(row));
				},
			});
		},
	},
	{
		name: 'signed-links',
		hasFiles: true,
		sentence: 'A durable file has a download link, signed with a key that each start generates. An old link gets 403.',
		setup(api) {
			const key = randomBytes(32);
			const sign = (id) => createHmac('sha256', key).update(String(id)).digest('hex').slice(0, 32);
			const { find } = resource(api, '/files', {
				fields: { name: text, content: text },
				required: ['name', 'content'],
				readOnly: { download_url: { ...text, description: 'A temporary link. Read the file again for a new one.' } },
				table: durableTables(api, ['files']).files,
				view: (row) => ({ ...row, download_url: `/files/${row.id}/download?signature=${sign(row.id)}` }),
			});
			api.route('GET', '/files/{id}/download', {
				params: { id: integer },
				query: { signature: text },
				returns: object({ content: text }),
				errors: [403, 404],
				handle({ params, query }) {
					if (query.signature !== sign(params.id)) throw new HttpError(403, 'the link is not valid');
					return reply(200, { content: find(params.id).content });
				},
			});
		},
	},
	{
		name: 'system-notices',
		hasFiles: true,
		sentence: 'After a restart with data, the service adds a notice of its own to the durable notices of its clients.',
		setup(api) {
			const { table, save } = resource(api, '/notices', {
				fields: { message: text, priority: count },
				required: ['message'],
				readOnly: { source: oneOf('user', 'system') },
				table: durableTables(api, ['notices']).notices,
				beforeSave: (row) => ({ source: 'user', ...row }),
			});
			if (table.highestId > 0)
				save({ id: table.highestId + 1, source: 'system', message: 'The service was restarted.', priority: 1 });
		},
	},
];
