import { expect, test } from 'vitest';
import {
	type CampaignSummary,
	campaignExitCode,
	defaultThresholds,
	type PlaceFailure,
	type PlaceReport,
	type PlacesMode,
	type PlannedRun,
	placeCoverageOf,
	type Shard,
	shortfallsOf,
} from '../../model/index.ts';
import { mergeRecords } from '../journal/merge.ts';
import { PlaceSearch } from '../places/place-search.ts';
import { endedRun, header, plannedRun, recordOf } from '../testing/runs.ts';
import type { EarlierRuns } from './campaign-state.ts';
import { runCampaign } from './run-campaign.ts';

const options = { ...endedRun(1).options, nodeCount: 1 };
const sliceCount = 6;

/** Slices 1 and 4 meet the same bug, in different phases. */
function reportOf({ slice }: PlannedRun): PlaceReport {
	const { index } = slice!;
	const place = { phase: index === 1 ? 'serving' : 'recovery', call: 'rename', target: 'state' } as const;
	const fault = { node: 'n1', at: { ...place, occurrence: 1 }, effect: 'kill' } as const;
	const failure: PlaceFailure = {
		options: { ...options, schedule: `slice ${index}` },
		fault,
		type: 'lost',
		others: [],
	};
	const isLast = index >= sliceCount;
	const places = isLast
		? []
		: [{ ...place, stack: [`f${index}`], effects: ['kill' as const], tried: ['kill' as const] }];
	const failures = index === 1 || index === 4 ? [failure] : [];
	return {
		...slice!,
		options,
		project: null,
		isLast,
		places,
		states: isLast ? [] : ['a'],
		runs: 0,
		failures,
		undecided: [],
	};
}

interface Setup {
	readonly seeds: number;
	readonly jobs?: number;
	readonly budgetMs?: number | null;
	readonly mode?: PlacesMode;
	readonly shard?: Shard;
	readonly earlier?: EarlierRuns;
}

async function campaign({ seeds, jobs = 1, budgetMs = null, mode = 'default', shard, earlier }: Setup) {
	const executed: string[] = [];
	const runs = Array.from({ length: seeds }, (_, i) => plannedRun(100 * (shard?.index ?? 1) + i));
	const places = [new PlaceSearch({ options, project: null, kinds: ['kill'], mode }, shard ?? null)];
	const run = async (planned: PlannedRun) => {
		const { slice, options, mix } = planned;
		if (planned.repeats?.result !== 'valid')
			executed.push(slice === undefined ? (options.schedule === undefined ? 'run' : 'failure') : String(slice.index));
		// An early slice ends after later ones.
		for (let turn = 0; turn < (slice?.index === 1 ? 200 : 1); turn++) await Promise.resolve();
		if (slice !== undefined) return { ...endedRun(1), cpuMs: 20, placeReport: reportOf(planned) };
		const failure = options.schedule !== undefined && ({ result: 'invalid', directory: 'folder' } as const);
		return { ...endedRun(1), options, mix, cpuMs: 80, ...failure };
	};
	const limits = { budgetMs, bail: null, thresholds: defaultThresholds };
	const summary = await runCampaign([{ runtime: 'sim', plan: () => runs, places, jobs }], limits, {
		reporters: [],
		run,
		...(earlier && { earlier }),
	});
	return { summary, executed: executed.join(' '), coverage: placeCoverageOf(summary.placeReports ?? [])[0]! };
}

