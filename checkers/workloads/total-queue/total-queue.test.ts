import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
	type FaultEvent,
	History,
	type HistoryEvent,
	type JsonValue,
	type Operation,
	UsageError,
} from '../../../harness/model/index.ts';
import { overlappingHistory } from '../../testing/overlapping-history.ts';
import { totalQueue } from './index.ts';

/** A short form of events, one each millisecond: `[process, type, f, value]`. */
type Short = readonly [process: number, type: HistoryEvent['type'], f: string, value: JsonValue];

function historyOf(...events: readonly Short[]): History {
	return History.of(events.map(([process, type, f, value], i) => ({ time: i * 1e6, process, type, f, value })));
}

const check = (history: History, options = {}) =>
	totalQueue.check({ history, faults: [], homes: new Map([[1, 'n1']]) }, { timeoutMs: 1000, ...options });

const enqueue = (process: number, value: JsonValue, type: 'ok' | 'info' | 'fail' = 'ok'): Short[] => [
	[process, 'invoke', 'enqueue', value],
	[process, type, 'enqueue', value],
];
const dequeue = (process: number, value: JsonValue): Short[] => [
	[process, 'invoke', 'dequeue', null],
	[process, 'ok', 'dequeue', value],
];
const drain = (process: number, ...values: JsonValue[]): Short[] => [
	[process, 'invoke', 'drain', null],
	[process, 'ok', 'drain', values],
];

