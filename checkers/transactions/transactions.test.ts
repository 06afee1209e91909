import { describe, expect, it } from 'vitest';
import { History, type JsonValue } from '../../harness/model/index.ts';
import { checkTransactions } from '../check-transactions.ts';
import { listAppend, rwRegister, transactions } from './index.ts';
import { inTurn, type Steps, together } from './testing/history-of.ts';

const check = (history: History, options: { readonly [option: string]: JsonValue } = {}) =>
	transactions.check({ history, faults: [] }, { timeoutMs: 10_000, ...options });
const typesOf = async (history: History, level = 'strict-serializable') =>
	(await check(history, { level })).anomalies.map(({ type }) => type);

const append = (key: string, element: JsonValue) => ['append', key, element] as const;
const write = (key: string, value: JsonValue) => ['w', key, value] as const;
const read = (key: string, value: JsonValue) => ['r', key, value] as const;

describe('transactions', () => {
	it('accepts a serial execution', async () => {
		const lists = inTurn(
			[append('x', 1), read('x', [1])],
			[read('x', [1]), append('y', 1), append('x', 2)],
			[read('x', [1, 2]), read('y', [1]), read('z', null)],
		);
		expect(await check(lists)).toMatchObject({ valid: true, statistics: { ok: 3, strongest: 'strict-serializable' } });
		const registers = inTurn([write('x', 1), read('x', 1)], [read('x', 1), write('x', 2)], [read('x', 2)]);
		expect(await check(registers)).toMatchObject({ valid: true, statistics: { ok: 3 } });
	});

	it('compares values as data, whatever the order of their fields', async () => {
		const given = { a: 1, b: 2 };
		const shown = { b: 2, a: 1 };
		const registers = inTurn([write('x', given)], [read('x', shown)]);
		expect(await check(registers)).toMatchObject({ valid: true });
		const lists = inTurn([append('x', given)], [read('x', [shown])]);
		expect(await check(lists)).toMatchObject({ valid: true });
	});

	it.each<[string, History]>([
		['internal', inTurn([append('x', 1)], [read('x', [1]), append('x', 2), read('x', [1])])],
		['internal', inTurn([write('x', 1)], [write('x', 2), read('x', 1)])],
		['duplicate-elements', inTurn([append('x', 1)], [read('x', [1, 1])])],
		['phantom', inTurn([append('y', 1)], [read('x', [7])])],
		['phantom', inTurn([write('y', 1)], [read('x', 7)])],
		['future-read', inTurn([read('x', [8]), append('x', 8)], [read('x', [8])])],
		['elements-out-of-order', inTurn([append('x', 1), append('x', 2)], [append('x', 3)], [read('x', [2, 1, 3])])],
		['elements-out-of-order', together([append('x', 1), append('x', 2)], [append('x', 3)], [read('x', [1, 3, 2])])],
		['G1a', inTurn({ steps: [append('x', 1)], type: 'fail' }, [read('x', [1])])],
		['G1a', inTurn({ steps: [write('x', 1)], type: 'fail' }, [read('x', 1)])],
		['G1b', together([append('x', 1), append('x', 2)], [read('x', [1])], [read('x', [1, 2])])],
		['G1b', together([write('x', 1), write('x', 2)], [read('x', 1)])],
		['incompatible-order', together([append('x', 1)], [append('x', 2)], [read('x', [1, 2])], [read('x', [2, 1])])],
		[
			'G0',
			together(
				[append('x', 1), append('y', 1)],
				[append('x', 2), append('y', 2)],
				[read('x', [1, 2])],
				[read('y', [2, 1])],
			),
		],
		['G1c', together([append('x', 1), read('y', [1])], [append('y', 1), read('x', [1])])],
		['G1c', together([write('x', 1), read('y', 1)], [write('y', 1), read('x', 1)])],
		['G-single', together([read('x', []), read('y', [1])], [append('x', 1), append('y', 1)], [read('x', [1])])],
		['lost-update', together([read('x', []), append('x', 1)], [read('x', []), append('x', 2)], [read('x', [1, 2])])],
		['lost-update', together([read('x', null), write('x', 1)], [read('x', null), write('x', 2)])],
		['write-skew', together([read('x', []), append('y', 1)], [read('y', []), append('x', 1)])],
		[
			'long-fork',
			together([append('x', 1)], [append('y', 1)], [read('x', [1]), read('y', [])], [read('y', [1]), read('x', [])]),
		],
		['G-single-realtime', inTurn([append('x', 1)], [read('x', [])])],
		['G0-realtime', inTurn([append('x', 1)], [append('x', 2)], [read('x', [2, 1])])],
	])('names %s', async (type, history) => {
		const result = await check(history);
		expect(result.valid).toBe(false);
		expect(result.anomalies.map((anomaly) => anomaly.type)).toContain(type);
		for (const { operations } of result.anomalies) expect(operations.length).toBeGreaterThan(0);
	});

	it('describes a cycle with a sentence for each edge', async () => {
		const [anomaly] = (await check(inTurn([append('x', 1)], [read('x', [])]))).anomalies;
		expect(anomaly?.message.split('\n')).toEqual([
			"Stale read: T1 returned at 0.001 s, before T2 was called at 0.002 s, but T2 did not observe T1's append of 1 to x.",
			'2 transactions form a cycle (G-single-realtime), so no order of them explains their results:',
			'  T1 (client 0): append x 1',
			'  T2 (client 1): read x = []',
			'  T1 < T2, because T1 returned at 0.001 s, before T2 was called at 0.002 s',
			`  T2 < T1, because T2 did not observe T1's append of 1 to x`,
		]);
	});

	it('distinguishes cases if the history does not determine the order of writes', async () => {
		// Each reader saw one of two blind writes. Neither write can be the last one before the other reader.
		const history = together(
			[write('x', 1), write('y', 1)],
			[write('x', 2), write('y', 2)],
			[read('x', 1), read('y', 2)],
		);
		const { anomalies } = await check(history, { level: 'serializable' });
		expect(anomalies[0]?.message).toMatch(/^ {2}T1 < T2, because .*\n {2}T2 < T1, because /m);
	});

	it('reports a lost update of registers with its two transactions', async () => {
		const others = Array.from({ length: 20 }, (_, i) => [read(`k${i % 3}`, null), write(`z${i}`, i)]);
		const lost = [
			[read('x', null), write('x', 1)],
			[read('x', null), write('x', 2)],
		];
		const { anomalies, remark } = await check(together(...others, ...lost), { level: 'snapshot-isolation' });
		expect(anomalies).toMatchObject([{ type: 'lost-update', operations: [20, 21] }]);
		expect(remark).toBe(
			'The strongest level that holds: strong-session-prefix. The weakest that does not: parallel-snapshot-isolation.',
		);
	});

	it('uses versions that the system reports, and compares them with reads', async () => {
		const versioned = (f: string, value: number, version: number) => [f, 'x', value, version] as never;
		const writers = [[versioned('w', 1, 20)], [versioned('w', 2, 10)]];
		const seesNewer = [read('x', 1), read('x', 2)];
		const withVersions = { level: 'monotonic-atomic-view' };
		// Without versions, either write may be the last one.
		expect(await check(together([write('x', 1)], [write('x', 2)], seesNewer), withVersions)).toMatchObject({
			valid: true,
		});
		expect(await check(together(...writers, seesNewer), withVersions)).toMatchObject({ valid: false });
		const wrong = together(...writers, [versioned('r', 1, 10)]);
		expect(await typesOf(wrong, 'serializable')).toEqual(['wrong-version']);
		// Versions in reads determine the order too.
		const told = together([write('x', 1)], [write('x', 2)], [versioned('r', 1, 20), versioned('r', 2, 10)]);
		expect(await check(told, withVersions)).toMatchObject({ valid: false });
	});

	it('checks sets', async () => {
		const add = (element: number) => ['add', 's', element] as const;
		const fork = together([add(1)], [add(2)], [read('s', [1])], [read('s', [2])]);
		expect(await typesOf(fork, 'snapshot-isolation')).toEqual(['long-fork']);
		expect(await typesOf(fork, 'read-committed')).toEqual([]);
		expect(await typesOf(inTurn([add(1)], [read('s', [1, 3])]))).toEqual(['phantom']);
	});

	it('is available as a function', async () => {
		const events = [
			{ process: 0, type: 'invoke', f: 'txn', value: [['w', 'x', 1]] },
			{ process: 0, type: 'ok', f: 'txn' },
			{ process: 1, type: 'invoke', f: 'txn', value: [['r', 'x', null]] },
			{ process: 1, type: 'ok', f: 'txn', value: [['r', 'x', 0]] },
		] as const;
		expect(await checkTransactions(events as never, { initial: 0 })).toMatchObject({ valid: false });
		expect(await checkTransactions(events as never, { initial: 0, level: 'serializable' })).toMatchObject({
			valid: true,
		});
	});

	it('checks the requested level, and reports which levels hold', async () => {
		const stale = inTurn([append('x', 1)], [read('x', [])], [read('x', [1])]);
		expect(await typesOf(stale)).toEqual(['G-single-realtime']);
		expect(await typesOf(stale, 'serializable')).toEqual([]);
		expect((await check(stale)).statistics).toMatchObject({
			strongest: 'strong-session-serializable',
			firstBroken: 'strong-snapshot-isolation',
		});
		const skew = together([read('x', []), append('y', 1)], [read('y', []), append('x', 1)]);
		expect(await typesOf(skew, 'snapshot-isolation')).toEqual([]);
		expect(await typesOf(skew, 'serializable')).toEqual(['write-skew']);
	});

	it('keeps the order of sessions if the level requires it', async () => {
		const history = together([append('x', 1)], { steps: [read('x', [1])], process: 7 });
		expect(await typesOf(history, 'causal')).toEqual([]);
		const back = inTurn(
			[append('x', 1)],
			{ steps: [read('x', [1])], process: 7 },
			{ steps: [read('x', [])], process: 7 },
		);
		expect(await typesOf(back, 'serializable')).toEqual([]);
		expect((await check(back, { level: 'causal' })).valid).toBe(false);
	});

	it('does not call a missed own write a read skew', async () => {
		const history = inTurn({ steps: [append('x', 1)], process: 7 }, { steps: [read('x', [])], process: 7 });
		const { anomalies } = await check(history, { level: 'strong-session-serializable' });
		expect(anomalies[0]?.message).toMatch(
			/^Missed own write: client 7 did not see its own earlier append of 1 to x\.\n/,
		);
	});

	it('accepts aliases, and says where their meaning differs', async () => {
		const history = inTurn([append('x', 1)], [read('x', [1])]);
		expect(await check(history, { level: 'PL-SI' })).toMatchObject({ valid: true });
		const { remark } = await check(history, { level: 'repeatable-read' });
		expect(remark).toContain('`repeatable-read` is checked as serializable');
		await expect(check(history, { level: 'serialisable' })).rejects.toThrow('Did you mean `serializable`?');
	});

	it('counts a transaction with an unknown outcome only if it was read', async () => {
		const unknown = { steps: [append('x', 1)] as Steps, type: 'info' as const };
		expect((await check(inTurn(unknown, [read('x', [])], [read('x', [1])]))).valid).toBe(true);
		expect(await typesOf(inTurn(unknown, [read('x', [1])], [read('x', [])]))).toEqual(['G-single-realtime']);
	});

	it('returns unknown if an element is appended twice or nothing succeeded, and refuses an unknown step', async () => {
		expect(await check(inTurn([append('x', 1)], [append('x', 1)]))).toMatchObject({ valid: 'unknown' });
		expect(await check(inTurn({ steps: [append('x', 1)], type: 'info' }))).toMatchObject({ valid: 'unknown' });
		await expect(check(inTurn([['cas', 'x', 1]]))).rejects.toThrow('got [["cas","x",1]]');
	});

	it("is also available under Elle's names", () => {
		expect([transactions, listAppend, rwRegister].map(({ name }) => name)).toEqual([
			'transactions',
			'list-append',
			'rw-register',
		]);
	});
});

