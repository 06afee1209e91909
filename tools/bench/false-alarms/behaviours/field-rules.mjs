// Fields whose stored value depends on more than the last write to them.
import { reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { count, flag, oneOf, text } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

export default [
	{
		// As in the leaderboards of Nakama with the operator "best".
		name: 'best-scores',
		hasFiles: true,
		sentence: 'A durable record keeps its best score: a PATCH with a lower one succeeds and returns the best.',
		setup(api) {
			resource(api, '/records', {
				fields: { username: text, score: count },
				required: ['username', 'score'],
				table: durableTables(api, ['records']).records,
				beforeSave: (row, old) => ({ ...row, score: Math.max(row.score, old?.score ?? 0) }),
				update: { description: 'Submits a score. The record keeps the higher of the old and the new one.' },
			});
		},
	},
	{
		// As with the repeating tasks of Vikunja.
		name: 'recurring-tasks',
		hasFiles: true,
		sentence: 'A PATCH that marks a durable repeating task as done leaves it open, and moves its due day instead.',
		setup(api) {
			resource(api, '/tasks', {
				fields: { title: text, done: flag, due_day: count, repeat_after: count },
				required: ['title'],
				table: durableTables(api, ['tasks']).tasks,
				beforeSave(row, old) {
					const task = { done: false, due_day: 0, repeat_after: 0, ...row };
					const repeats = old?.done === false && task.done && task.repeat_after > 0;
					return repeats ? { ...task, done: false, due_day: task.due_day + task.repeat_after } : task;
				},
				update: { description: 'Completing a task with repeat_after above 0 schedules its next occurrence.' },
			});
		},
	},
	{
		// As in PATCH /api/v2/users/{id} of Auth0.
		name: 'dependent-fields',
		hasFiles: true,
		sentence: 'A PATCH that changes the email of a durable user resets email_verified, unless it also sets that.',
		setup(api) {
			const { find } = resource(api, '/users', {
				fields: { email: text, email_verified: { ...flag, default: false }, nickname: text },
				required: ['email'],
				table: durableTables(api, ['users']).users,
				update: {
					description: 'A new email is unverified, unless the request says otherwise.',
					handle(request, standard) {
						const { params, body } = request;
						const changed = body.email !== undefined && body.email !== find(params.id).email;
						return standard(changed ? { ...request, body: { email_verified: false, ...body } } : request);
					},
				},
			});
		},
	},
	{
		// As in GET /api/v1/conversations/{id} of Canvas LMS.
		name: 'read-marks-seen',
		hasFiles: true,
		sentence: 'GET of an unread durable conversation marks it as read. The list does not, and PATCH can undo it.',
		setup(api) {
			const { find, save } = resource(api, '/conversations', {
				fields: { subject: text, workflow_state: { ...oneOf('unread', 'read', 'archived'), default: 'unread' } },
				required: ['subject'],
				table: durableTables(api, ['conversations']).conversations,
				read: {
					description: 'Marks an unread conversation as read, unless auto_mark_as_read is false.',
					query: { auto_mark_as_read: { ...oneOf('true', 'false'), default: 'true' } },
					handle({ params, query }) {
						const conversation = find(params.id);
						const marks = query.auto_mark_as_read === 'true' && conversation.workflow_state === 'unread';
						return reply(200, marks ? save({ ...conversation, workflow_state: 'read' }) : conversation);
					},
				},
			});
		},
	},
];
