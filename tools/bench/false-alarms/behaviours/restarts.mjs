// What durable services do after a restart, and never on their first start.
import { HttpError, reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { count, integer, oneOf, text } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

export default [
	{
		name: 'startup-recovery',
		hasFiles: true,
		sentence: 'Containers are durable, but die with the service: a restart marks running ones as exited with code 255.',
		setup(api) {
			const { table, find, save, schema } = resource(api, '/containers', {
				fields: { name: text, memory: count },
				readOnly: { state: oneOf('created', 'running', 'exited'), exit_code: { ...integer, nullable: true } },
				table: durableTables(api, ['containers']).containers,
				beforeSave: (row) => ({ state: 'created', exit_code: null, ...row }),
			});
			for (const row of table.rows()) if (row.state === 'running') save({ ...row, state: 'exited', exit_code: 255 });

			const actions = { start: { state: 'running', exit_code: null }, stop: { state: 'exited', exit_code: 0 } };
			for (const [action, change] of Object.entries(actions))
				api.route('POST', `/containers/{id}/${action}`, {
					params: { id: integer },
					returns: schema,
					errors: [404, 409],
					handle({ params }) {
						const row = find(params.id);
						if ((row.state === 'running') === (action === 'start')) throw new HttpError(409, `it is ${row.state}`);
						return reply(200, save({ ...row, ...change }));
					},
				});
		},
	},
	{
		name: 'warm-up',
		hasFiles: true,
		sentence: 'After a restart with data, all requests get 503 for 400 ms, and writes get 423 for another 400 ms.',
		setup(api) {
			const { table } = resource(api, '/things', { table: durableTables(api, ['things']).things });
			const started = table.highestId > 0 ? performance.now() : -Infinity;
			api.use(
				({ method }, next) => {
					const uptime = performance.now() - started;
					if (uptime < 400) return reply(503, { error: 'loading the data' }, { 'Retry-After': '1' });
					return uptime < 800 && method !== 'GET' ? reply(423, { error: 'read-only during recovery' }) : next();
				},
				[423, 503],
			);
		},
	},
	{
		name: 'resumed-jobs',
		hasFiles: true,
		sentence:
			'Workers run durable jobs. A restart queues the running ones again, and fails those on their second attempt.',
		setup(api) {
			const { table, save } = resource(api, '/exports', {
				readOnly: { status: oneOf('queued', 'running', 'done', 'failed'), progress: count, attempts: count },
				table: durableTables(api, ['exports']).exports,
				beforeSave: (row) => ({ status: 'queued', progress: 0, attempts: 0, ...row }),
			});
			const withStatus = (status) => table.rows().filter((job) => job.status === status);
			for (const job of withStatus('running'))
				save({ ...job, status: job.attempts < 2 ? 'queued' : 'failed', progress: 0 });
			setInterval(() => {
				for (const job of withStatus('running'))
					save({ ...job, progress: job.progress + 25, status: job.progress === 75 ? 'done' : 'running' });
				for (const job of withStatus('queued').slice(0, 20 - withStatus('running').length))
					save({ ...job, status: 'running', attempts: job.attempts + 1 });
			}, 250);
		},
	},
	{
		name: 'lazy-index',
		hasFiles: true,
		sentence:
			'The first list after a restart rebuilds an index. For those 500 ms, lists get 202 and have no results yet.',
		setup(api) {
			const { documents } = durableTables(api, ['documents']);
			let readyAt = documents.highestId === 0 ? 0 : undefined;
			resource(api, '/documents', {
				table: documents,
				list: {
					description: '202 means that the index is being built: the array is empty, and the client must retry.',
					statuses: [200, 202],
					handle(request, standard) {
						readyAt ??= performance.now() + 500;
						return performance.now() < readyAt ? reply(202, [], { 'Retry-After': '1' }) : standard(request);
					},
				},
			});
		},
	},
];
