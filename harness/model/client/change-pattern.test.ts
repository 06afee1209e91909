import { describe, expect, it } from 'vitest';
import type { JsonValue } from '../support/json.ts';
import { ChangePattern } from './change-pattern.ts';

const write = { f: 'write', key: 'k2', input: 5 };
const request = { type: 'write', msg_id: 5, key: 'k2', value: 5 };

describe('the pattern of a change', () => {
	const found: readonly (readonly [string, JsonValue])[] = [
		['a message with the same fields', { type: 'replicate', key: 'k2', value: 5 }],
		['a log entry', { entries: [{ index: 9, command: { f: 'write', key: 'k2', value: 5 } }] }],
		['a version below its key', { key: 'k2', versions: { siblings: [{ node: 'n1', value: [3, 5] }] } }],
		[
			'a pair of key and value',
			{
				registers: [
					['k1', 4],
					['k2', 5],
				],
			},
		],
	];
	it.each(found)('is in %s', (_, content) => {
		expect(ChangePattern.from(write, request)?.isIn(content)).toBe(true);
	});

	const others: readonly (readonly [string, JsonValue])[] = [
		['another value', { key: 'k2', value: 6 }],
		[
			'the same value of another key',
			{
				entries: [
					{ key: 'k1', value: 5 },
					{ key: 'k2', value: 6 },
				],
			},
		],
		['the same number in another field', { key: 'k2', value: 6, term: 5 }],
		['a message without content', null],
	];
	it.each(others)('is not in %s', (_, content) => {
		expect(ChangePattern.from(write, request)?.isIn(content)).toBe(false);
	});

	it('has the new value of a cas, and needs no key if there is only one object', () => {
		const cas = ChangePattern.from({ f: 'cas', key: 'k2', input: [5, 6] }, { key: 'k2', from: 5, to: 6 });
		expect([cas?.isIn({ key: 'k2', to: 6 }), cas?.isIn({ key: 'k2', to: 5 })]).toEqual([true, false]);
		const add = ChangePattern.from({ f: 'add', input: 7 }, { type: 'add', element: 7 });
		expect([add?.isIn({ element: 7 }), add?.isIn({ element: 8 })]).toEqual([true, false]);
	});

	it('is unknown if the request does not contain the value', () => {
		expect(ChangePattern.from(write, { type: 'read', msg_id: 5, key: 'k2' })).toBeUndefined();
		expect(ChangePattern.from({ f: 'txn', input: [['r', 'x', null]] }, request)).toBeUndefined();
	});
});
