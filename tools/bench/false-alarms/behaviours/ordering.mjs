// Objects whose place in an order depends on the other objects.
import { reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { count, text } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

export default [
	{
		name: 'positions',
		hasFiles: true,
		sentence: 'Durable cards have positions without gaps, so inserting, moving or deleting one shifts the later ones.',
		setup(api) {
			const { cards, boards } = durableTables(api, ['cards', 'boards']);
			const order = () => boards.get(1)?.order ?? [];
			const without = (id) => order().filter((other) => other !== id);
			resource(api, '/cards', {
				fields: { name: text, position: { ...count, description: 'The index on the board. Defaults to the end.' } },
				table: cards,
				beforeSave({ position, ...row }, old) {
					if (position !== undefined || old === undefined)
						boards.put({ id: 1, order: without(row.id).toSpliced(position ?? Infinity, 0, row.id) });
					return row;
				},
				view: (row) => ({ ...row, position: order().indexOf(row.id) }),
				list: {
					handle: () =>
						reply(
							200,
							order().map((id, position) => ({ ...cards.get(id), position })),
						),
				},
				remove: {
					handle(request, standard) {
						const response = standard(request);
						boards.put({ id: 1, order: without(Number(request.params.id)) });
						return response;
					},
				},
			});
		},
	},
];
