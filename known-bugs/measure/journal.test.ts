import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { Bug } from '../program.ts';
import { raft } from '../programs/raft/index.ts';
import { bugsShownBy, mayShowAny } from './journal.ts';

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

it('a behavior to review can have a symptom, and only then are the logs of its run needed', () => {
	const bug: Bug = { id: 'bug', kind: 'blind', version: '1', symptoms: [/^node-crashed: /m] };
	const logged: Bug = { ...bug, symptoms: [...bug.symptoms, /^log: panic/m] };
	const runWith = (type: string) => {
		const item = { behavior: type, reason: '', count: 1, anomaly: { type, message: '', operations: [] } };
		return { replay: '', anomalies: [], toReview: [item], directory: null };
	};
	expect(bugsShownBy(runWith('node-crashed'), [bug, logged])).toEqual([bug]);
	expect(['node-crashed', 'late-work'].map((type) => mayShowAny(runWith(type), [logged]))).toEqual([true, false]);
});