describe('total-queue', () => {
	it('accepts a queue whose elements are all dequeued, in any order', async () => {
		const history = historyOf(
			...enqueue(0, 1),
			...enqueue(0, 2),
			...enqueue(5, 3, 'info'),
			...dequeue(1, 2),
			...drain(1, 3, 1),
		);
		expect(await check(history)).toMatchObject({
			valid: true,
			statistics: { attempted: 3, acknowledged: 2, taken: 3, lost: 0, duplicated: 0, unexpected: 0, recovered: 1 },
		});
	});

	it('reports the time of elements in the queue', async () => {
		const { statistics } = await check(
			historyOf(...enqueue(0, 1), ...enqueue(0, 2), ...dequeue(1, 1), ...dequeue(1, 2)),
		);
		expect(statistics?.['visibleAfterMs']).toMatchObject({ min: 4, p50: 4, max: 4 });
	});

	it.each<[how: string, end: Short[], index: number]>([
		['a dequeue that returned nil', dequeue(1, null), 4],
		['a drain', drain(1), 4],
		[
			'a failure with the reason empty',
			[
				[1, 'invoke', 'dequeue', null],
				[1, 'fail', 'dequeue', null],
			],
			4,
		],
	])('finds lost elements if the queue was seen empty by %s', async (_, end, index) => {
		const events = [...enqueue(0, 1), ...enqueue(0, 2), ...end, ...dequeue(2, 1)];
		const history = History.of(
			[...historyOf(...events).events()].map((event) => (event.type === 'fail' ? { ...event, error: 'empty' } : event)),
		);
		const { valid, anomalies, statistics } = await check(history);
		expect(valid).toBe(false);
		expect(anomalies).toMatchObject([{ type: 'lost-element', operations: [2, index], details: { value: 2 } }]);
		expect(statistics).toMatchObject({ lost: 1, missing: 1 });
	});

	it('takes no other error for an empty queue', async () => {
		const validWith = async (error: string) => {
			const history = new History();
			history.append({ time: 0, process: 0, type: 'invoke', f: 'enqueue', value: 1 });
			history.append({ time: 1, process: 0, type: 'ok', f: 'enqueue', value: 1 });
			history.append({ time: 2, process: 0, type: 'invoke', f: 'dequeue', value: null });
			history.append({ time: 3, process: 0, type: 'fail', f: 'dequeue', value: null, error });
			return (await totalQueue.check({ history, faults: [] }, { timeoutMs: 1000 })).valid;
		};
		expect(await validWith('exhausted')).toBe(false);
		expect(await validWith('connection pool exhausted')).toBe('unknown');
	});

	it('names the first operation that found the queue empty', async () => {
		const { anomalies } = await check(historyOf(...enqueue(0, 1), ...drain(1), ...drain(1)));
		expect(anomalies).toMatchObject([{ operations: [0, 2], missed: { change: 0, by: 2 } }]);
	});

	it('does not report elements that may still be in the queue, or that a crashed dequeue may have taken', async () => {
		const still = historyOf(...enqueue(0, 1), ...enqueue(0, 2), ...dequeue(1, 1));
		expect(await check(still)).toMatchObject({
			valid: 'unknown',
			reason: expect.stringContaining('end the test with a drain'),
		});
		expect(await check(still, { drained: true })).toMatchObject({ valid: false, statistics: { lost: 1 } });
		const crash: Short[] = [
			[3, 'invoke', 'dequeue', null],
			[3, 'info', 'dequeue', null],
		];
		const taken = historyOf(...enqueue(0, 1), ...crash, ...drain(1));
		expect(await check(taken)).toMatchObject({ valid: 'unknown', reason: expect.stringContaining('crashed') });
		const tooMany = historyOf(...enqueue(0, 1), ...enqueue(0, 2), ...crash, ...drain(1));
		expect(await check(tooMany)).toMatchObject({ valid: false, statistics: { lost: 1, missing: 2 } });
		const tooLate = historyOf(...enqueue(0, 1), ...drain(1), ...crash);
		expect(await check(tooLate)).toMatchObject({ valid: false, statistics: { lost: 1 } });
	});

	it('does not trust a dequeue that returned nil if every drain failed', async () => {
		const history = historyOf(
			...enqueue(0, 1),
			...dequeue(1, null),
			[1, 'invoke', 'drain', null],
			[1, 'fail', 'drain', null],
		);
		expect(await check(history)).toMatchObject({
			valid: 'unknown',
			reason: '1 acknowledged elements were never dequeued, but no drain succeeded afterwards',
		});
	});

	it('finds elements that were dequeued twice, unless the queue has at-least-once delivery', async () => {
		const history = historyOf(...enqueue(0, 1), ...dequeue(1, 1), ...dequeue(2, 1));
		const { valid, anomalies } = await check(history);
		expect(valid).toBe(false);
		expect(anomalies).toMatchObject([{ type: 'duplicated-element', operations: [0, 2, 4] }]);
		expect(await check(history, { duplicates: 'allowed' })).toMatchObject({
			valid: true,
			statistics: { duplicated: 1 },
		});
		const twice = historyOf(...enqueue(0, 1), ...enqueue(3, 1, 'info'), ...dequeue(1, 1), ...dequeue(2, 1));
		expect(await check(twice)).toMatchObject({ valid: true });
	});

	it.each<[why: string, events: Short[], operations: number[]]>([
		['no operation enqueued it', [...enqueue(0, 1), ...drain(1, 1, 7)], [2]],
		['the only attempts to enqueue it failed', [...enqueue(0, 1), ...enqueue(0, 7, 'fail'), ...drain(1, 1, 7)], [2, 4]],
		['before any operation tried', [...enqueue(0, 1), ...drain(1, 1, 7), ...enqueue(0, 7)], [2, 4]],
	])('finds elements that were dequeued but not enqueued: %s', async (why, events, operations) => {
		const { valid, anomalies } = await check(historyOf(...events));
		expect(valid).toBe(false);
		expect(anomalies).toMatchObject([{ type: 'unexpected-element', operations, details: { value: 7 } }]);
		expect(anomalies[0]?.message).toContain(why);
	});

	it('returns unknown if nothing was tested, and refuses other histories', async () => {
		expect(await check(historyOf(...enqueue(0, 1, 'info')))).toMatchObject({ valid: 'unknown' });
		await expect(check(historyOf([0, 'invoke', 'peek', null]))).rejects.toThrow(UsageError);
		await expect(check(historyOf(), { duplicates: 'yes' })).rejects.toThrow('to be refused or allowed, got "yes"');
		await expect(check(historyOf(), { drain: true })).rejects.toThrow('no option `drain`');
	});

	it('agrees with trying every assignment of dequeues', async () => {
		const seen = { true: 0, false: 0, unknown: 0 };
		await fc.assert(
			fc.asyncProperty(randomHistory(), async (history) => {
				const { valid } = await check(history);
				expect(valid).toBe(bySearch(history));
				seen[`${valid}`]++;
			}),
			{ numRuns: runs },
		);
		expect(Math.min(...Object.values(seen))).toBeGreaterThan(runs / 50);
	});
});

const runs = Number(process.env['FAULTLINE_FUZZ'] ?? 1000);

