// Requests that succeed again when they are repeated, without a second effect.
import { reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { count, integer, object } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

export default [
	{
		name: 'idempotent-requests',
		hasFiles: true,
		sentence:
			'A user stars a durable repository at most once. A repeated star, unstar or DELETE succeeds without effect.',
		setup(api) {
			const { table, find, save, schema } = resource(api, '/repositories', {
				readOnly: { stars: count },
				table: durableTables(api, ['repositories']).repositories,
				view: ({ stargazers = [], ...row }) => ({ ...row, stars: stargazers.length }),
				remove: {
					errors: [],
					handle({ params }) {
						const row = table.get(params.id);
						if (row) table.delete(row.id);
						return reply(204);
					},
				},
			});
			const user = { ...integer, minimum: 1, maximum: 20 };
			for (const action of ['star', 'unstar'])
				api.route('POST', `/repositories/{id}/${action}`, {
					params: { id: integer },
					body: object({ user }, ['user']),
					returns: schema,
					errors: [404],
					handle({ params, body }) {
						const row = find(params.id);
						const others = (row.stargazers ?? []).filter((one) => one !== body.user);
						return reply(200, save({ ...row, stargazers: action === 'star' ? [...others, body.user] : others }));
					},
				});
		},
	},
];
