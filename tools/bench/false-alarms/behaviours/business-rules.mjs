import { HttpError, reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { count, flag, integer, oneOf, text } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

/** A `beforeSave` that enforces a unique field. */
function unique(field, table, row) {
	if (table.rows().some((other) => other.id !== row.id && other[field] === row[field]))
		throw new HttpError(409, `the ${field} is taken`);
	return row;
}

export default [
	{
		name: 'upsert',
		hasFiles: true,
		sentence:
			'A POST with a known email updates that durable contact and returns it with 200, instead of creating one.',
		setup(api) {
			const { table, save } = resource(api, '/contacts', {
				fields: { email: { ...text, format: 'email' }, name: text, score: count },
				required: ['email'],
				table: durableTables(api, ['contacts']).contacts,
				beforeSave: (row) => unique('email', table, row),
				update: { errors: [404, 409] },
				create: {
					statuses: [200, 201],
					handle(request, standard) {
						const known = table.rows().find(({ email }) => email === request.body.email);
						return known ? reply(200, save({ ...known, ...request.body })) : standard(request);
					},
				},
			});
		},
	},
	{
		name: 'get-or-create',
		sentence: 'Names are unique, and a POST with the flag get_or_create returns the existing object instead of 409.',
		setup(api) {
			const { table } = resource(api, '/things', {
				fields: { name: text, get_or_create: flag },
				operations: ['create', 'read', 'update'],
				beforeSave: ({ get_or_create: _, ...row }) => unique('name', table, row),
				update: { errors: [404, 409] },
				create: {
					statuses: [200, 201],
					errors: [409],
					handle(request, standard) {
						const known = table.rows().find(({ name }) => name === request.body.name);
						return known && request.body.get_or_create ? reply(200, known) : standard(request);
					},
				},
			});
		},
	},
	{
		name: 'one-default',
		sentence: 'At most one object is the default: a new default takes the flag from the old one.',
		setup(api) {
			const { table } = resource(api, '/things', {
				fields: { name: text, is_default: flag },
				operations: ['create', 'read', 'update'],
				beforeSave(row) {
					const previous = row.is_default && table.rows().find((other) => other.is_default);
					if (previous) table.put({ ...previous, is_default: false });
					return row;
				},
			});
		},
	},
	{
		name: 'state-machine',
		sentence: 'An order goes from draft to submitted to shipped, or is cancelled, and only a draft can be edited.',
		setup(api) {
			function findIn(states, id) {
				const order = orders.find(id);
				if (!states.includes(order.state)) throw new HttpError(409, `the order is ${order.state}`);
				return order;
			}
			const orders = resource(api, '/orders', {
				readOnly: { state: oneOf('draft', 'submitted', 'shipped', 'cancelled') },
				beforeSave: (row) => ({ state: 'draft', ...row }),
				update: {
					errors: [404, 409],
					handle: ({ params, body }) => reply(200, orders.save({ ...findIn(['draft'], params.id), ...body })),
				},
			});
			const transitions = [
				['submit', ['draft'], 'submitted'],
				['ship', ['submitted'], 'shipped'],
				['cancel', ['draft', 'submitted'], 'cancelled'],
			];
			for (const [action, from, state] of transitions)
				api.route('POST', `/orders/{id}/${action}`, {
					params: { id: integer },
					returns: orders.schema,
					errors: [404, 409],
					handle: ({ params }) => reply(200, orders.save({ ...findIn(from, params.id), state })),
				});
		},
	},
];
