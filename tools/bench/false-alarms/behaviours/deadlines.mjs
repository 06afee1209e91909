// Deadlines on the wall clock that a short test reaches only after a pause, a downtime or a clock step.
import { HttpError, reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { flag, integer, text, timestamp } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

const inSeconds = (seconds) => new Date(Date.now() + seconds * 1000).toISOString();

/** Calls `expire` before each request for the rows whose time in `field` has passed. */
function sweep(api, table, field, expire) {
	api.use((_request, next) => {
		const now = inSeconds(0);
		for (const row of table.rows()) if (row[field] !== null && row[field] <= now) expire(row);
		return next();
	});
}

export default [
	{
		name: 'leases',
		hasFiles: true,
		sentence:
			'A client can lease a durable device for 15 seconds. Others get 409 until it is released or the lease ends.',
		setup(api) {
			const free = { leased: false, leased_until: null };
			const { table, find, save, schema } = resource(api, '/devices', {
				readOnly: { leased: flag, leased_until: { ...timestamp, nullable: true } },
				table: durableTables(api, ['devices']).devices,
				beforeSave: (row) => ({ ...free, ...row }),
			});
			sweep(api, table, 'leased_until', (row) => save({ ...row, ...free }));
			const action = { params: { id: integer }, returns: schema, errors: [404, 409] };
			api.route('POST', '/devices/{id}/acquire', {
				...action,
				handle({ params }) {
					if (find(params.id).leased) throw new HttpError(409, 'the device is leased');
					return reply(200, save({ ...find(params.id), leased: true, leased_until: inSeconds(15) }));
				},
			});
			api.route('POST', '/devices/{id}/release', {
				...action,
				handle({ params }) {
					if (!find(params.id).leased) throw new HttpError(409, 'the device is not leased');
					return reply(200, save({ ...find(params.id), ...free }));
				},
			});
		},
	},
	{
		name: 'long-ttl',
		hasFiles: true,
		sentence: 'A durable paste is deleted for good at expires_at, 60 seconds after its last change.',
		setup(api) {
			const { table } = resource(api, '/pastes', {
				fields: { title: text, content: text },
				required: ['content'],
				readOnly: { expires_at: timestamp },
				table: durableTables(api, ['pastes']).pastes,
				beforeSave: (row) => ({ ...row, expires_at: inSeconds(60) }),
			});
			sweep(api, table, 'expires_at', (row) => table.delete(row.id));
		},
	},
];
