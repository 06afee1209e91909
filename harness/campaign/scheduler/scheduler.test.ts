import { expect, onTestFinished, test, vi } from 'vitest';
import { type CampaignRun, defaultThresholds, type PlannedRun } from '../../model/index.ts';
import { runKey, testKey } from '../plan/plan.ts';
import { endedRun, plannedRun } from '../testing/runs.ts';
import type { ExecutedRun } from '../workers/run-planned.ts';
import { type CampaignLimits, runCampaign } from './run-campaign.ts';
import { CampaignScheduler, type Search } from './scheduler.ts';

/** Runs jobs one at a time, and returns their kinds. A search has no job while its cost is undefined. */
async function turnsOf(
	costs: { readonly [Kind in Search['kind']]?: (turn: number) => number | undefined },
	count: number,
) {
	const turns: Search['kind'][] = [];
	const searches = Object.entries(costs).map(([name, costOf]): Search => {
		const kind = name as Search['kind'];
		const job = async (): Promise<number> => costOf(turns.push(kind) - 1)!;
		return { kind, isNeeded: true, next: () => (costOf(turns.length) === undefined ? undefined : job) };
	});
	const scheduler = new CampaignScheduler(searches);
	while (turns.length < count) await scheduler.start();
	return turns;
}

const countIn = (turns: readonly string[], kind: string): number => turns.filter((one) => one === kind).length;

test('searches share CPU time by their weights, whatever a job costs', async () => {
	const turns = await turnsOf({ faultPoints: () => 100, seeds: () => 30_000 }, 1_515);
	expect([turns[0], countIn(turns, 'seeds'), countIn(turns, 'faultPoints')]).toEqual(['seeds', 15, 1_500]);
});

test('a search without a job saves no time for later', async () => {
	const turns = await turnsOf({ seeds: () => 100, followUps: (turn) => (turn < 100 ? undefined : 100) }, 130);
	expect(countIn(turns.slice(100), 'followUps')).toBeLessThanOrEqual(9);
});

const lost = { result: 'invalid', anomalies: [{ checker: 'set', type: 'lost', message: 'lost' }] } as const;

interface Setup extends Partial<CampaignLimits> {
	readonly seeds: number;
	readonly jobs?: number;
	readonly earlier?: readonly CampaignRun[];
	/** The result of a run or of its repetition. Default: valid. */
	resultOf?(seed: number, isRepetition: boolean): Partial<ExecutedRun> | undefined | Promise<Partial<ExecutedRun>>;
}

/** Returns the jobs and the announcements in their order. */
async function campaign({ seeds, jobs = 1, earlier = [], resultOf, ...options }: Setup) {
	const events: string[] = [];
	const shrunk = new Set<string>();
	const limits: number[] = [];
	const run = async ({ options: { seed }, repeats, storedFindings }: PlannedRun): Promise<ExecutedRun> => {
		events.push(`${repeats === undefined ? 'run' : storedFindings ? 'repeat' : 'record'} ${seed}`);
		const directory = repeats === undefined ? null : 'folder';
		return {
			...endedRun(Number(seed)),
			cpuMs: 100,
			directory,
			...(await resultOf?.(Number(seed), repeats !== undefined)),
		};
	};
	const shrinker = {
		wants: ({ anomalies }: CampaignRun) => !shrunk.has(anomalies[0]!.type),
		async shrink({ anomalies, seed }: CampaignRun, limitMs: number) {
			limits.push(limitMs);
			shrunk.add(anomalies[0]!.type);
			events.push(`shrink ${seed}`);
			return Math.min(500, limitMs);
		},
	};
	const { runs } = await runCampaign(
		[
			{
				*plan(experienceOf) {
					for (let seed = 1; seed <= seeds && !experienceOf(testKey(plannedRun(1))).cannotStart; seed++)
						yield plannedRun(seed);
				},
				runtime: 'sim',
				faultPoints: [],
				shrinker,
				jobs,
			},
		],
		{ budgetMs: null, bail: null, thresholds: defaultThresholds, ...options },
		{
			run,
			reporters: [{ onFound: ({ seed }) => void events.push(`found ${seed}`) }],
			earlier: { runs: new Map(earlier.map((one) => [runKey(one), one])), faultPointReports: [], millis: 0 },
		},
	);
	return { events, runs, limits };
}

test('the check of determinism waits for its share, and a short campaign has it at its end', async () => {
	const { events } = await campaign({ seeds: 30 });
	expect(events.filter((event) => event.startsWith('repeat'))).toEqual(['repeat 1']);
	expect(events.indexOf('repeat 1')).toBeGreaterThanOrEqual(12);
	expect((await campaign({ seeds: 2 })).events).toEqual(['run 1', 'run 2', 'repeat 1']);
});

