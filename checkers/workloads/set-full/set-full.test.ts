import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { History, type HistoryEvent, type JsonValue, UsageError } from '../../../harness/model/index.ts';
import { overlappingHistory } from '../../testing/overlapping-history.ts';
import { setFull } from './index.ts';

/** A short form of events, one each millisecond: `[process, type, f, value]`. */
type Short = readonly [process: number, type: HistoryEvent['type'], f: string, value: JsonValue];

function historyOf(...events: readonly Short[]): History {
	return History.of(events.map(([process, type, f, value], i) => ({ time: i * 1e6, process, type, f, value })));
}

const check = (history: History, options = {}) =>
	setFull.check({ history, faults: [] }, { timeoutMs: 1000, ...options });

const add = (process: number, value: JsonValue): Short[] => [
	[process, 'invoke', 'add', value],
	[process, 'ok', 'add', value],
];
const read = (process: number, value: JsonValue): Short[] => [
	[process, 'invoke', 'read', null],
	[process, 'ok', 'read', value],
];

describe('set-full', () => {
	it('accepts elements that stay', async () => {
		const history = historyOf(...add(0, 1), ...read(1, [1]), ...add(0, 'a'), ...read(1, ['a', 1]));
		expect(await check(history)).toMatchObject({
			valid: true,
			anomalies: [],
			statistics: { attempted: 2, acknowledged: 2, stable: 2, lost: 0, stale: 0, duplicated: 0, unexpected: 0 },
		});
	});

	it('finds a lost element: known to be in the set, but missing in all later reads', async () => {
		const history = historyOf(...add(0, 1), ...add(0, 2), ...read(1, [1, 2]), ...read(1, [2]));
		const { valid, anomalies, statistics } = await check(history);
		expect(valid).toBe(false);
		expect(anomalies).toMatchObject([{ type: 'lost-element', operations: [0, 4, 6], details: { value: 1 } }]);
		expect(statistics).toMatchObject({ lost: 1, stable: 1, lostLatencyMs: { max: 3 } });
	});

	it('does not take a stale read for the last word if the final reads have failed', async () => {
		const failed: Short[] = [
			[1, 'invoke', 'final-read', null],
			[1, 'info', 'final-read', null],
		];
		const history = historyOf(...add(0, 1), ...add(0, 2), ...read(1, [1]), ...failed);
		expect(await check(history)).toMatchObject({ valid: 'unknown', anomalies: [] });
		expect((await check(history, { linearizable: true })).valid).toBe(false);
	});

	it('names the first read that misses a lost element, and begins with the element that was missed first', async () => {
		const events = [...add(0, 1), ...add(0, 2), ...read(1, [1, 2]), ...read(1, [1]), ...read(1, []), ...read(1, [])];
		const { anomalies } = await check(historyOf(...add(0, 3), ...events, ...read(1, [])));
		expect(anomalies.map(({ details, operations, missed }) => [details?.['value'], operations, missed])).toEqual([
			[3, [0, 6], { change: 0, by: 6 }],
			[2, [4, 6, 8], { change: 4, by: 8 }],
			[1, [2, 8, 10], { change: 2, by: 10 }],
		]);
		expect(anomalies[2]?.message).toBe(
			"Lost element: 1 was acknowledged at 0.003 s and last read at 0.008 s, but client 1's read at 0.010 s misses it, and so does every later read.",
		);
	});

	it('gives the end of a final read, which has waited while another node had the element', async () => {
		const history = historyOf(...add(0, 1), [1, 'invoke', 'final-read', null], ...read(2, [1]), [
			1,
			'ok',
			'final-read',
			[],
		]);
		expect((await check(history)).anomalies[0]?.message).toBe(
			"Lost element: 1 was acknowledged at 0.001 s, but client 1's final read still misses it at 0.005 s.",
		);
	});

	it('finds an element that a read listed twice, and how often', async () => {
		const { valid, anomalies } = await check(historyOf(...add(0, 1), ...read(1, [1, 1]), ...read(1, [1, 1, 1])));
		expect(valid).toBe(false);
		expect(anomalies).toMatchObject([{ type: 'duplicated-element', operations: [0, 4] }]);
		expect(anomalies[0]?.message).toContain('3 times');
	});

	it.each<[why: string, events: Short[], operations: number[]]>([
		['no operation added it', [...add(0, 1), ...read(1, [1, 7])], [2]],
		[
			'the only attempts to add it failed',
			[...add(0, 1), [0, 'invoke', 'add', 7], [0, 'fail', 'add', 7], ...read(1, [1, 7])],
			[2, 4],
		],
		['before any operation tried', [...add(0, 1), ...read(1, [1, 7]), ...add(0, 7)], [2, 4]],
	])('finds an element that should not be in a read: %s', async (why, events, operations) => {
		const { valid, anomalies } = await check(historyOf(...events));
		expect(valid).toBe(false);
		expect(anomalies).toMatchObject([{ type: 'unexpected-element', operations, details: { value: 7 } }]);
		expect(anomalies[0]?.message).toContain(why);
	});

	it('counts elements that appeared late, and refuses them if the set must be linearizable', async () => {
		const history = historyOf(...add(0, 1), ...read(1, []), ...read(1, []), ...read(1, [1]));
		expect(await check(history)).toMatchObject({
			valid: true,
			statistics: { stale: 1, worstStale: [{ value: 1, latencyMs: 3 }], stableLatencyMs: { max: 3 } },
		});
		const { valid, anomalies } = await check(history, { linearizable: true });
		expect(valid).toBe(false);
		expect(anomalies).toMatchObject([{ type: 'stale-element', operations: [0, 4, 6] }]);
	});

	it('accepts a read without an element whose add overlaps it, and a crashed add whose element was read', async () => {
		const overlap = historyOf(
			[0, 'invoke', 'add', 1],
			[1, 'invoke', 'read', null],
			[0, 'ok', 'add', 1],
			[1, 'ok', 'read', []],
		);
		expect(await check(overlap)).toMatchObject({ valid: 'unknown', statistics: { neverRead: 1, lost: 0 } });
		const crashed = historyOf([0, 'invoke', 'add', 1], [0, 'info', 'add', 1], ...read(1, [1]), ...read(1, []));
		expect(await check(crashed)).toMatchObject({ valid: false, statistics: { lost: 1, acknowledged: 0 } });
		const unseen = historyOf([0, 'invoke', 'add', 1], [0, 'info', 'add', 1], ...add(2, 2), ...read(1, [2]));
		expect(await check(unseen)).toMatchObject({ valid: true, statistics: { neverRead: 1 } });
	});

	it('returns unknown if nothing was tested, and refuses other histories', async () => {
		expect(await check(historyOf())).toMatchObject({
			valid: 'unknown',
			reason: expect.stringContaining('nothing was added'),
		});
		expect(await check(historyOf(...add(0, 1)))).toMatchObject({ valid: 'unknown' });
		await expect(check(historyOf([0, 'invoke', 'remove', 1]))).rejects.toThrow(UsageError);
		await expect(check(historyOf(...read(0, 5)))).rejects.toThrow('Expected the answer of read to be a list');
		await expect(check(historyOf(), { linearisable: true })).rejects.toThrow('no option `linearisable`');
	});

	it('keeps keys separate, and treats equal values as one', async () => {
		const events = [
			...add(0, { a: 1, b: 2 }),
			...read(1, [{ b: 2, a: 1 }]),
			...add(0, '1'),
			...add(0, 1),
			...read(1, [1, '1', { a: 1, b: 2 }]),
		];
		expect(await check(historyOf(...events))).toMatchObject({ valid: true, statistics: { attempted: 3 } });
		const keyed = History.of([
			{ time: 0, process: 0, type: 'invoke', f: 'add', key: 'x', value: 1 },
			{ time: 1, process: 0, type: 'ok', f: 'add', key: 'x', value: 1 },
			{ time: 2, process: 0, type: 'invoke', f: 'read', key: 'y', value: null },
			{ time: 3, process: 0, type: 'ok', f: 'read', key: 'y', value: [1] },
		]);
		expect(await check(keyed)).toMatchObject({ valid: false, statistics: { unexpected: 1, neverRead: 1 } });
	});

	it('agrees with a comparison of each element with each read', async () => {
		let invalid = 0;
		await fc.assert(
			fc.asyncProperty(randomHistory(), async (history) => {
				const expected = bySlowCount(history);
				const { valid, statistics } = await check(history, { linearizable: true });
				expect(statistics).toMatchObject(expected);
				const { lost, stale, duplicated, unexpected, stable } = expected;
				expect(valid).toBe(lost + stale + duplicated + unexpected > 0 ? false : stable > 0 ? true : 'unknown');
				if (valid === false) invalid++;
			}),
			{ numRuns: runs },
		);
		expect(invalid).toBeGreaterThan(runs / 10);
		expect(invalid).toBeLessThan(runs);
	});
});

