import { expect, it } from 'vitest';
import type { JsonValue, Operation } from '../../../model/index.ts';
import { findMissingWrite, writesOf } from './missing-write.ts';

type Entry = readonly [f: string, input: JsonValue, invokedAt: number, completedAt: number, type?: Operation['type']];

/** The missing value of a backup that began at the time 10. All operations have the key `k`. */
function missing(entries: readonly Entry[], restored: Readonly<Record<string, JsonValue>>): JsonValue | undefined {
	const writes = entries.flatMap(([f, input, invokedAt, completedAt, type = 'ok']) => {
		const rest = { process: 0, key: 'k', output: null, invoked: 0, completed: 0 };
		return writesOf({ ...rest, f, input, invokedAt, completedAt, type }, 'add');
	});
	return findMissingWrite(writes, restored, 10)?.value;
}

it('accepts the value of a later, concurrent or indeterminate write, but no older or failed one', () => {
	const history: readonly Entry[] = [
		['write', 1, 0, 1],
		['write', 2, 0, Infinity, 'info'],
		['write', 3, 2, 5],
		['cas', [3, 4], 4, 6],
		['write', 5, 7, 8, 'fail'],
		['write', 6, 9, 11],
	];
	expect([1, 2, 3, 4, 5, 6].map((k) => missing(history, { k }))).toEqual([
		3,
		undefined,
		undefined,
		undefined,
		1,
		undefined,
	]);
	expect(missing(history, {})).toBe(1);
});

it('requires a deleted key to be absent', () => {
	const history: readonly Entry[] = [
		['put', 'a', 0, 1],
		['delete', null, 2, 3],
	];
	expect([missing(history, {}), missing(history, { k: 'a' })]).toEqual([undefined, null]);
});

it('requires each appended element in its list, and each added element anywhere', () => {
	const history: readonly Entry[] = [
		['txn', [['append', 'x', 1]], 0, 1],
		['txn', [['append', 'x', 2]], 2, 3],
		['add', 7, 0, 1],
	];
	expect(missing(history, { x: [1, 2], e7: 7 })).toBeUndefined();
	expect(missing(history, { x: [2], y: [1], set: [7] })).toBe(1);
	expect(missing(history, { x: [1, 2] })).toBe(7);
});
