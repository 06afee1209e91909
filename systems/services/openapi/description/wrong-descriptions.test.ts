import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Lesson } from '../../../../harness/model/index.ts';
import { type JsonValue, UsageError } from '../../../../harness/model/index.ts';
import { createRandom } from '../../../../harness/model/support/seeded-random.ts';
import { parseHints } from '../hints.ts';
import { lessons, resourcesMax } from '../learn/lessons.ts';
import { Numbers } from '../learn/objects.ts';
import { signIn } from '../learn/sign-in.ts';
import type { SendApiRequest } from '../requests.ts';
import { readDescription } from './read-description.ts';

const items = readFileSync(new URL('../../../../examples/items/openapi.json', import.meta.url), 'utf8');

/** Learns from a service that stores whatever it gets. Returns the lessons, and the size of the largest request. */
async function learnFrom(description: object) {
	const stored = new Map<string, JsonValue>();
	let largest = 0;
	const send: SendApiRequest = async ({ method, path, body = null }) => {
		largest = Math.max(largest, JSON.stringify(body).length);
		if (method !== 'POST') return { status: stored.has(path) ? 200 : 404, body: stored.get(path) ?? null };
		const object = { ...(body as object), id: stored.size };
		stored.set(`${path}/${object.id}`, object);
		return { status: 201, body: object };
	};
	const api = await readDescription('/openapi.json', JSON.stringify(description));
	await signIn(api.operations, send);
	const learned: Lesson[] = [];
	const session = { send, sleep: async () => {}, numbers: new Numbers() };
	for await (const lesson of lessons(api, parseHints(''), session, createRandom('1', 'test'), resourcesMax))
		learned.push(lesson);
	return { learned, largest };
}

function placesIn(value: unknown): readonly (readonly [Record<string, unknown>, string])[] {
	if (typeof value !== 'object' || value === null) return [];
	return Object.entries(value).flatMap(([name, inner]) => [[value as never, name] as const, ...placesIn(inner)]);
}

it.each([[null], [7], ['x'], [[null]], [{ $ref: '#' }]])(
	'learns, or names the error, with %j in any place',
	async (wrong) => {
		const { length } = placesIn(JSON.parse(items));
		let accepted = 0;
		for (let index = 0; index < length; index++) {
			const description = JSON.parse(items);
			const [parent = {}, name = ''] = placesIn(description)[index] ?? [];
			parent[name] = wrong;
			const error = await learnFrom(description).then(
				() => void accepted++,
				(thrown) => thrown,
			);
			if (error !== undefined) expect(error, `${name}: ${error.stack}`).toBeInstanceOf(UsageError);
		}
		expect(accepted).toBeGreaterThan(length / 2);
	},
);

const resource = (name: string, schema: object) => ({
	[`/${name}`]: { post: { requestBody: { content: { 'application/json': { schema } } } } },
	[`/${name}/{id}`]: { get: {} },
});

it('sends small bodies for a schema that contains itself many times', async () => {
	const node = { $ref: '#/components/schemas/Node' };
	const children = Array.from({ length: 60 }, (_, index) => [
		`child${index}`,
		index % 2 ? node : { items: node, minItems: 1e9 },
	]);
	const properties = {
		name: { type: 'string' },
		text: { type: 'string', minLength: 1e9 },
		...Object.fromEntries(children),
	};
	const components = { schemas: { Node: { required: ['name'], properties } } };
	const { learned, largest } = await learnFrom({ openapi: '3.0.0', paths: resource('nodes', node), components });
	expect(learned).toContainEqual({ resource: expect.objectContaining({ name: 'nodes' }) });
	expect(largest).toBeLessThan(100_000);
});

it('tests thirty of a thousand resources, and says how to test others', async () => {
	const all = Array.from({ length: 1000 }, (_, index) =>
		resource(`r${index}`, { properties: { name: { type: 'string' } } }),
	);
	const { learned } = await learnFrom({ openapi: '3.1.0', paths: Object.assign({}, ...all) });
	expect(learned.filter((lesson) => 'resource' in (lesson as object))).toHaveLength(30);
	expect(learned).toContainEqual({
		skipped: '/r30 and 969 more resources',
		reason: expect.stringContaining('`only /r30`'),
	});
});
