import { expect, test } from 'vitest';
import type { CampaignPlan, CampaignRun, PlannedRun } from '../../model/index.ts';
import { CampaignView } from './campaign-progress.ts';

const planned = (seed: string, mix: string): PlannedRun =>
	({ options: { system: 'raft', workload: 'kv', mutant: null, seed }, project: null, mix }) as PlannedRun;
const ended = (run: PlannedRun, result: CampaignRun['result']): CampaignRun =>
	({ ...run.options, ...run, result }) as never;

/** A view after `seconds`, with one finished and one current run. */
function after(seconds: number, runs = 800): CampaignView {
	let now = 0;
	const view = new CampaignView(0, () => now);
	const first = planned('1', 'swarm');
	const second = planned('1', 'none');
	view.reporter.onBegin?.({ runs, budgetMs: null } as CampaignPlan);
	now = (seconds - 2) * 1_000;
	view.reporter.onRunEnd?.(ended(first, 'invalid'));
	view.reporter.onJobBegin?.({ phase: 'running', planned: second });
	now = seconds * 1_000;
	return view;
}

test('the window shows progress, pace, current runs and the last failure', () => {
	expect(after(4, 5).window(100).split('\n')).toEqual([
		'████░░░░░░░░░░░░░░░░░░░░  1 of 5 runs  0.3 runs/s, 4 s, about 16 s left',
		'0 valid, 1 invalid, 0 unknown',
		'  running: raft/kv, none, seed 1  2.0 s',
		'last failure: raft/kv, swarm, seed 1, invalid; Ctrl-C shows the findings so far',
	]);
});

test('slow rates and long times are in minutes and hours', () => {
	expect(after(38).window(100)).toContain('1.6 runs/min, 38 s, about 8 h 26 min left');
	expect(after(130, 2).window(100)).toContain('0.5 runs/min, 2 min 10 s, about 2 min 10 s left');
});

test('no line is longer than the width of the terminal', () => {
	for (const line of after(4).window(30).split('\n')) expect(line.length).toBeLessThan(30);
});

test('one run is in the singular', () => {
	let now = 0;
	const view = new CampaignView(0, () => now);
	view.reporter.onRunEnd?.(ended(planned('1', 'swarm'), 'valid'));
	now = 10_000;
	expect(view.line()).toBe('1 run: 1 valid, 0 invalid, 0 unknown; 10 s');
});

test('the line counts a failure once, from its verdict on, and names the coverage and the phase', () => {
	const view = new CampaignView(0, () => 0);
	const tested = { faults: { crash: 3, pause: 1 }, nanos: 1, isVirtual: true };
	const run = { ...ended(planned('1', 'default'), 'invalid'), tested };
	const job = { phase: 'recording', planned: run } as const;
	const results = '1 run: 0 valid, 1 invalid, 0 unknown; covered 2 kinds of faults';
	view.reporter.onFound?.(run);
	view.reporter.onJobBegin?.(job);
	expect(view.results()).toBe(`${results}; now recording`);
	view.reporter.onJobEnd?.(job);
	view.reporter.onRunEnd?.(run);
	expect(view.results()).toBe(results);
});
