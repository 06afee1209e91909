import { type ApiEffect, type ApiResource, type Lesson, learnedResources } from '../../harness/model/index.ts';

import type { Ending } from './survival.ts';

/**
 * What was tested and what was not, one line each.
 *
 * @param forgetful resources whose objects a crash of the idle service has ended
 */
export function summaryOf(
	lessons: readonly NonNullable<Lesson>[],
	forgetful: ReadonlyMap<string, Ending>,
	hasLearnedAll: boolean,
): string {
	const resources = learnedResources(lessons);
	const effects = lessons.flatMap((lesson) => ('effect' in lesson ? lesson.effect : []));
	const skipped = lessons.flatMap((lesson) => ('skipped' in lesson ? lesson : []));
	const operations = lessons.flatMap((lesson) => ('operations' in lesson ? lesson.operations : []))[0] ?? 0;
	const [user] = lessons.flatMap((lesson) => ('signedIn' in lesson ? lesson.signedIn : []));
	const tested = new Set(resources.flatMap((resource) => operationsOn(resource, effects)));
	return [
		`Tested ${tested.size} of ${operations} operations of the API${user === undefined ? '' : `, as a user that signed in with ${user}`}:`,
		...resources.map((resource) => `  ${operationsOn(resource, effects).join(', ')}`),
		...skipped.map(({ skipped: path, reason }) => `  Not ${path}: ${reason}`),
		...hiddenChanges(lessons, tested),
		...(hasLearnedAll ? [] : ['  Not the rest: learning may take half of the run. Increase `--time`']),
		...[...forgetful].map(
			([name, ending]) =>
				`  Not durability of ${name}: even the idle service loses them in a ${ending === 'crash' ? 'kill' : 'power failure'}. If it must not, add a hint: \`${name} durable\``,
		),
	].join('\n');
}

/** Operations of which no change could be learned, because reads did not show it. */
function hiddenChanges(lessons: readonly NonNullable<Lesson>[], tested: ReadonlySet<string>): readonly string[] {
	const missed = lessons.flatMap((lesson) => ('missed' in lesson ? lesson.missed : []));
	const reasons = missed.map(({ request, id, field }) => {
		const operation = request.replace(`/${id}`, '/{id}');
		return { operation, line: `  Not ${operation}: the next \`GET\` did not show its change of ${field}` };
	});
	const hidden = reasons.filter(({ operation }) => ![...tested].some((name) => name.startsWith(operation)));
	return [...new Map(hidden.map(({ operation, line }) => [operation, line])).values()];
}

function operationsOn(resource: ApiResource, effects: readonly ApiEffect[]): readonly string[] {
	const { name, collection, item, put, patch, removes, list, tracked, unique, createdByPut } = resource;
	const path = item.replace('{}', '{id}');
	const fields = tracked.map((field) => (unique.includes(field) ? `unique:${field}` : field));
	return [
		...(createdByPut && put !== undefined
			? []
			: [`${createdByPut ? `PUT ${path}` : `POST ${collection}`}${inBrackets(fields)}`]),
		`GET ${path}`,
		...(put === undefined ? [] : [`PUT ${put.path.replace('{}', '{id}')} (${put.fields.join(' ')})`]),
		...(patch === undefined ? [] : [`PATCH ${path} (${patch.fields.join(' ')})`]),
		...(removes ? [`DELETE ${path}`] : []),
		...(list === undefined ? [] : [`GET ${collection}`]),
		...effects.filter((effect) => effect.resource === name).map(describeEffect),
	];
}

function inBrackets(fields: readonly string[]): string {
	return fields.length === 0 ? '' : ` (${fields.join(' ')})`;
}

function describeEffect({ method, path, sign, field, bounded }: ApiEffect): string {
	return `${method} ${path.replace('{}', '{id}')} (${sign === 1 ? 'adds to' : 'takes from'} ${field}${bounded ? ', until 0' : ''})`;
}