function randomHistory(): fc.Arbitrary<History> {
	const step = fc.record({
		process: fc.nat(3),
		f: fc.constantFrom('enqueue', 'enqueue', 'dequeue', 'dequeue', 'drain'),
		value: fc.nat(4),
		ends: fc.constantFrom('ok' as const, 'ok', 'ok', 'ok', 'ok', 'info', 'fail'),
		wrong: fc.constantFrom(...new Array<undefined>(12).fill(undefined), 0, 1, 'again'),
	});
	return fc.array(step, { maxLength: 10 }).map((steps) => {
		const inside: number[] = [];
		return overlappingHistory(
			steps,
			({ f, value }) => (f === 'enqueue' ? value : null),
			({ f, value, ends, wrong }) => {
				if (f === 'enqueue') {
					if (ends !== 'fail' && wrong !== 1) inside.push(value);
					return value;
				}
				if (ends === 'ok' && f === 'drain') return [...inside.splice(0), ...(wrong === 0 ? [0] : [])];
				if (ends === 'ok') return (wrong === 'again' ? inside[0] : inside.shift()) ?? (wrong === 0 ? 0 : null);
				if (ends === 'info' && wrong === 1) inside.shift();
				return null;
			},
		);
	});
}

/**
 * Tries to assign each dequeued element to an enqueue that had begun. Then it tries to assign a dequeue to each
 * acknowledged element that was enqueued before the queue was last seen empty.
 */
function bySearch(history: History): boolean | 'unknown' {
	const operations = [...history.operations()];
	const attempts = operations.filter(({ f, type }) => f === 'enqueue' && type !== 'fail');
	const done = operations.filter(({ type }) => type === 'ok');
	const outputs = done.flatMap((one) => {
		if (one.f === 'drain') return (one.output as JsonValue[]).map((value) => ({ one, value }));
		return one.f === 'dequeue' && one.output !== null ? [{ one, value: one.output }] : [];
	});
	const hasDrain = operations.some(({ f }) => f === 'drain');
	const empties = done.filter(({ f, output }) => (hasDrain ? f === 'drain' : f === 'dequeue' && output === null));
	const empty = empties.at(-1);
	const takers = operations.filter(
		({ f, type, invoked }) => f !== 'enqueue' && type === 'info' && invoked < (empty?.completed ?? -1),
	);
	const acknowledged = attempts.filter(({ type }) => type === 'ok');
	if (acknowledged.length === 0 && matchings(outputs, attempts).length > 0) return 'unknown';
	const ways = matchings(outputs, attempts);
	if (ways.length === 0) return false;
	const left = ways.map((used) => acknowledged.filter((one) => !used.has(one)));
	if (left.some((one) => one.length === 0)) return true;
	const canTake = takers.some(({ f }) => f === 'drain') ? Number.POSITIVE_INFINITY : takers.length;
	const explained = left.some(
		(one) => one.filter(({ completed }) => completed < (empty?.invoked ?? -1)).length <= canTake,
	);
	return explained ? 'unknown' : false;
}

/** All sets of enqueues that can match the dequeued elements. */
function matchings(
	outputs: readonly { readonly one: Operation; readonly value: JsonValue }[],
	attempts: readonly Operation[],
	used: ReadonlySet<Operation> = new Set(),
): ReadonlySet<Operation>[] {
	const [first, ...rest] = outputs;
	if (first === undefined) return [used];
	return attempts
		.filter((one) => !used.has(one) && one.input === first.value && one.invoked < first.one.completed)
		.flatMap((one) => matchings(rest, attempts, new Set([...used, one])));
}

it('leaves it to review if only the drain finds an element, unless the queue delivers in batches', async () => {
	const polls: Short[] = Array(10).fill(dequeue(1, null)).flat();
	const reviewOf = async (...events: Short[]) =>
		(await check(historyOf(...events, [0, 'invoke', 'drain', null], [0, 'ok', 'drain', [2]]))).toReview;
	expect(await reviewOf(...enqueue(0, 2), ...polls)).toMatchObject([
		{ behavior: 'refusals of dequeue while elements wait' },
	]);
	expect(await reviewOf(...enqueue(0, 1), ...enqueue(0, 2), ...polls, ...dequeue(2, 1))).toHaveLength(1);
	expect(await reviewOf(...polls, ...enqueue(0, 2))).toBeUndefined();
	expect(await reviewOf(...enqueue(0, 1), ...polls, ...dequeue(1, 1), ...enqueue(0, 2), ...polls)).toBeUndefined();
});

