import { HttpError, reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { flag, integer, text, timestamp } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

export default [
	{
		name: 'soft-delete',
		sentence: 'DELETE hides an object from the list and makes it read-only, but GET finds it and it can be restored.',
		setup(api) {
			const isLive = (row) => row.deleted_at === null;
			const notes = resource(api, '/notes', {
				readOnly: { deleted_at: { ...timestamp, nullable: true } },
				beforeSave: (row) => ({ deleted_at: null, ...row }),
				list: { handle: () => reply(200, notes.table.rows().filter(isLive)) },
				update: {
					errors: [404, 409],
					handle(request, standard) {
						if (!isLive(notes.find(request.params.id))) throw new HttpError(409, 'the note is in the trash');
						return standard(request);
					},
				},
				remove: {
					handle({ params }) {
						const note = notes.find(params.id);
						if (isLive(note)) notes.save({ ...note, deleted_at: new Date().toISOString() });
						return reply(204);
					},
				},
			});
			api.route('POST', '/notes/{id}/restore', {
				params: { id: integer },
				returns: notes.schema,
				errors: [404],
				handle: ({ params }) => reply(200, notes.save({ ...notes.find(params.id), deleted_at: null })),
			});
		},
	},
	{
		name: 'cascade',
		hasFiles: true,
		sentence: 'Deleting a project deletes its tasks in the same durable transaction.',
		setup(api) {
			const tables = durableTables(api, ['projects', 'tasks']);
			const tasksOf = (project) => tables.tasks.rows().filter((task) => task.project_id === project.id);
			const projects = resource(api, '/projects', {
				fields: { name: text },
				table: tables.projects,
				remove: {
					handle(request, standard) {
						for (const task of tasksOf(projects.find(request.params.id))) tables.tasks.delete(task.id);
						return standard(request);
					},
				},
			});
			resource(api, '/projects/{project_id}/tasks', {
				fields: { title: text, done: flag },
				required: ['title'],
				readOnly: { project_id: integer },
				table: tables.tasks,
				common: { params: { project_id: integer }, errors: [404] },
				scope: ({ params }) => ({ project_id: projects.find(params.project_id).id }),
			});
		},
	},
	{
		name: 'capped-collection',
		sentence: 'The collection keeps the newest 50 objects: each further one evicts the oldest.',
		setup(api) {
			const { table } = resource(api, '/events', {
				create: {
					handle(request, standard) {
						const rows = table.rows();
						if (rows.length === 50) table.delete(rows[0].id);
						return standard(request);
					},
				},
			});
		},
	},
	{
		name: 'expires',
		sentence: 'An object expires 3 seconds after its creation.',
		setup(api) {
			const { table } = resource(api, '/things', {
				fields: { name: text },
				operations: ['create', 'read', 'update'],
				beforeSave(row, old) {
					if (old === undefined) setTimeout(() => table.delete(row.id), 3000);
					return row;
				},
			});
		},
	},
];