const runs = Number(process.env['FAULTLINE_FUZZ'] ?? 1000);

/** Overlapping adds and reads, with mostly correct results. */
function randomHistory(): fc.Arbitrary<History> {
	const step = fc.record({
		process: fc.nat(3),
		f: fc.constantFrom('add', 'read'),
		value: fc.nat(5),
		ends: fc.constantFrom('ok' as const, 'ok', 'ok', 'ok', 'info', 'fail'),
		forgets: fc.constantFrom(-1, -1, -1, 0, 1, 2),
		more: fc.constantFrom([], [], [], [], [], [1], [9]),
	});
	return fc.array(step, { maxLength: 14 }).map((steps) => {
		const there = new Set<number>();
		return overlappingHistory(
			steps,
			({ f, value }) => (f === 'add' ? value : null),
			({ f, value, ends, forgets, more }) => {
				const seen = [...[...there].filter((one) => one !== forgets), ...more];
				if (f === 'add' && ends !== 'fail') there.add(value);
				return f === 'add' ? value : ends === 'ok' ? seen : null;
			},
		);
	});
}

/** Compares each element with each read, as in the definitions. */
function bySlowCount(history: History) {
	const operations = [...history.operations()];
	const reads = operations.filter(({ f, type }) => f === 'read' && type === 'ok');
	const count = { attempted: 0, stable: 0, lost: 0, neverRead: 0, stale: 0, duplicated: 0, unexpected: 0 };
	for (const value of [0, 1, 2, 3, 4, 5, 9]) {
		const times = (output: JsonValue) => (output as readonly JsonValue[]).filter((one) => one === value).length;
		const adds = operations.filter(({ f, input, type }) => f === 'add' && input === value && type !== 'fail');
		const showing = reads.filter(({ output }) => times(output) > 0);
		if (showing.some(({ output }) => times(output) > 1)) count.duplicated++;
		if (showing.some(({ completed }) => !adds.some(({ invoked }) => invoked < completed))) count.unexpected++;
		if (adds.length === 0) continue;
		count.attempted++;
		const known = Math.min(...[...adds, ...showing].map(({ completed }) => completed));
		const begun = Math.min(...adds.map(({ invoked }) => invoked));
		const missing = reads.filter(({ output, completed }) => times(output) === 0 && completed > begun);
		const lastSeen = Math.max(-1, ...showing.map(({ invoked }) => invoked));
		const lastMissed = Math.max(-1, ...missing.map(({ invoked }) => invoked));
		if (lastSeen > lastMissed) {
			count.stable++;
			if (lastMissed > known) count.stale++;
		} else if (lastMissed > known) count.lost++;
		else count.neverRead++;
	}
	return count;
}

