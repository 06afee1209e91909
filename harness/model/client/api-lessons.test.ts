import { expect, it } from 'vitest';
import type { JsonValue } from '../support/json.ts';
import { lessonsIn } from './api-lessons.ts';

const read = (...values: readonly JsonValue[]) =>
	lessonsIn(values.map((value, index) => ({ index, time: index, process: 0, type: 'ok', f: 'learn', value })));

const effect = { route: '/a', method: 'POST', path: '/a/{}/buy', field: 'stock', sign: -1, bounded: true };
const resource = {
	name: 'a',
	route: '/a',
	collection: '/a',
	item: '/a/{}',
	idField: 'id',
	removes: true,
	referenced: '1',
	tracked: ['stock'],
	identifying: [],
	volatile: [],
	responseForms: [],
	objectFields: [],
	unique: [],
};

it('reads every kind of lesson', () => {
	const lessons = [
		{ operations: 3 },
		{ signedIn: 'POST /login' },
		{ resource },
		{ effect },
		{ skipped: '/b', reason: 'x' },
	];
	expect(read(...lessons, null)).toEqual(lessons);
});

it.each<[JsonValue, string]>([
	[{ resource: { ...resource, tracked: 'stock' } }, '`resource.tracked`'],
	[{ resource: { ...resource, put: { path: '/a', fields: [1], whenAbsent: 'refuses' } } }, '`resource.put.fields[0]`'],
	[{ resource: { ...resource, requirements: { allowed: [{ type: 'typo' }] } } }, 'allowed[0].type`'],
	[{ resource: { name: 'a' } }, '`resource.route`'],
	[{ effect: { ...effect, sign: 2 } }, '`effect.sign`'],
	[{ operations: 3, resource }, 'a rule of the API, got'],
	[{ other: 1 }, 'a rule of the API, got'],
	[7, 'a rule of the API, got 7 (learn at index 1 '],
])('refuses %j', (value, message) => {
	expect(() => read({ operations: 3 }, value)).toThrow(message);
});
