// Stock that is never oversold, although a purchase is more than one subtraction.
import { setTimeout as sleep } from 'node:timers/promises';
import { HttpError, reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { count, integer, object, text } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

const product = { fields: { name: text, stock: count }, required: ['name', 'stock'] };
const purchase = { params: { id: integer }, body: object({ quantity: { ...integer, minimum: 1 } }, ['quantity']) };

export default [
	{
		name: 'compensated-purchases',
		hasFiles: true,
		sentence: 'A purchase reserves durable stock during the payment. A declined payment (402) or a restart returns it.',
		setup(api) {
			const { products, holds } = durableTables(api, ['products', 'holds']);
			const { find, save, schema } = resource(api, '/products', {
				...product,
				table: products,
				update: { body: object({ name: text }) },
			});
			function release(hold) {
				const row = products.get(hold.product);
				if (row) save({ ...row, stock: row.stock + hold.quantity });
				holds.delete(hold.id);
			}
			for (const hold of holds.rows()) release(hold);

			api.route('POST', '/products/{id}/purchase', {
				...purchase,
				description: 'The quantity is reserved, and missing from the stock, until the payment succeeds or fails.',
				returns: schema,
				errors: [402, 404, 409],
				async handle({ params, body: { quantity } }) {
					const row = find(params.id);
					if (row.stock < quantity) throw new HttpError(409, 'out of stock');
					save({ ...row, stock: row.stock - quantity });
					const hold = holds.put({ id: holds.highestId + 1, product: row.id, quantity });
					await sleep(Math.random() * 20);
					if (Math.random() < 0.1) {
						release(hold);
						throw new HttpError(402, 'the payment was declined');
					}
					holds.delete(hold.id);
					return reply(200, find(row.id));
				},
			});
		},
	},
	{
		name: 'backorders',
		hasFiles: true,
		sentence:
			'A purchase always succeeds: what the durable stock lacks is backordered, and a restock serves that first.',
		setup(api) {
			const { find, save, schema } = resource(api, '/products', {
				...product,
				readOnly: { backordered: count },
				table: durableTables(api, ['products']).products,
				beforeSave: (row) => ({ backordered: 0, ...row }),
				update: { body: object({ name: text }) },
			});
			for (const [action, sign] of Object.entries({ purchase: -1, restock: 1 }))
				api.route('POST', `/products/{id}/${action}`, {
					...purchase,
					returns: schema,
					errors: [404],
					handle({ params, body }) {
						const row = find(params.id);
						const net = row.stock - row.backordered + sign * body.quantity;
						return reply(200, save({ ...row, stock: Math.max(net, 0), backordered: Math.max(-net, 0) }));
					},
				});
		},
	},
];
