import { open } from 'node:fs/promises';
import { reply } from '../core/api.mjs';
import { count, integer, object, oneOf, text } from '../core/openapi.mjs';
import { resource, uuids } from '../core/resource.mjs';

export default [
	{
		name: 'worker-moves-status',
		sentence: 'Every 2 seconds, a timer changes the status of all queued objects to done.',
		setup(api) {
			const { table } = resource(api, '/things', {
				fields: { name: text, status: oneOf('queued', 'held', 'done') },
				operations: ['create', 'read', 'update'],
			});
			setInterval(() => {
				for (const row of table.rows()) if (row.status === 'queued') table.put({ ...row, status: 'done' });
			}, 2000);
		},
	},
	{
		name: 'accepted-changes',
		hasFiles: true,
		sentence: 'Each change gets 202, and a worker applies the changes in order, each after a synced write to its log.',
		setup(api) {
			const log = open('audit.log', 'a');
			let queue = Promise.resolve();
			function accept(method, monitor) {
				queue = queue.then(async () => {
					await (await log).write(`${method} ${JSON.stringify(monitor)}\n`);
					await (await log).sync();
					if (method === 'DELETE') table.delete(monitor.id);
					else if (method === 'POST' || table.get(monitor.id)) table.put(monitor);
				});
				return reply(202, monitor);
			}
			let lastId = Math.floor(Math.random() * 2 ** 32);
			const fields = { name: text, rate: integer };
			const accepted = { statuses: [202], returns: object({ id: integer, ...fields }) };
			const change = ({ method, params, body }) => accept(method, { ...find(params.id), ...body });
			const { table, find } = resource(api, '/monitors', {
				fields,
				required: ['name', 'rate'],
				operations: ['list', 'create', 'read', 'replace', 'remove'],
				create: { ...accepted, handle: ({ body }) => accept('POST', { id: ++lastId, ...body }) },
				replace: { ...accepted, handle: change },
				remove: { ...accepted, handle: change },
			});
		},
	},
	{
		name: 'slow-provisioning',
		sentence: 'POST and DELETE get 202: a server is provisioning, or deleting and still visible, for up to a second.',
		setup(api) {
			const later = (work) => setTimeout(work, Math.random() * 1000);
			const { table, find, save } = resource(api, '/servers', {
				fields: { name: text, cores: count },
				readOnly: { status: oneOf('provisioning', 'running', 'deleting') },
				ids: uuids,
				create: {
					statuses: [202],
					headers: { Location: text },
					handle({ body }) {
						const id = uuids.next();
						later(() => table.get(id)?.status === 'provisioning' && save({ ...find(id), status: 'running' }));
						return reply(202, save({ id, ...body, status: 'provisioning' }), { Location: `/servers/${id}` });
					},
				},
				remove: {
					statuses: [202],
					handle({ params }) {
						save({ ...find(params.id), status: 'deleting' });
						later(() => table.delete(params.id));
						return reply(202);
					},
				},
			});
		},
	},
];
