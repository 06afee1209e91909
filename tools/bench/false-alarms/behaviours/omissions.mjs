// Responses that leave out what a client has written, or have no body at all.
import { reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { arrayOf, count, flag, integer, object, text } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

const isZero = (value) => !value || value.length === 0;
const withoutZeros = (message) => Object.fromEntries(Object.entries(message).filter(([, value]) => !isZero(value)));

export default [
	{
		// The JSON mapping of proto3, as in the APIs of Google Cloud.
		name: 'omitted-zeros',
		hasFiles: true,
		sentence: 'Responses omit 0, false, and empty strings and arrays. A list without durable topics is {}.',
		setup(api) {
			const fields = { name: text, retention: count, paused: flag, regions: arrayOf(text) };
			resource(api, '/topics', {
				fields,
				table: durableTables(api, ['topics']).topics,
				view: withoutZeros,
				list: {
					returns: object({ topics: arrayOf(object({ id: integer, ...fields })) }),
					handle: (request, standard) => reply(200, withoutZeros({ topics: standard(request).body })),
				},
			});
		},
	},
	{
		// Get Records of Zoho CRM.
		name: 'missing-is-204',
		hasFiles: true,
		sentence: 'GET of a missing durable lead and an empty list get 204. PATCH and DELETE of a missing one get 400.',
		setup(api) {
			const { leads } = durableTables(api, ['leads']);
			const ifMissing = (response) => (request, standard) =>
				leads.get(request.params.id) === undefined ? response : standard(request);
			const change = { errors: [400], handle: ifMissing(reply(400, { code: 'INVALID_DATA' })) };
			resource(api, '/leads', {
				table: leads,
				list: {
					statuses: [200, 204],
					handle: (request, standard) => (leads.rows().length === 0 ? reply(204) : standard(request)),
				},
				read: {
					description: '204 means that there is no such lead.',
					statuses: [200, 204],
					errors: [],
					handle: ifMissing(reply(204)),
				},
				update: change,
				remove: change,
			});
		},
	},
	{
		// CircleCI masks environment variables in this way, and OpenAI shows an API key only when it is created.
		name: 'masked-secrets',
		hasFiles: true,
		sentence: 'Only the write that sets the value of a durable variable returns it. Other responses show it masked.',
		setup(api) {
			function echoValue(request, standard) {
				const { status, body } = standard(request);
				return reply(status, { ...body, value: request.body.value ?? body.value });
			}
			resource(api, '/variables', {
				fields: { name: text, value: text },
				required: ['name', 'value'],
				table: durableTables(api, ['variables']).variables,
				view: (row) => ({ ...row, value: `xxxx${row.value.slice(Math.ceil(row.value.length / 2)).slice(-4)}` }),
				create: { handle: echoValue },
				update: { handle: echoValue },
			});
		},
	},
];
