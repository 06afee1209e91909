// What services do when a value identifies an object.
import { createHash } from 'node:crypto';
import { HttpError, reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { count, object, oneOf, text } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

export default [
	{
		// cart/add.js and cart/change.js of Shopify.
		name: 'cart-lines',
		hasFiles: true,
		sentence: 'A POST for a product in the durable cart adds to its quantity, and a PATCH to 0 removes the line.',
		setup(api) {
			const product = oneOf('apple', 'bread', 'cheese', 'milk', 'rice', 'tea');
			const fields = { product, quantity: { ...count, minimum: 1, maximum: 1000 } };
			const { table, find, save } = resource(api, '/lines', {
				fields,
				required: ['product', 'quantity'],
				table: durableTables(api, ['lines']).lines,
				create: {
					description: 'Adds to the line of the product, or starts one.',
					statuses: [200],
					handle({ body }) {
						const line = table.rows().find((row) => row.product === body.product);
						const quantity = (line?.quantity ?? 0) + body.quantity;
						return reply(200, save({ id: line?.id ?? table.highestId + 1, ...body, quantity }));
					},
				},
				update: {
					description: 'Sets the quantity. 0 removes the line.',
					body: object({ quantity: count }, ['quantity']),
					handle(request, standard) {
						if (request.body.quantity > 0) return standard(request);
						const line = find(request.params.id);
						table.delete(line.id);
						return reply(200, { ...line, quantity: 0 });
					},
				},
			});
		},
	},
	{
		// The subscriber hash of Mailchimp.
		name: 'hashed-ids',
		hasFiles: true,
		sentence:
			'The id of a durable member is the MD5 of its email. A new email changes the id, and the old one gets 404.',
		setup(api) {
			const { members } = durableTables(api, ['members']);
			function store(member, oldId) {
				const id = createHash('md5').update(member.email.toLowerCase()).digest('hex');
				if (id !== oldId && members.get(id) !== undefined) throw new HttpError(400, 'member exists');
				if (oldId !== undefined && id !== oldId) members.delete(oldId);
				return members.put({ ...member, id });
			}
			const { find } = resource(api, '/members', {
				fields: { email: { ...text, format: 'email' }, name: text },
				required: ['email'],
				ids: { schema: text },
				table: members,
				create: { errors: [400], handle: ({ body }) => reply(201, store(body)) },
				update: {
					description: 'A new email changes the id. The response has the new one.',
					errors: [400, 404],
					handle: ({ params, body }) => reply(200, store({ ...find(params.id), ...body }, params.id)),
				},
			});
		},
	},
	{
		// wp_unique_post_slug of WordPress.
		name: 'numbered-slugs',
		hasFiles: true,
		sentence: 'A slug that another durable post has is not refused: POST and PATCH append the first free number.',
		setup(api) {
			const { table } = resource(api, '/posts', {
				fields: { slug: text, title: text },
				required: ['slug'],
				table: durableTables(api, ['posts']).posts,
				beforeSave(row) {
					const others = table.rows().filter(({ id }) => id !== row.id);
					const taken = new Set(others.map((post) => post.slug));
					let slug = row.slug;
					for (let number = 2; taken.has(slug); number++) slug = `${row.slug}-${number}`;
					return { ...row, slug };
				},
			});
		},
	},
];
