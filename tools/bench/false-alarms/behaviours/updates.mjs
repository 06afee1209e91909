// Updates that do not simply store the request and return the result.
import { setTimeout as sleep } from 'node:timers/promises';
import { reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { arrayOf, text } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

/** Applies to `current` the additions and removals that lead from `base` to `edited`. */
function merge(base, edited, current) {
	const kept = current.filter((label) => edited.includes(label) || !base.includes(label));
	const added = edited.filter((label) => !base.includes(label));
	return [...new Set([...kept, ...added])];
}

export default [
	{
		name: 'merged-edits',
		hasFiles: true,
		sentence: 'Overlapping PATCHes of the labels of a durable ticket get a three-way merge, so both edits survive.',
		setup(api) {
			const { find, save } = resource(api, '/tickets', {
				fields: { title: text, labels: arrayOf(text) },
				required: ['title', 'labels'],
				table: durableTables(api, ['tickets']).tickets,
				update: {
					description: 'Labels that another request adds or removes meanwhile are merged with this edit.',
					async handle({ params, body }) {
						const base = find(params.id).labels;
						await sleep(Math.random() * 10);
						const current = find(params.id);
						const edited = body.labels ?? base;
						const labels = current.labels === base ? edited : merge(base, edited, current.labels);
						return reply(200, save({ ...current, ...body, labels }));
					},
				},
			});
		},
	},
	{
		name: 'returns-old-value',
		hasFiles: true,
		sentence: 'PATCH returns the durable document as it was before the change, as findOneAndUpdate of MongoDB does.',
		setup(api) {
			const { find } = resource(api, '/documents', {
				table: durableTables(api, ['documents']).documents,
				update: {
					description: 'Returns the previous document.',
					handle(request, standard) {
						const previous = find(request.params.id);
						standard(request);
						return reply(200, previous);
					},
				},
			});
		},
	},
];