describe('a queue with a backlog', () => {
	/** Each letter is a dequeue that delivers (`D`) or finds nothing (`-`). A `|` is a fault. */
	async function reviewOf(answers: string): Promise<string | undefined> {
		const events: Short[] = [];
		const faults: FaultEvent[] = [];
		const waiting: number[] = [];
		for (const [index, answer] of [...answers].entries()) {
			if (answer === '|') {
				const crash = { id: 0, nemesis: 'crash', fault: { kind: 'crash', nodes: ['n1'] } } as const;
				for (const type of ['inject', 'heal'] as const) faults.push({ ...crash, type, time: events.length * 1e6 });
				continue;
			}
			waiting.push(2 * index, 2 * index + 1);
			events.push(...enqueue(0, 2 * index), ...enqueue(0, 2 * index + 1));
			events.push(...dequeue(1, answer === 'D' ? waiting.shift()! : null));
		}
		const history = historyOf(...events, ...drain(1, ...waiting));
		const { valid, toReview } = await totalQueue.check({ history, faults }, { timeoutMs: 1000 });
		expect(valid).toBe(true);
		return toReview?.[0]?.anomaly.message;
	}
	const batch = '-'.repeat(20) + 'D'.repeat(20);

	it.each([
		[`${'-'.repeat(24)}D`.repeat(4), '96 of 100'],
		['--D'.repeat(20), '40 of 60'],
	])('is to review if it keeps missing elements after a fault, as in %s', async (answers, share) => {
		expect(await reviewOf(`DDDDDDDD|${answers}`)).toContain(`${share} dequeues found no new element`);
	});

	it.each([
		['recovers', `DDDD|${'-'.repeat(100)}${'D'.repeat(10)}`],
		['delivers with most dequeues, as a shard does', `DDDD|${'-DDD'.repeat(20)}`],
		['has delivered in batches before the fault', `${batch}|${'-'.repeat(20)}`],
		['delivers in batches after the fault', `|${batch}${'-'.repeat(20)}DDD`],
	])('is valid if it %s', async (_, answers) => {
		expect(await reviewOf(answers)).toBeUndefined();
	});

	it('is not excused by a stall between two faults', async () => {
		expect(await reviewOf(`DDDD|${batch}|${'-'.repeat(20)}`)).toContain('20 of 20');
	});
});

describe('an element from before a fault that only the drain returns', () => {
	const crash = { id: 0, nemesis: 'crash', fault: { kind: 'crash', nodes: ['n1'] }, time: 2e6 } as const;
	const faults = (['inject', 'heal'] as const).map((type) => ({ ...crash, type }));
	const reviewOf = async (...events: Short[]) => {
		const history = historyOf(...enqueue(0, 1), ...events, ...drain(1, 1));
		return (await totalQueue.check({ history, faults }, { timeoutMs: 1000 })).toReview?.[0]?.anomaly.message;
	};
	const newer = [...enqueue(0, 2), ...dequeue(1, 2)];

	it('is to review if dequeues deliver a newer one and then nothing', async () => {
		expect(await reviewOf(...newer, ...dequeue(1, null))).toContain('A drain then returned 1 element');
	});

	it.each<[string, Short[]]>([
		['the queue never seemed empty', newer],
		['it may be delayed', dequeue(1, null)],
		[
			'a crashed dequeue may hold its lease',
			[[2, 'invoke', 'dequeue', null], [2, 'info', 'dequeue', null], ...newer, ...dequeue(1, null)],
		],
	])('is not to review if %s', async (_, events) => {
		expect(await reviewOf(...events)).toBeUndefined();
	});
});

it('leaves it to review if the queue only repeats an element while others wait', async () => {
	const repeats: Short[] = Array(11).fill(dequeue(1, 1)).flat();
	const reviewOf = async (...end: Short[]) =>
		(await check(historyOf(...enqueue(0, 1), ...enqueue(0, 2), ...repeats, ...end))).toReview;
	expect(await reviewOf([0, 'invoke', 'drain', null], [0, 'ok', 'drain', [2]])).toHaveLength(1);
	expect(await reviewOf(...dequeue(1, 2))).toBeUndefined();
});
