import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { Bug } from '../program.ts';
import { raft } from '../programs/raft/index.ts';
import { bugsShownBy } from './journal.ts';

it('a symptom that excludes a fault matches only if the faults of the run are known', () => {
	const directory = mkdtempSync(join(tmpdir(), 'faultline-symptoms-'));
	onTestFinished(() => rmSync(directory, { recursive: true }));
	const bugs = raft.rows as readonly Bug[];
	const run = { replay: '', anomalies: [{ checker: 'replicas', type: 'diverged-replicas', message: '' }], directory };
	expect(bugsShownBy({ ...run, directory: null }, bugs)).toEqual([]);
	writeFileSync(join(directory, 'faults.jsonl'), '{"kind":"disk-full"}');
	expect(bugsShownBy(run, bugs)).toEqual([]);
	writeFileSync(join(directory, 'faults.jsonl'), '{"kind":"pause"}');
	expect(bugsShownBy(run, bugs)).toEqual(bugs);
});
