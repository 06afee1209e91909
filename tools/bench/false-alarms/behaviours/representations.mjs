// The same stored value, written in different ways.
import { createHash, randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { arrayOf, count, text, timestamp } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

export default [
	{
		name: 'unordered-sets',
		hasFiles: true,
		sentence: 'The scopes of a durable role are a set in hash order, which changes with each start, as in Python.',
		setup(api) {
			const seed = randomUUID();
			const hash = (value) => createHash('sha256').update(seed).update(value).digest('hex');
			const inHashOrder = (values) => values.toSorted((a, b) => hash(a).localeCompare(hash(b)));
			resource(api, '/roles', {
				fields: { name: text, scopes: { ...arrayOf(text), description: 'A set. Every role has read and list.' } },
				required: ['name', 'scopes'],
				table: durableTables(api, ['roles']).roles,
				beforeSave: (row) => ({ ...row, scopes: [...new Set([...row.scopes, 'read', 'list'])] }),
				view: (row) => ({ ...row, scopes: inHashOrder(row.scopes) }),
			});
		},
	},
	{
		name: 'reloaded-values',
		hasFiles: true,
		sentence: 'A durable invoice that is loaded from disk has +00:00 for Z, 5.00 for 5, and null for an omitted note.',
		setup(api) {
			const { invoices } = durableTables(api, ['invoices']);
			const loaded = new WeakSet(invoices.rows());
			const asLoaded = (row) => ({
				note: null,
				...row,
				total: `${row.total}.00`,
				created_at: row.created_at.replace('Z', '+00:00'),
			});
			resource(api, '/invoices', {
				fields: { name: text, hours: { ...count, maximum: 10_000 }, note: { ...text, nullable: true } },
				required: ['name', 'hours'],
				readOnly: { total: { ...text, format: 'decimal' }, created_at: timestamp },
				table: invoices,
				beforeSave: (row) => ({ created_at: new Date().toISOString(), ...row, total: String(row.hours * 80) }),
				view: (row) => (loaded.has(row) ? asLoaded(row) : row),
			});
		},
	},
	{
		name: 'degraded-fields',
		hasFiles: true,
		sentence: 'When its pool is busy, GET leaves out the description of a durable product, and names it in omitted.',
		setup(api) {
			let connections = 0;
			const { find } = resource(api, '/products', {
				fields: { name: text, description: text },
				required: ['name', 'description'],
				readOnly: { omitted: arrayOf(text) },
				table: durableTables(api, ['products']).products,
				read: {
					description: 'Under load, fields that are expensive to load are left out, and named in omitted.',
					async handle(request, standard) {
						if (connections >= 2) {
							const { description: _, ...summary } = find(request.params.id);
							return reply(200, { ...summary, omitted: ['description'] });
						}
						connections++;
						await sleep(Math.random() * 10);
						connections--;
						return standard(request);
					},
				},
			});
		},
	},
];
