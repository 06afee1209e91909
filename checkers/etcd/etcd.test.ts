import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { History, JsonValue } from '../../harness/model/index.ts';
import { hasAnyOrder } from '../testing/any-order.ts';
import { overlappingHistory } from '../testing/overlapping-history.ts';
import { type ShortOperation, shortHistory } from '../testing/short-history.ts';
import { etcd } from './index.ts';
import { emptySlowStore, type SlowStore, serve } from './testing/slow-store.ts';

const check = (history: History) => etcd.check({ history, faults: [] }, { timeoutMs: 10_000 });

const put = (process: number, value: string, revision: number, mod?: number): ShortOperation => ({
	process,
	f: 'txn',
	input: { ...(mod !== undefined && { if: [{ key: 'a', mod }] }), do: [{ put: 'a', value }] },
	output: { succeeded: true, revision },
});
const read = (process: number, value: string, mod: number, revision: number): ShortOperation => ({
	process,
	f: 'range',
	input: { range: 'a' },
	output: { entries: [{ key: 'a', value, mod }], count: 1, revision },
});
const lost = (process: number, value: string): ShortOperation => ({
	process,
	f: 'txn',
	input: { do: [{ put: 'a', value }] },
	type: 'info',
});
const watch = (input: JsonValue, ...messages: readonly JsonValue[]): ShortOperation => ({
	process: 9,
	f: 'watch',
	input,
	output: messages,
});
const putEvent = (key: string, revision: number) => ({ put: key, value: '', revision });

describe('etcd', () => {
	it('accepts conditions that held, and puts without an answer that took effect', async () => {
		const history = shortHistory(
			put(0, 'x', 2),
			put(1, 'y', 3, 2),
			lost(2, 'z'),
			read(0, 'z', 4, 4),
			put(0, 'w', 5, 4),
		);
		expect(await check(history)).toMatchObject({ valid: true, anomalies: [] });
	});

	it.each<[kind: string | undefined, message: string, history: readonly ShortOperation[]]>([
		[
			'lost-update',
			'Client 2\'s txn (if a has mod 2: put a = "z") succeeded, although its condition did not hold: at revision 3 it was a = "y" (mod 3, version 2).',
			[put(0, 'x', 2), put(1, 'y', 3, 2), put(2, 'z', 4, 2)],
		],
		[
			'stale-read',
			'Client 1\'s range a returned a = "x" (mod 2), but at revision 3 it was a = "y" (mod 3, version 2).',
			[put(0, 'x', 2), put(0, 'y', 3), read(1, 'x', 2, 3)],
		],
		[
			'revision-went-back',
			'Client 1\'s range a returned revision 2, after client 0\'s txn (put a = "y") had returned revision 3.',
			[put(0, 'x', 2), put(0, 'y', 3), read(1, 'x', 2, 2)],
		],
		[
			undefined,
			'Client 1\'s txn (put a = "y") changed the store, but another change has revision 2.',
			[put(0, 'x', 2), put(1, 'y', 2)],
		],
		[
			undefined,
			'Client 0\'s txn (put a = "y") returned revision 4, but no operation can have made revision 3.',
			[put(0, 'x', 2), read(0, 'x', 2, 2), put(0, 'y', 4), lost(1, 'z')],
		],
	])('explains a %s: %s', async (kind, message, operations) => {
		const { valid, anomalies } = await check(shortHistory(...operations));
		expect(valid).toBe(false);
		expect(anomalies[0]).toMatchObject({ type: 'nonlinearizable', message });
		expect(anomalies[0]?.kind).toBe(kind);
	});

	it('accepts a store that was not empty at the beginning, and does not accuse it without all of its content', async () => {
		const begun = [read(0, 'old', 40, 57), put(0, 'x', 58, 40), read(1, 'x', 58, 58)];
		expect((await check(shortHistory(...begun))).valid).toBe(true);
		const exists: ShortOperation = {
			process: 0,
			f: 'txn',
			input: { if: [{ key: 'b', mod: 0 }], do: [{ put: 'b', value: 'x' }] },
			output: { succeeded: false, results: [], revision: 58 },
		};
		const { valid, reason } = await check(shortHistory(...begun, exists));
		expect([valid, reason]).toEqual(['unknown', expect.stringContaining('was not empty at the beginning of the log')]);
	});

	it('refuses other operations', async () => {
		await expect(check(shortHistory({ process: 0, f: 'enqueue', output: {} }))).rejects.toThrow('got `enqueue`');
	});

	it('agrees with all orders of small histories', async () => {
		const seen = { valid: 0, invalid: 0 };
		await fc.assert(
			fc.asyncProperty(randomHistory(), async (history) => {
				const expected = hasAnyOrder(history, emptySlowStore, serve);
				seen[expected ? 'valid' : 'invalid']++;
				expect((await check(history)).valid).toBe(expected);
			}),
			{ numRuns: runs },
		);
		expect(Math.min(seen.valid, seen.invalid)).toBeGreaterThan(runs / 10);
	});
});

