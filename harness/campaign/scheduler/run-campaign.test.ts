import { expect, test } from 'vitest';
import {
	type CampaignSummary,
	campaignExitCode,
	defaultMix,
	defaultThresholds,
	type FaultPointFailure,
	type FaultPointReport,
	type FaultPointsMode,
	faultPointCoverageOf,
	type PlannedRun,
	type Shard,
	shortfallsOf,
} from '../../model/index.ts';
import { FaultPointSearch } from '../fault-points/fault-point-search.ts';
import { mergeRecords } from '../journal/merge.ts';
import { endedRun, header, plannedRun, recordOf } from '../testing/runs.ts';
import type { EarlierRuns } from './campaign-state.ts';
import { runCampaign } from './run-campaign.ts';

const options = { ...endedRun(1).options, nodeCount: 1 };
const batchCount = 6;

/** Batches 1 and 4 meet the same bug, in different phases. */
function reportOf({ batch }: PlannedRun): FaultPointReport {
	const { index } = batch!;
	const faultPoint = { phase: index === 1 ? 'serving' : 'recovery', call: 'rename', target: 'state' } as const;
	const fault = { node: 'n1', at: { ...faultPoint, occurrence: 1 }, effect: 'kill' } as const;
	const failure: FaultPointFailure = {
		options: { ...options, schedule: `batch ${index}` },
		fault,
		type: 'lost',
		others: [],
	};
	const isLast = index >= batchCount;
	const faultPoints = isLast
		? []
		: [{ ...faultPoint, stack: [`f${index}`], effects: ['kill' as const], tried: ['kill' as const] }];
	const failures = index === 1 || index === 4 ? [failure] : [];
	return {
		...batch!,
		options,
		project: null,
		isLast,
		faultPoints,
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
	readonly mode?: FaultPointsMode;
	readonly shard?: Shard;
	readonly earlier?: EarlierRuns;
}

async function campaign({ seeds, jobs = 1, budgetMs = null, mode = 'default', shard, earlier }: Setup) {
	const executed: string[] = [];
	const runs = Array.from({ length: seeds }, (_, i) => plannedRun(100 * (shard?.index ?? 1) + i));
	const faultPoints = [new FaultPointSearch({ options, project: null, kinds: ['kill'], mode }, shard ?? null)];
	const run = async (planned: PlannedRun) => {
		const { batch, options, mix } = planned;
		if (planned.repeats?.result !== 'valid')
			executed.push(batch === undefined ? (options.schedule === undefined ? 'run' : 'failure') : String(batch.index));
		// An early batch ends after later ones.
		for (let turn = 0; turn < (batch?.index === 1 ? 200 : 1); turn++) await Promise.resolve();
		if (batch !== undefined) return { ...endedRun(1), cpuMs: 20, faultPointReport: reportOf(planned) };
		const failure = options.schedule !== undefined && ({ result: 'invalid', directory: 'folder' } as const);
		return { ...endedRun(1), options, mix, cpuMs: 80, ...failure };
	};
	const limits = { budgetMs, bail: null, thresholds: defaultThresholds };
	const summary = await runCampaign([{ runtime: 'sim', plan: () => runs, faultPoints, jobs }], limits, {
		reporters: [],
		run,
		...(earlier && { earlier }),
	});
	return { summary, executed: executed.join(' '), coverage: faultPointCoverageOf(summary.faultPointReports ?? [])[0]! };
}

test.each([
	[
		'is replaced by the earliest fault point',
		true,
		['kept late', 'found late', 'withdrawn late', 'kept early', 'end early'],
	],
	['is the result if the budget ends that search', false, ['kept late', 'found late', 'kept late', 'end late']],
])('a failed trial is stored and announced at once, and %s', async (_, ends, expected) => {
	const events: string[] = [];
	const late = { ...options, schedule: 'late' };
	const early = { ...options, schedule: 'early' };
	const run = async (planned: PlannedRun) => {
		const { batch, options, mix, repeats } = planned;
		const failure = options.schedule && ({ result: 'invalid', directory: repeats ? 'folder' : null } as const);
		if (batch === undefined) return { ...endedRun(1), options, mix, ...failure };
		const report = reportOf({ ...planned, batch: { ...batch, index: 1 } });
		const failures = report.failures.map((one) => ({ ...one, options: early, traceHash: 'a' }));
		const suspect = batch.announced?.length === 0 && { suspect: { options: late, type: 'lost-write' } };
		const faultPointReport = { ...report, failures, isLast: true, ...suspect };
		return suspect || ends ? { ...endedRun(1), faultPointReport } : undefined;
	};
	const note = (what: string) => (one: PlannedRun) =>
		one.options.schedule && events.push(`${what} ${one.options.schedule}`);
	const faultPoints = [new FaultPointSearch({ options, project: null, kinds: ['kill'], mode: 'all' }, null)];
	const { runs } = await runCampaign(
		[{ runtime: 'sim', plan: () => [], faultPoints, jobs: 1 }],
		{ budgetMs: null, bail: null, thresholds: defaultThresholds },
		{
			run,
			keep: async (one) => void note('kept')(one),
			reporters: [{ onFound: note('found'), onWithdrawn: note('withdrawn'), onRunEnd: note('end') }],
		},
	);
	expect([events, runs.length]).toEqual([expected, 1]);
});

const failuresOf = ({ runs }: CampaignSummary) => runs.flatMap(({ options }) => options.schedule ?? []);

test('batches begin when the runs have paid for a recording, go on until none is left, and every seed still runs', async () => {
	const { executed, coverage } = await campaign({ seeds: 6 });
	expect(executed).toBe('run run run run 0 1 failure 2 3 4 5 run 6 run');
	expect(coverage).toMatchObject({ tried: 6, states: 1, isComplete: true });
	expect(coverage.failures).toMatchObject([{ others: ['kill at recovery rename state'] }]);
});

test.each([
	['an expensive program waits until its runs try nothing new', true, 12],
	['a cheap program does not wait', false, 4],
])('the recording of %s', async (_, isShortened, runsBefore) => {
	const jobs: PlannedRun[] = [];
	const runs = Array.from({ length: 30 }, (_, seed) => ({
		options: { ...options, seed: String(seed), nemeses: ['fault-point-kill'] },
		project: null,
		mix: defaultMix,
	}));
	const run = async (planned: PlannedRun) => {
		jobs.push(planned);
		if (planned.batch !== undefined) return { ...endedRun(1), faultPointReport: reportOf(planned) };
		const file = Math.min(Number(planned.options.seed), 9);
		const triedFaults = ['write', 'sync'].map((call) => `serving ${call} ${file}\nkill alone`);
		const tested = { faults: {}, nanos: 1, isVirtual: true, ...(isShortened && { isShortened }) };
		return { ...endedRun(1), options: planned.options, mix: planned.mix, cpuMs: 80, triedFaults, tested };
	};
	const faultPoints = [new FaultPointSearch({ options, project: null, kinds: ['kill'], mode: 'default' }, null)];
	await runCampaign(
		[{ runtime: 'sim', plan: () => runs, faultPoints, jobs: 1 }],
		{ budgetMs: null, bail: null, thresholds: defaultThresholds },
		{ run, reporters: [] },
	);
	const before = jobs.findIndex(({ batch }) => batch !== undefined);
	expect(before).toBeGreaterThanOrEqual(runsBefore);
	expect(before).toBeLessThan(runsBefore + 5);
});

test('a budget does not change the order', async () => {
	expect((await campaign({ seeds: 6, budgetMs: 3_600_000 })).executed).toBe((await campaign({ seeds: 6 })).executed);
});

test('a short campaign is incomplete, unless it must try all fault points', async () => {
	expect((await campaign({ seeds: 1 })).coverage).toMatchObject({ tried: 2, isComplete: false });
	expect((await campaign({ seeds: 1, mode: 'all' })).coverage).toMatchObject({ tried: 6, isComplete: true });
});

test('the reported failure does not depend on the order in which batches end, or on shards', async () => {
	expect(failuresOf((await campaign({ seeds: 6, jobs: 5 })).summary)).toEqual(['batch 1']);
	const shardOf = async (index: number) => {
		const shard = { index, of: 2 };
		const { runs, faultPointReports = [] } = (await campaign({ seeds: 3, shard })).summary;
		return recordOf(runs, { header: { ...header, shard }, faultPointReports });
	};
	const { summary } = mergeRecords([await shardOf(1), await shardOf(2)]);
	expect(failuresOf(summary)).toEqual(['batch 1']);
	expect(faultPointCoverageOf(summary.faultPointReports ?? [])).toMatchObject([{ tried: 6, isComplete: true }]);
});

test('a shard need not have all trials, but the merged campaign must', async () => {
	const shard = { index: 1, of: 2 };
	const { summary } = await campaign({ seeds: 1, shard, mode: 'all' });
	expect(campaignExitCode(summary)).toBe(1);
	const missing = expect.objectContaining({ message: expect.stringContaining('all trials') });
	expect(shortfallsOf(summary)).not.toContainEqual(missing);
	const record = recordOf(summary.runs, {
		header: { ...header, shard },
		faultPointReports: summary.faultPointReports!,
	});
	expect(shortfallsOf(mergeRecords([record]).summary)).toContainEqual(missing);
});

test('a resumed campaign repeats no batch, and records a failure that it had not yet recorded', async () => {
	const { faultPointReports = [] } = (await campaign({ seeds: 1 })).summary;
	const { executed } = await campaign({ seeds: 2, earlier: { runs: new Map(), faultPointReports, millis: 0 } });
	expect(executed).toBe('run run failure 2 3 4');
});

test('a trial without a verdict fails the campaign only if all fault points were required', async () => {
	const { summary } = await campaign({ seeds: 6 });
	const undecided = [{ reason: 'too few operations', replay: 'faultline run' }];
	const exitCodeOf = (mode: FaultPointsMode) =>
		campaignExitCode({
			...summary,
			runs: [endedRun(1)],
			faultPointReports: summary.faultPointReports!.map((report) => ({ ...report, mode, undecided })),
		});
	expect([exitCodeOf('default'), exitCodeOf('all')]).toEqual([0, 2]);
});
