import { describe, expect, it } from 'vitest';
import { type CheckerResult, History } from '../../../harness/model/index.ts';
import { type CheckHistoryOptions, checkHistory, checkHistoryInThreads } from '../check-history.ts';
import { sideBySide } from '../fixtures/side-by-side.ts';
import { simulateHistory } from '../fixtures/simulate-history.ts';
import type { Model } from '../model.ts';
import { findModel } from '../models.ts';
import { container, counter, register, strings } from '../polynomial/fuzz/objects.ts';
import { randomHistory, type SimulatedType } from '../polynomial/fuzz/random-history.ts';
import { PartSearch } from './part-search.ts';
import { type HistoryPart, splitIntoParts } from './parts.ts';
import { SearchThreads } from './search-threads.ts';

const casRegister = findModel('cas-register')!;
const queue = findModel('queue')!;

/** Unique values and many clients: the search does not decide these histories in its first round. */
function crowded(number: number): History {
	const seed = [3, 5, 21, 41, 44, 52][number]!;
	return simulateHistory({ seed, operations: 100, concurrency: 40, values: 0, cas: 0.1 });
}

/** Returns the history with a stale read: it returns a value that another read returned long before. */
function withStaleRead(history: History): History {
	const events = [...history.events()];
	const reads = events.filter(({ type, f }) => type === 'ok' && f === 'read');
	const last = reads.at(-5)?.index;
	const early = reads[3]?.value ?? null;
	return History.of(events.map(({ index, ...event }) => (index === last ? { ...event, value: early } : event)));
}

const withoutTime = ({ millis: _, ...result }: CheckerResult) => result;

async function expectTheSame(history: History, options: CheckHistoryOptions): Promise<CheckerResult> {
	const alone = checkHistory(history, options);
	expect(withoutTime(await checkHistoryInThreads(history, options, 2))).toEqual(withoutTime(alone));
	return alone;
}

// In a checkout, threads first load the TypeScript compiler, which takes some seconds on a busy host.
describe('the search in threads gives the same result as in one thread', () => {
	const options = { model: casRegister, algorithm: 'search', timeoutMs: 100_000 } as const;

	it('if every object is linearizable', async () => {
		const history = sideBySide([0, 1, 2].map(crowded));
		const { valid, statistics } = await expectTheSame(history, options);
		expect(valid).toBe(true);
		// More than the budget of the first round, so threads were used.
		expect(statistics?.['configurations']).toBeGreaterThan(3 * 40_000);
	});

	it('if some objects are not linearizable, with the same witness', async () => {
		const history = sideBySide([crowded(0), withStaleRead(crowded(1)), crowded(2)]);
		const { valid, anomalies } = await expectTheSame(history, options);
		expect(valid).toBe(false);
		expect(anomalies.length).toBeGreaterThan(0);
	});

	it('if the share of memory is too small for a thread, but all of it is enough', async () => {
		const history = sideBySide([3, 4, 5].map(crowded));
		const { statistics } = await expectTheSame(history, options);
		const needed = Number(statistics?.['memoryBytesMax']) / 2 ** 20;
		const { valid } = await expectTheSame(history, { ...options, memoryMb: 1.2 * needed });
		expect(valid).toBe(true);
	});

	it('if the model must be called, which no thread can do', async () => {
		const asked = { ...casRegister };
		const { valid } = await expectTheSame(sideBySide([0, 2].map(crowded)), { ...options, model: asked });
		expect(valid).toBe(true);
	});
});

it('an attempt has the same result in a thread, for every model', async () => {
	const parts = [
		...partsOf(
			queue,
			container(['enqueue', 'dequeue'], (items) => items[0]),
		),
		...partsOf(findModel('kv')!, strings(['get', 'get', 'put', 'append'])),
		...partsOf(findModel('counter')!, counter([['add', 2]], 2)),
		...partsOf(casRegister, register(['read', 'write', 'cas'])),
	];
	const limits = { deadline: Number.POSITIVE_INFINITY, memoryBytes: 2 ** 28 };
	const tasks = parts.map((part) => new PartSearch(part).taskForThread()!);
	const threads = new SearchThreads(2);
	const attempts = await threads.attemptAll(tasks, 2_000, limits).finally(() => threads.end());
	expect(attempts).not.toContain(undefined);
	const outcomes = new Set<string>();
	for (const [i, part] of parts.entries()) {
		const here = new PartSearch(part);
		here.attempt(2_000, limits);
		const there = new PartSearch(part);
		there.note(attempts[i]!);
		expect(there.result()).toEqual(here.result());
		outcomes.add(here.result().outcome);
	}
	expect([...outcomes].sort()).toEqual(['illegal', 'ok']);
});

/** Small parts, some of which are not linearizable. */
function partsOf(model: Model, type: SimulatedType): HistoryPart[] {
	const sizes = { operations: 20, clients: 4, crashProbability: 0.05, span: 60 };
	return Array.from({ length: 10 }, (_, seed) => {
		const history = randomHistory(type, seed, { ...sizes, lies: seed % 3 });
		return splitIntoParts(history, model)[0]!;
	});
}

it('returns unknown after the time limit, and ends its threads', async () => {
	const before = process.getActiveResourcesInfo().filter((name) => name === 'MessagePort').length;
	const history = sideBySide([0, 1, 2, 3, 4, 5].map(crowded));
	const options = { model: casRegister, algorithm: 'search', timeoutMs: 150 } as const;
	const { valid, reason } = await checkHistoryInThreads(history, options, 2);
	expect(valid).toBe('unknown');
	expect(reason).toContain('time ran out after 150 ms');
	expect(process.getActiveResourcesInfo().filter((name) => name === 'MessagePort').length).toBe(before);
});