test('a repetition that differs replaces the valid run', async () => {
	const error = { result: 'error', nondeterministic: true } as const;
	const { runs } = await campaign({ seeds: 2, resultOf: (_, isRepetition) => (isRepetition ? error : undefined) });
	expect(runs).toMatchObject([error, { result: 'valid' }]);
});

test('a failure is announced with its verdict, is shrunk at once, and costs nothing when it comes again', async () => {
	const { events, runs } = await campaign({ seeds: 30, resultOf: () => lost });
	expect(events.slice(0, 4)).toEqual(['run 1', 'found 1', 'record 1', 'shrink 1']);
	expect(events.slice(4).filter((event) => !event.startsWith('run'))).toEqual([]);
	expect(runs.map(({ directory }) => directory)).toEqual(['folder', ...Array(29).fill(null)]);
});

test('a failure that has its folder is not recorded', async () => {
	const { events } = await campaign({ seeds: 3, resultOf: () => ({ ...lost, directory: 'folder' }) });
	expect(events).toEqual(['run 1', 'shrink 1', 'run 2', 'run 3', 'repeat 1']);
});

test('all follow-ups together get their share of the budget, and the others wait for the last run', async () => {
	vi.useFakeTimers({ toFake: ['performance'] });
	onTestFinished(() => void vi.useRealTimers());
	const resultOf = (seed: number) =>
		seed > 3 ? undefined : { ...lost, anomalies: [{ checker: 'set', type: `type ${seed}`, message: 'wrong' }] };
	const { events, limits } = await campaign({ seeds: 90, budgetMs: 5_000, resultOf });
	expect(limits).toEqual([900, 300]);
	expect(events.slice(-2)).toEqual(['run 90', 'record 3']);
});

test('a failure that cannot be recorded stays a failure', async () => {
	const full = { result: 'error', reason: 'The disk is full', directory: null } as const;
	const { runs } = await campaign({ seeds: 1, resultOf: (_, isRepetition) => (isRepetition ? full : lost) });
	expect(runs).toMatchObject([{ ...lost, directory: null, whyNotStored: full.reason }]);
});

test('the lowest seed of a kind is shrunk, even if a later one ends first', async () => {
	const resultOf = async (seed: number) => {
		for (let turn = 0; turn < (seed === 1 ? 100 : 1); turn++) await Promise.resolve();
		return lost;
	};
	const { events } = await campaign({ seeds: 60, jobs: 2, resultOf });
	expect(events.indexOf('found 2')).toBeLessThan(events.indexOf('found 1'));
	expect(events.filter((event) => event.startsWith('shrink'))).toEqual(['shrink 1']);
});

test('`bail` stops at the verdict, and the failure is still recorded', async () => {
	const { events } = await campaign({ seeds: 9, bail: 1, resultOf: (seed) => (seed === 2 ? lost : undefined) });
	expect(events).toEqual(['run 1', 'run 2', 'found 2', 'record 2']);
});

test('after the budget, only the first failure of each kind is recorded, and all of them count', async () => {
	const other = { ...lost, anomalies: [{ checker: 'set', type: 'phantom', message: 'phantom' }] };
	const resultOf = async (seed: number) => {
		await new Promise((resolve) => setTimeout(resolve, 600));
		return seed === 3 ? other : lost;
	};
	vi.useFakeTimers({ toFake: ['setTimeout', 'performance'] });
	onTestFinished(() => void vi.useRealTimers());
	const running = campaign({ seeds: 3, jobs: 3, budgetMs: 500, resultOf });
	await vi.runAllTimersAsync();
	const { runs } = await running;
	expect(runs.map(({ result, directory }) => `${result} ${directory}`)).toEqual([
		'invalid folder',
		'invalid null',
		'invalid folder',
	]);
});

test('a resumed campaign counts its failures at once, and records one that it had only announced', async () => {
	const { events } = await campaign({
		seeds: 2,
		earlier: [endedRun(2, lost)],
		resultOf: (seed) => (seed === 2 ? lost : undefined),
	});
	expect(events.slice(0, 3)).toEqual(['found 2', 'run 1', 'record 2']);
});

test('a service whose API cannot be used gets no further run', async () => {
	const tested = { faults: {}, nanos: 1, isVirtual: true, api: { system: 'api', tested: [], described: 3 } };
	expect((await campaign({ seeds: 5, resultOf: () => ({ result: 'unknown', tested }) })).runs).toHaveLength(1);
});

test('a program that has never started gets no further run, but one that has does', async () => {
	const failed = { result: 'error', hasNotStarted: true } as const;
	expect((await campaign({ seeds: 5, resultOf: () => failed })).events).toEqual(['run 1']);
	expect((await campaign({ seeds: 5, resultOf: (seed) => (seed === 2 ? failed : undefined) })).runs).toHaveLength(5);
});
