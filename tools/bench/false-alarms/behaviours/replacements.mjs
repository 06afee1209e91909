// Writes that put another object in the place of an existing one.
import { HttpError, reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { arrayOf, count, integer, object, oneOf, text } from '../core/openapi.mjs';
import { resource, uuids } from '../core/resource.mjs';

export default [
	{
		// As in PATCH /v2/orders/{id} of Alpaca.
		name: 'replaced-orders',
		hasFiles: true,
		sentence: 'PATCH returns a new durable order with a new id. The old one keeps its values, and is marked replaced.',
		setup(api) {
			const link = { ...uuids.schema, nullable: true };
			const { find, save } = resource(api, '/orders', {
				fields: { symbol: text, qty: count, limit_price: count },
				required: ['symbol', 'qty'],
				readOnly: { status: oneOf('new', 'replaced'), replaces: link, replaced_by: link },
				ids: uuids,
				table: durableTables(api, ['orders']).orders,
				beforeSave: (row) => ({ status: 'new', replaces: null, replaced_by: null, ...row }),
				update: {
					description: 'Replaces the order, and returns the new one. An order can be replaced only once.',
					body: object({ qty: count, limit_price: count }),
					errors: [404, 409],
					handle({ params, body }) {
						const old = find(params.id);
						if (old.status === 'replaced') throw new HttpError(409, 'the order is already replaced');
						const id = uuids.next();
						save({ ...old, status: 'replaced', replaced_by: id });
						return reply(200, save({ ...old, ...body, id, replaces: old.id }));
					},
				},
			});
		},
	},
	{
		// As with the device tokens of installations in Parse Server.
		name: 'displaced-owners',
		hasFiles: true,
		sentence: 'A POST or PATCH with the device token of another durable installation deletes that installation.',
		setup(api) {
			const { installations } = durableTables(api, ['installations']);
			const description = 'Deletes any other installation that has the same device_token.';
			resource(api, '/installations', {
				fields: { device_token: text, badge: count },
				required: ['device_token'],
				table: installations,
				create: { description },
				update: { description },
				beforeSave(row) {
					for (const other of installations.rows())
						if (other.id !== row.id && other.device_token === row.device_token) installations.delete(other.id);
					return row;
				},
			});
		},
	},
	{
		// As in DELETE /subjects/{subject}/versions/latest of Confluent Schema Registry.
		name: 'uncovered-versions',
		hasFiles: true,
		sentence: 'Each write adds a version of a durable subject. DELETE removes the latest, so GET shows the one before.',
		setup(api) {
			const { subjects } = durableTables(api, ['subjects']);
			const { find } = resource(api, '/subjects', {
				fields: { schema: text },
				required: ['schema'],
				readOnly: { version: integer, versions: arrayOf(integer) },
				table: subjects,
				operations: ['list', 'create', 'read', 'replace', 'remove'],
				beforeSave({ id, schema }, old) {
					const version = (old?.highestVersion ?? 0) + 1;
					return { id, highestVersion: version, history: [...(old?.history ?? []), { version, schema }] };
				},
				view: ({ id, history }) => ({ id, ...history.at(-1), versions: history.map(({ version }) => version) }),
				remove: {
					description: 'Deletes the latest version. The subject goes away with its last version.',
					handle(request, standard) {
						const subject = find(request.params.id);
						if (subject.history.length === 1) return standard(request);
						subjects.put({ ...subject, history: subject.history.slice(0, -1) });
						return reply(204);
					},
				},
			});
		},
	},
];