/** Missing information in a completion must never count against the system. */
describe('completions', () => {
	const txn = (process: number, type: 'invoke' | 'ok' | 'info', value: JsonValue) => ({
		time: 0,
		process,
		type,
		f: 'txn',
		value,
	});
	const later = [txn(1, 'invoke', [['r', 'x', null]]), txn(1, 'ok', [['r', 'x', [1]]])];

	it.each<[string, JsonValue, JsonValue]>([
		[
			'without writes',
			[
				['r', 'y', null],
				['append', 'x', 1],
				['r', 'z', null],
			],
			[['r', 'y', null]],
		],
		[
			'without a value',
			[
				['append', 'x', 1],
				['r', 'y', null],
			],
			null,
		],
		[
			'with one of two reads, without saying which',
			[
				['r', 'x'],
				['append', 'x', 1],
				['r', 'x'],
			],
			[['r', 'x', [1]]],
		],
	])('%s', async (_, asked, answered) => {
		const history = History.of([txn(0, 'invoke', asked), txn(0, 'ok', answered), ...later]);
		expect(await check(history)).toMatchObject({ valid: true });
	});

	it('with steps that the invocation lacks are refused', async () => {
		const history = History.of([txn(0, 'invoke', [['r', 'y']]), txn(0, 'ok', [['r', 'z', [1]]]), ...later]);
		expect(await check(history)).toMatchObject({
			valid: 'unknown',
			reason: expect.stringContaining('only steps of its invocation'),
		});
	});

	it('that are missing, for reads without a value', async () => {
		const asked = [
			['r', 'u'],
			['append', 'x', 1],
		];
		const history = History.of([txn(0, 'invoke', asked), txn(0, 'info', asked), ...later]);
		expect(await check(history)).toMatchObject({ valid: true });
	});
});
