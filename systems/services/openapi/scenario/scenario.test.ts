import { expect, it } from 'vitest';
import { items } from '../../../../checkers/api-objects/testing/api-history.ts';
import { asJson, type Invocation, type JsonValue, learn } from '../../../../harness/model/index.ts';
import { Numbers } from '../learn/objects.ts';
import type { LearnedResource } from '../learned.ts';
import { learnedLessonsIn } from '../read-lessons.ts';
import { scenarioObjects } from './index.ts';
import { Recall } from './recall.ts';

function resource(name: string, collection: string, more: Partial<LearnedResource> = {}): LearnedResource {
	const { put: _, patch: __, list: ___, ...common } = items;
	const place = { name, route: `/${name}`, collection, item: `${collection}/{}`, hasNumericIds: true };
	return { ...common, ...place, fields: {}, referenced: '7', ...more };
}

/** Cards are nested in a board, and refer to a user. */
const resources = [
	resource('users', '/users'),
	resource('tags', '/tags'),
	resource('boards', '/boards'),
	resource('cards', '/boards/7/cards', { fields: { user_id: { kind: 'choice', values: [7] } } }),
];
const preparation = resources.map((one) => ({ f: learn, value: asJson({ resource: one }) }));
const creation = { f: 'POST', key: '/boards/7/cards', value: { user_id: 7 } };

/** Recalls the rules for cards on a service that assigns the ids 1, 2, …. */
async function recallCards() {
	const needed = scenarioObjects.read(preparation).preparationFor([creation]);
	const created: string[] = [];
	const recall = new Recall({
		numbers: new Numbers(),
		sleep: async () => {},
		send: async ({ method, path }) => ({ status: 200, body: { id: method === 'POST' ? created.push(path) : 0 } }),
	});
	const resolver = scenarioObjects.resolver(needed);
	const complete = (sent: Invocation, value: JsonValue, creates?: string): void =>
		resolver.completed(sent, { ...sent, value, type: 'ok', process: 0, time: 0 }, creates);
	for (const one of needed) {
		const [lesson] = learnedLessonsIn([{ ...one, type: 'ok', process: 0, time: 0 }]);
		complete(one, asJson(await recall.apply(lesson!)));
	}
	return { created, resolver, complete };
}

it('creates only the objects that the operations refer to, and uses their new ids', async () => {
	const { created, resolver, complete } = await recallCards();
	expect(created).toEqual(['/users', '/boards']);
	const sent = resolver.resolve(creation);
	expect(sent).toEqual({ f: 'POST', key: '/boards/2/cards', value: { user_id: 1 } });
	complete(sent, { id: 3 }, '/boards/7/cards/40');
	expect(resolver.resolve({ f: 'DELETE', key: '/boards/7/cards/40', value: null }).key).toBe('/boards/2/cards/3');
});

it('never changes an object that the scenario has not created', async () => {
	const { resolver } = await recallCards();
	expect(resolver.resolve({ f: 'DELETE', key: '/boards/2', value: null }).f).toBe('GET');
});
