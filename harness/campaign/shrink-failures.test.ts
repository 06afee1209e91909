import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { run } from '../../index.ts';
import { registry } from '../../registry.ts';
import { Shrinker, shrinkOne } from './shrink-failures.ts';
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
