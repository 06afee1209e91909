import { expect, it } from 'vitest';
import { items } from '../../../../checkers/api-objects/testing/api-history.ts';
import type { JsonValue, Operation } from '../../../../harness/model/index.ts';
import type { LearnedResource, LearnedRules } from '../learned.ts';
import { IdMapping } from './id-mapping.ts';

/** Items with parts below them, and orders that take from their stock. */
function rulesWith(referenced: number): readonly LearnedRules[] {
	const { put: _, patch: __, ...common } = items;
	const resource = (route: string, collection: string, more: Partial<LearnedResource> = {}): LearnedResource => ({
		...common,
		fields: {},
		hasNumericIds: true,
		route,
		collection,
		item: `${collection}/{}`,
		list: `${collection}?limit=9`,
		...more,
	});
	const order = {
		route: '/items',
		method: 'POST',
		path: '/orders',
		reference: 'item_id',
		isNumericReference: true,
		body: {},
	};
	const put = { path: '/items', fields: ['name'], whenAbsent: 'refuses', body: {}, sendsId: true } as const;
	return [
		{
			resource: resource('/items', '/items', { put }),
			effects: [{ ...order, field: 'stock', sign: -1, bounded: true }],
		},
		{ resource: resource('/items/{id}/parts', `/items/${referenced}/parts`), effects: [] },
		{
			resource: resource('/orders', '/orders', { fields: { item_id: { kind: 'choice', values: [referenced] } } }),
			effects: [],
		},
	];
}

function operation(request: string, input: JsonValue = null, output: JsonValue = null): Operation {
	const [f = '', key = ''] = request.split(' ');
	return { process: 0, f, key, input, output, type: 'ok', invoked: 0, completed: 1, invokedAt: 0, completedAt: 1 };
}

/** @param control the id in the control run; undefined if it refuses */
function create(ids: IdMapping, collection: string, suspected: number, control: number | undefined): void {
	const original = operation(`POST ${collection}`, {}, { id: suspected });
	const sent = ids.translate(original) ?? { f: 'POST', value: null };
	ids.record(original, sent, {
		...sent,
		time: 0,
		process: 0,
		type: control ? 'ok' : 'fail',
		value: { id: control ?? null },
	});
}

it('translates ids in paths and bodies', () => {
	const ids = new IdMapping(rulesWith(1), rulesWith(100));
	create(ids, '/items', 2, 200);
	create(ids, '/items/1/parts', 2, 300);
	const translated = (request: string, body?: JsonValue) =>
		Object.values(ids.translate(operation(request, body)) ?? {});
	expect(translated('GET /items/2')).toEqual(['GET', '/items/200', null]);
	expect(translated('POST /items/2/buy')).toEqual(['POST', '/items/200/buy', null]);
	expect(translated('GET /items/1/parts/2')).toEqual(['GET', '/items/100/parts/300', null]);
	expect(translated('GET /items/1/parts?limit=9')).toEqual(['GET', '/items/100/parts?limit=9', null]);
	expect(translated('PUT /items', { id: 2, stock: 2 })).toEqual(['PUT', '/items', { id: 200, stock: 2 }]);
	expect(translated('POST /orders', { item_id: 2 })).toEqual(['POST', '/orders', { item_id: 200 }]);
	expect(translated('POST /orders', { item_id: 1 })).toEqual(['POST', '/orders', { item_id: 100 }]);
	expect(translated('GET /items/77')).toEqual([]);
});

it('translates an order although only the items are tested', () => {
	const items = rulesWith(1).filter(({ resource }) => resource.collection === '/items');
	const ids = new IdMapping(items, items);
	create(ids, '/items', 2, 200);
	expect(ids.translate(operation('POST /orders', { item_id: 2 }))?.value).toEqual({ item_id: 200 });
	expect(ids.translate(operation('GET /orders'))).toBeUndefined();
});

it('follows an id that is assigned again, and the winner of a race', () => {
	const ids = new IdMapping(rulesWith(1), rulesWith(1));
	create(ids, '/items', 2, 200);
	create(ids, '/items', 2, 201);
	create(ids, '/items', 3, undefined);
	expect(['GET /items/2', 'GET /items/3'].map((request) => ids.translate(operation(request))?.key)).toEqual([
		'/items/201',
		'/items/201',
	]);
	expect(ids.created().map(({ id }) => id)).toEqual(['200', '201']);
});