test.each([
	['is replaced by the earliest place', true, ['found late', 'withdrawn late', 'end early']],
	['is the result if the budget ends that search', false, ['found late', 'end late']],
])('a failed trial is announced at once, and %s', async (_, ends, expected) => {
	const events: string[] = [];
	const [late, early] = [
		{ ...options, schedule: 'late' },
		{ ...options, schedule: 'early' },
	];
	const run = async (planned: PlannedRun) => {
		const { slice, options, mix, repeats } = planned;
		const failure = options.schedule && ({ result: 'invalid', directory: repeats ? 'folder' : null } as const);
		if (slice === undefined) return { ...endedRun(1), options, mix, ...failure };
		const report = reportOf({ ...planned, slice: { ...slice, index: 1 } });
		const failures = report.failures.map((one) => ({ ...one, options: early, traceHash: 'a' }));
		const suspect = slice.announced?.length === 0 && { suspect: { options: late, type: 'lost-write' } };
		const placeReport = { ...report, failures, isLast: true, ...suspect };
		return suspect || ends ? { ...endedRun(1), placeReport } : undefined;
	};
	const note = (what: string) => (one: PlannedRun) =>
		one.options.schedule && events.push(`${what} ${one.options.schedule}`);
	const places = [new PlaceSearch({ options, project: null, kinds: ['kill'], mode: 'all' }, null)];
	const { runs } = await runCampaign(
		[{ runtime: 'sim', plan: () => [], places, jobs: 1 }],
		{ budgetMs: null, bail: null, thresholds: defaultThresholds },
		{ run, reporters: [{ onFound: note('found'), onWithdrawn: note('withdrawn'), onRunEnd: note('end') }] },
	);
	expect([events, runs.length]).toEqual([expected, 1]);
});

const failuresOf = ({ runs }: CampaignSummary) => runs.flatMap(({ options }) => options.schedule ?? []);

test('slices begin when the runs have paid for a recording, go on until none is left, and every seed still runs', async () => {
	const { executed, coverage } = await campaign({ seeds: 6 });
	expect(executed).toBe('run run run run 0 1 failure 2 3 4 5 run 6 run');
	expect(coverage).toMatchObject({ tried: 6, states: 1, isComplete: true });
	expect(coverage.failures).toMatchObject([{ others: ['kill at recovery rename state'] }]);
});

test('a budget does not change the order', async () => {
	expect((await campaign({ seeds: 6, budgetMs: 3_600_000 })).executed).toBe((await campaign({ seeds: 6 })).executed);
});

test('a short campaign is incomplete, unless it must try all places', async () => {
	expect((await campaign({ seeds: 1 })).coverage).toMatchObject({ tried: 2, isComplete: false });
	expect((await campaign({ seeds: 1, mode: 'all' })).coverage).toMatchObject({ tried: 6, isComplete: true });
});

test('the reported failure does not depend on the order in which slices end, or on shards', async () => {
	expect(failuresOf((await campaign({ seeds: 6, jobs: 5 })).summary)).toEqual(['slice 1']);
	const shardOf = async (index: number) => {
		const shard = { index, of: 2 };
		const { runs, placeReports = [] } = (await campaign({ seeds: 3, shard })).summary;
		return recordOf(runs, { header: { ...header, shard }, placeReports });
	};
	const { summary } = mergeRecords([await shardOf(1), await shardOf(2)]);
	expect(failuresOf(summary)).toEqual(['slice 1']);
	expect(placeCoverageOf(summary.placeReports ?? [])).toMatchObject([{ tried: 6, isComplete: true }]);
});

test('a shard need not have all trials, but the merged campaign must', async () => {
	const shard = { index: 1, of: 2 };
	const { summary } = await campaign({ seeds: 1, shard, mode: 'all' });
	expect(campaignExitCode(summary)).toBe(1);
	const missing = expect.objectContaining({ message: expect.stringContaining('all trials') });
	expect(shortfallsOf(summary)).not.toContainEqual(missing);
	const record = recordOf(summary.runs, { header: { ...header, shard }, placeReports: summary.placeReports! });
	expect(shortfallsOf(mergeRecords([record]).summary)).toContainEqual(missing);
});

test('a resumed campaign repeats no slice, and records a failure that it had not yet recorded', async () => {
	const { placeReports = [] } = (await campaign({ seeds: 1 })).summary;
	const { executed } = await campaign({ seeds: 2, earlier: { runs: new Map(), placeReports, millis: 0 } });
	expect(executed).toBe('run run failure 2 3 4');
});

test('a trial without a verdict fails the campaign only if all places were required', async () => {
	const { summary } = await campaign({ seeds: 6 });
	const undecided = [{ reason: 'too few operations', replay: 'faultline run' }];
	const exitCodeOf = (mode: PlacesMode) =>
		campaignExitCode({
			...summary,
			runs: [endedRun(1)],
			placeReports: summary.placeReports!.map((report) => ({ ...report, mode, undecided })),
		});
	expect([exitCodeOf('default'), exitCodeOf('all')]).toEqual([0, 2]);
});