describe('watches of etcd', () => {
	const writes = [put(0, 'x', 2), put(0, 'y', 3), put(0, 'z', 4)];

	it('accepts one that receives each change once and in order', async () => {
		const all = watch({ key: 'a', revision: 2 }, { events: [putEvent('a', 2), putEvent('a', 3)] }, { progress: 3 });
		const later = watch({ key: '', prefix: true }, { events: [putEvent('a', 3)] }, { events: [putEvent('a', 4)] });
		expect(await check(shortHistory(...writes, all, later))).toMatchObject({ valid: true });
	});

	it.each<[type: string, message: string, watch: ShortOperation]>([
		[
			'watch-gap',
			'The watch of a did not receive the change of a with revision 3, although it received all changes up to revision 4.',
			watch({ key: 'a' }, { events: [putEvent('a', 2), putEvent('a', 4)] }),
		],
		[
			'watch-gap',
			'The watch of a did not receive the change of a with revision 2, although it received all changes up to revision 3.',
			watch({ key: 'a', revision: 2 }, { events: [putEvent('a', 3)] }),
		],
		[
			'watch-repeated',
			'The watch of a received the put of a with revision 2 twice.',
			watch({ key: 'a' }, { events: [putEvent('a', 2), putEvent('a', 2)] }),
		],
		[
			'watch-out-of-order',
			'The watch of a received the put of a with revision 2 after a change with revision 3.',
			watch({ key: 'a' }, { events: [putEvent('a', 3), putEvent('a', 2)] }),
		],
		[
			'watch-out-of-order',
			'The watch of a received the put of a with revision 2 after the message that it had received all changes up to revision 2.',
			watch({ key: 'a' }, { progress: 2 }, { events: [putEvent('a', 2)] }),
		],
		[
			'watch-split-revision',
			'The watch of all keys received the changes of revision 2 in two messages.',
			watch({ key: '', prefix: true }, { events: [putEvent('a', 2)] }, { events: [putEvent('b', 2)] }),
		],
		[
			'watch-unrequested',
			'The watch of b received the put of a with revision 2.',
			watch({ key: 'b' }, { events: [putEvent('a', 2)] }),
		],
	])('finds a %s: %s', async (type, message, wrong) => {
		const { valid, anomalies } = await check(shortHistory(...writes, wrong));
		expect(valid).toBe(false);
		expect(anomalies).toMatchObject([{ type, message }]);
	});
});

const runs = Number(process.env['FAULTLINE_FUZZ'] ?? 1000);

/** Requests to a correct store, which answers each at its end, and sometimes errs. */
function randomHistory(): fc.Arbitrary<History> {
	const step = fc.record({
		process: fc.nat(3),
		f: fc.constantFrom('txn', 'txn', 'txn', 'range', 'range', 'lease-revoke'),
		key: fc.constantFrom('a', 'a', 'b'),
		kind: fc.nat(7),
		number: fc.nat(5),
		ends: fc.constantFrom('ok' as const, 'ok', 'ok', 'info'),
		isLate: fc.boolean(),
		error: fc.constantFrom(...new Array<undefined>(12).fill(undefined), 'old', 'forgotten', 'revision'),
	});
	const common = { number: 0, ends: 'ok', isLate: false, error: undefined } as const;
	/** It shows that the store was empty. */
	const first = { ...common, process: 4, f: 'range', key: 'a', kind: 0 };
	return fc.array(step, { minLength: 3, maxLength: 8 }).map((others) => {
		const steps = [first, { ...first, key: 'b' }, ...others];
		let store: SlowStore = emptySlowStore;
		let before = store;
		return overlappingHistory(steps, inputOf, (one) => {
			const { state: next, answer } = serve(one.error === 'old' ? before : store, { f: one.f, input: inputOf(one) });
			if (one.ends === 'info' && one.isLate) return null;
			before = store;
			if (one.error !== 'forgotten') store = next;
			if (one.error !== 'revision') return answer;
			return { ...(answer as object), revision: store.revision + 1 } as JsonValue;
		});
	});
}

function inputOf({ f, key, kind, number }: { f: string; key: string; kind: number; number: number }): JsonValue {
	if (f === 'lease-revoke') return 'l1';
	if (f === 'range') return kind < 4 ? { range: key } : { range: 'a', end: 'c', ...(kind === 4 && { limit: 1 }) };
	const write = kind === 0 ? { delete: key } : { put: key, value: number % 3, ...(kind === 1 && { lease: 'l1' }) };
	const condition = kind < 4 ? {} : { if: [kind < 6 ? { key, mod: number } : { key, version: number % 3 }] };
	return { ...condition, do: [write], ...(kind === 5 && { else: [{ range: key }] }) };
}

it('counts the crashed operations instead of trying their orders, if revisions are skipped', async () => {
	const crashed = Array.from({ length: 30 }, (_, i) => ({
		...lost(i + 1, 'x'),
		input: { do: [{ put: `k${i}`, value: 'x' }] },
	}));
	expect((await check(shortHistory(put(0, 'x', 2), ...crashed, put(0, 'y', 33)))).valid).toBe(true);
	const { anomalies } = await check(shortHistory(put(0, 'x', 2), ...crashed, put(0, 'y', 34)));
	expect(anomalies[0]?.message).toMatch(/no operation can have made revision 33/);
});
