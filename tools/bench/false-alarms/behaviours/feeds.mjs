// Lists that deliver messages or changes instead of a snapshot.
import { setTimeout as sleep } from 'node:timers/promises';
import { reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { count, text } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

export default [
	{
		// Get Messages of Azure Queue Storage.
		name: 'visibility-timeout',
		hasFiles: true,
		sentence: 'The list receives up to 32 durable messages, and hides them from further lists for 5 seconds.',
		setup(api) {
			const { table, save } = resource(api, '/messages', {
				fields: { content: text },
				required: ['content'],
				readOnly: { dequeue_count: count },
				table: durableTables(api, ['messages']).messages,
				beforeSave: (row) => ({ dequeue_count: 0, visibleAt: 0, ...row }),
				view: ({ visibleAt: _, ...message }) => message,
				list: {
					description: 'Receives messages. One that is not deleted within 5 seconds is delivered again.',
					handle() {
						const now = Date.now();
						const visible = table.rows().filter((row) => row.visibleAt <= now);
						const receive = (row) => save({ ...row, dequeue_count: row.dequeue_count + 1, visibleAt: now + 5000 });
						return reply(200, visible.slice(0, 32).map(receive));
					},
				},
			});
		},
	},
	{
		// The delta queries of Microsoft Graph, where the last occurrence of an item counts.
		name: 'repeated-entries',
		hasFiles: true,
		sentence: 'The list follows the order of changes, so a durable item that changes meanwhile appears in it again.',
		setup(api) {
			const { items } = durableTables(api, ['items']);
			let sequence = items.rows().reduce((highest, row) => Math.max(highest, row.sequence), 0);
			const view = ({ sequence: _, ...item }) => item;
			const changedAfter = (position) =>
				items
					.rows()
					.filter((row) => row.sequence > position)
					.sort((a, b) => a.sequence - b.sequence);
			resource(api, '/items', {
				table: items,
				beforeSave: (row) => ({ ...row, sequence: ++sequence }),
				view,
				list: {
					description: 'An item may appear more than once. Use its last occurrence.',
					async handle() {
						const position = sequence;
						const backlog = changedAfter(0);
						await sleep(Math.random() * 10);
						return reply(200, [...backlog, ...changedAfter(position)].map(view));
					},
				},
			});
		},
	},
];
