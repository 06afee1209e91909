// Requests whose result depends on other objects of the collection, present or deleted.
import { HttpError, reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { arrayOf, count, integer, object, oneOf, text } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

export default [
	{
		// As in the pfSense REST API, and the firewall rules of Proxmox VE.
		name: 'index-ids',
		hasFiles: true,
		sentence: 'The id of a durable rule is its index in an array, so a DELETE lowers the ids of all later rules.',
		setup(api) {
			const { rules } = durableTables(api, ['rules']);
			const fields = { description: text, port: count };
			const schema = object({ id: { ...integer, readOnly: true }, ...fields });
			const all = () => rules.rows().map((row, id) => ({ ...row, id }));
			function at(index) {
				const row = rules.rows()[Number(index)];
				if (row === undefined) throw new HttpError(404, 'not found');
				return row;
			}
			const one = { params: { id: integer }, returns: schema, errors: [404] };
			api.route('GET', '/rules', { returns: arrayOf(schema), handle: () => reply(200, all()) });
			api.route('POST', '/rules', {
				body: object(fields, ['description']),
				returns: schema,
				statuses: [201],
				handle({ body }) {
					rules.put({ id: rules.highestId + 1, ...body });
					return reply(201, all().at(-1));
				},
			});
			api.route('GET', '/rules/{id}', {
				...one,
				handle: ({ params }) => reply(200, { ...at(params.id), id: Number(params.id) }),
			});
			api.route('PATCH', '/rules/{id}', {
				...one,
				body: object(fields),
				handle: ({ params, body }) =>
					reply(200, { ...rules.put({ ...at(params.id), ...body }), id: Number(params.id) }),
			});
			api.route('DELETE', '/rules/{id}', {
				...one,
				description: 'Ids are array indexes: the ids of all later rules go down by one.',
				returns: undefined,
				statuses: [204],
				handle({ params }) {
					rules.delete(at(params.id).id);
					return reply(204);
				},
			});
		},
	},
	{
		// As with the limit orders of Coinbase Exchange.
		name: 'matched-orders',
		hasFiles: true,
		sentence: 'A new durable order trades with the opposite ones that it crosses. Filled orders leave the list.',
		setup(api) {
			const { orders } = durableTables(api, ['orders']);
			const positive = { ...integer, minimum: 1 };
			const remaining = (order) => order.size - order.filled_size;
			const fill = (order, size) => ({ ...order, filled_size: order.filled_size + size });
			resource(api, '/orders', {
				fields: { side: oneOf('buy', 'sell'), price: positive, size: positive },
				required: ['side', 'price', 'size'],
				readOnly: { filled_size: count, status: oneOf('open', 'done') },
				table: orders,
				operations: ['list', 'create', 'read', 'remove'],
				view: (order) => ({ ...order, status: remaining(order) > 0 ? 'open' : 'done' }),
				beforeSave(row) {
					let taker = { ...row, filled_size: 0 };
					const sign = row.side === 'buy' ? 1 : -1;
					const makers = orders
						.rows()
						.filter((other) => other.side !== row.side && sign * (row.price - other.price) >= 0)
						.sort((a, b) => sign * (a.price - b.price));
					for (const maker of makers) {
						const size = Math.min(remaining(taker), remaining(maker));
						if (size === 0) continue;
						orders.put(fill(maker, size));
						taker = fill(taker, size);
					}
					return taker;
				},
				list: {
					description: 'Lists the open orders.',
					handle(request, standard) {
						const open = standard(request).body.filter(({ status }) => status === 'open');
						return reply(200, open);
					},
				},
				remove: {
					description: 'Cancels an order that has not traded.',
					errors: [404, 409],
					handle(request, standard) {
						if (orders.get(request.params.id)?.filled_size > 0) throw new HttpError(409, 'the order has traded');
						return standard(request);
					},
				},
			});
		},
	},
	{
		// As with QueueDeletedRecently of Amazon SQS.
		name: 'quarantined-names',
		hasFiles: true,
		sentence: 'Durable queues have unique names, and the name of a deleted queue gets 409 for another 60 seconds.',
		setup(api) {
			const { queues, deletions } = durableTables(api, ['queues', 'deletions']);
			const { find } = resource(api, '/queues', {
				fields: { name: text, delay_seconds: count },
				table: queues,
				create: {
					description: 'The name of a deleted queue is available again after 60 seconds.',
					errors: [409],
					handle(request, standard) {
						const { name } = request.body;
						if (queues.rows().some((queue) => queue.name === name)) throw new HttpError(409, 'QueueNameExists');
						if (deletions.get(name)?.until > Date.now()) throw new HttpError(409, 'QueueDeletedRecently');
						return standard(request);
					},
				},
				update: { body: object({ delay_seconds: count }) },
				remove: {
					handle(request, standard) {
						deletions.put({ id: find(request.params.id).name, until: Date.now() + 60_000 });
						return standard(request);
					},
				},
			});
		},
	},
];
