// Services that bring objects into a desired state some time after a request.
import { durableTables } from '../core/journal.mjs';
import { count, flag, text } from '../core/openapi.mjs';
import { resource, uuids } from '../core/resource.mjs';

export default [
	{
		// PendingModifiedValues of Amazon RDS, and pending_restart in pg_settings of PostgreSQL.
		name: 'pending-settings',
		hasFiles: true,
		sentence: 'PATCH stores a new memory size of a durable database as pending_memory. The next restart applies it.',
		setup(api) {
			const { table } = resource(api, '/databases', {
				fields: { name: text, memory: count },
				required: ['name', 'memory'],
				readOnly: { pending_memory: { ...count, nullable: true } },
				table: durableTables(api, ['databases']).databases,
				beforeSave: (row) => ({ pending_memory: null, ...row }),
				update: {
					description: 'A new name applies at once. A new memory size is pending until the next restart.',
					handle({ body: { memory, ...body }, ...request }, standard) {
						if (memory !== undefined) body.pending_memory = memory;
						return standard({ ...request, body });
					},
				},
			});
			for (const row of table.rows())
				if (row.pending_memory !== null) table.put({ ...row, memory: row.pending_memory, pending_memory: null });
		},
	},
	{
		// A StatefulSet of Kubernetes replaces a deleted pod with one of the same name.
		name: 'recreated-pods',
		hasFiles: true,
		sentence: 'Within a second, a controller replaces a deleted durable pod that it manages: same id, new uid.',
		setup(api) {
			const { pods, missing } = durableTables(api, ['pods', 'missing']);
			const { find, save } = resource(api, '/pods', {
				fields: { image: text, managed: { ...flag, default: false } },
				required: ['image'],
				readOnly: { uid: uuids.schema },
				table: pods,
				beforeSave: (row) => ({ uid: crypto.randomUUID(), ...row }),
				remove: {
					description: 'The controller replaces a managed pod. To remove one for good, set managed to false first.',
					handle(request, standard) {
						const { uid: _, ...template } = find(request.params.id);
						if (template.managed) missing.put(template);
						return standard(request);
					},
				},
			});
			setInterval(() => {
				for (const template of missing.rows()) {
					save(template);
					missing.delete(template.id);
				}
			}, 1000);
		},
	},
];
