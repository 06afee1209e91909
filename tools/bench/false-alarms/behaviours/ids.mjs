import { durableTables } from '../core/journal.mjs';
import { integer } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

export default [
	{
		name: 'snowflake-ids',
		sentence: 'Ids are 64-bit JSON numbers made of a time and a sequence number, which a double cannot tell apart.',
		setup(api) {
			let last = 0n;
			function next() {
				const now = BigInt(Date.now() - Date.UTC(2010, 10, 4)) << 22n;
				last = now > last ? now : last + 1n;
				return last;
			}
			// The worker number sets low bits, which rounding to a double loses.
			const ids = { schema: { ...integer, format: 'int64' }, next: () => next() + 4097n };
			resource(api, '/messages', { ids });
		},
	},
	{
		name: 'reused-ids',
		hasFiles: true,
		sentence: 'A new durable object gets the highest id in use plus one, so ids return after a DELETE, as in SQLite.',
		setup(api) {
			resource(api, '/things', {
				table: durableTables(api, ['things']).things,
				ids: { schema: integer, next: (table) => (table.rows().at(-1)?.id ?? 0) + 1 },
			});
		},
	},
];
