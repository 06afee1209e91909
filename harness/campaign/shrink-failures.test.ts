import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { run } from '../../index.ts';
import { registry } from '../../registry.ts';
import { behaviorsToReview, findingsOf, lateItem } from '../model/index.ts';
import { firstOfEachKind, Shrinker, shrinkOne } from './shrink-failures.ts';
import { endedRun } from './testing/runs.ts';

it('reports an error of shrinking, also after its limit', async () => {
	const errors: string[] = [];
	const shrinker = new Shrinker({ budgetMs: 1000, onError: (_, { message }) => errors.push(message) });
	await shrinker.shrink({ run: endedRun(1) }, 0, () => Promise.reject(new Error('no space')), 0);
	expect(errors).toEqual(['no space']);
});

it('pauses at its limit without an error', async () => {
	const out = mkdtempSync(join(tmpdir(), 'faultline-paused-'));
	onTestFinished(() => rmSync(out, { recursive: true }));
	await run({ system: 'raft', mutant: 'stale-reads', seed: 1, out });
	const directory = join(out, 'latest');
	const task = { run: { ...endedRun(1), directory }, directory, budgetMs: 1000, limitMs: 0 };
	expect(await shrinkOne(task, { registry })).toMatchObject({ isPaused: true });
});

it('charges the campaign for the time that a confirmation waits', async () => {
	const now = vi.spyOn(performance, 'now').mockReturnValue(0);
	onTestFinished(() => now.mockRestore());
	const tookMs = await new Shrinker({ budgetMs: 1000 }).shrink({ run: endedRun(1) }, 0, async () => {
		now.mockReturnValue(60_000);
		return { isPaused: false, usedMs: 5 };
	});
	expect(tookMs).toBe(60_000);
});

it('leaves out a known bug, but not another failure with the same anomaly', () => {
	const anomalies = [{ checker: 'store', type: 'lost-write', message: '' }];
	const other = { ...endedRun(1), result: 'invalid', anomalies, directory: tmpdir() } as const;
	const known = { ...other, seed: '0', knownBug: { title: 'it loses a write', link: 'https://example.com/1' } };
	const shrinker = new Shrinker({ budgetMs: 1000 });
	expect([known, other].map((one) => shrinker.wants({ run: one }))).toEqual([false, true]);
	expect(firstOfEachKind([known, other])).toEqual([other]);
	expect(findingsOf({ runs: [known, other] }).map(({ runs }) => runs)).toEqual([[known], [other]]);
});

it('gets only the longest of several delays of one kind', () => {
	const anomaly = { type: 'no-progress', message: '', operations: [] };
	const late = (seed: number, subject: string, ms: number) => ({
		...endedRun(seed),
		toReview: [lateItem(subject, ms, anomaly)],
	});
	const runs = [
		late(1, 'recovery', 20_000),
		late(2, 'recovery', 40_000),
		late(3, 'jobs', 20_000),
		late(4, 'recovery', 30_000),
	];
	expect(behaviorsToReview(runs).map((one) => [one.item.behavior, one.run.seed, one.runs.length])).toEqual([
		['recovery within 60s', '2', 3],
		['jobs within 30s', '3', 1],
	]);
});