describe('set-full with a deleted element', () => {
	const homes = new Map([
		[0, 'n1'],
		[1, 'n1'],
		[2, 'n2'],
	]);
	const deletion: Short[] = [
		[0, 'invoke', 'delete', 1],
		[0, 'ok', 'delete', 1],
	];
	const outcomeOf = async (reads: readonly Short[][], options = {}) => {
		const history = historyOf(...add(0, 1), ...add(0, 2), ...deletion, ...reads.flat(), ...read(2, [2]));
		const result = await setFull.check({ history, faults: [], homes }, { timeoutMs: 1000, ...options });
		return [result.valid, ...(result.toReview ?? []).map(({ behavior }) => behavior)];
	};
	const toReview = [true, 'stale-read of a deleted element'];

	it('accepts a node that gets the deletion or the addition late', async () => {
		expect(await outcomeOf([read(1, [2]), read(2, [1, 2])])).toEqual([true]);
		expect(await outcomeOf([read(2, [2]), read(2, [1, 2])])).toEqual([true]);
	});

	it('leaves it to review if it is back for a while at a node that had removed it', async () => {
		expect(await outcomeOf([read(1, [1, 2])])).toEqual(toReview);
		expect(await outcomeOf([read(2, [1, 2]), read(2, [2]), read(2, [1, 2])])).toEqual(toReview);
	});

	it('counts any later read that has it as stale', async () => {
		expect(await outcomeOf([read(2, [1, 2])], { linearizable: true })).toEqual([false]);
		expect(await outcomeOf([read(2, [1, 2])], { linearizable: 'review' })).toEqual(toReview);
		expect(await outcomeOf([read(2, [2])], { linearizable: true })).toEqual([true]);
	});
});
