import { describe, expect, it } from 'vitest';
import { registry } from '../../../registry.ts';
import { deposedLeader } from '../../../systems/reference/raft/testing/schedules.ts';
import { type PartialTestOptions, resolveOptions } from '../../controller/prepare/resolve-options.ts';
import { type RunEnvironment, runTest } from '../../controller/run-test.ts';
import { versions } from '../../controller/store/versions.ts';
import type { Checker, RunRecord } from '../../model/index.ts';
import { createSimulation } from '../../runtimes/index.ts';
import { formatRepro } from './repro/repro.ts';
import { type ShrinkProgress, shrink } from './shrink.ts';

const environment: RunEnvironment = { registry, runtime: createSimulation({ keepTrace: false }), versions };
const budgetMs = 300_000;

function runOf(given: PartialTestOptions): Promise<RunRecord> {
	return runTest(
		resolveOptions(given, registry, () => '1'),
		environment,
	);
}

function failingRun(mutant: string, schedule: string): Promise<RunRecord> {
	return runOf({ system: 'raft', mutant, schedule, timeMs: 4000, recoveryMs: 1000, seed: '2' });
}

describe('shrink', () => {
	it('always finds the same few events, byte by byte', { timeout: 300_000 }, async () => {
		const run = await failingRun('stale-reads', deposedLeader);
		const first = await shrink(run, environment, { budgetMs });
		const second = await shrink(run, environment, { budgetMs });
		expect(formatRepro(second.repro)).toBe(formatRepro(first.repro));
		expect(first).toMatchObject({ ended: 'smallest', needsAllFaults: true });
		expect(first.after.faults).toBeLessThanOrEqual(3);
		expect(first.after.operations).toBeLessThanOrEqual(6);
		expect(first.after.nodes).toBeLessThanOrEqual(3);
		expect(first.before.operations).toBeGreaterThan(300);
		expect(first.repro.found).toEqual({ checker: 'linearizability', type: 'nonlinearizable', f: 'read' });
		expect(first.repro.story.at(-1)).toMatch(/client \d+ reads k\d+ = .* from n\d .*although .* was written before/);
	});

	it('keeps the failure of an invariant', { timeout: 300_000 }, async () => {
		const run = await failingRun('quorum-too-small', 'at 0s cut n1,n2 from n3,n4,n5');
		const { repro, after } = await shrink(run, environment, { budgetMs, anomaly: 'election-safety' });
		expect(repro.found).toEqual({ checker: 'invariants', type: 'election-safety', f: null });
		expect(after.operations).toBeLessThanOrEqual(1);
		expect(repro.story.at(-1)).toMatch(/both lead term \d+$/);
	});

	it('returns the best result so far after the time limit or an interruption', async () => {
		const run = await failingRun('stale-reads', deposedLeader);
		const hurried = await shrink(run, environment, { budgetMs: 0 });
		expect(hurried).toMatchObject({ ended: 'budget', candidates: 0, needsAllFaults: false });
		expect(hurried.after).toEqual(hurried.before);
		const controller = new AbortController();
		const onProgress = ({ size }: ShrinkProgress): void => {
			if (size.operations < hurried.before.operations) controller.abort();
		};
		const { signal } = controller;
		const interrupted = await shrink(run, { ...environment, signal }, { budgetMs, onProgress });
		expect(interrupted.ended).toBe('interrupted');
		expect(interrupted.after.operations).toBeLessThan(interrupted.before.operations);
		await expect(shrink(run, { ...environment, signal }, { budgetMs })).rejects.toThrow(/nterrupted|aborted/);
	});

	it('begins no control run after the time limit', async () => {
		const run = await failingRun('stale-reads', deposedLeader);
		let runs = 0;
		const original = registry.checkers.find(({ name }) => name === 'linearizability')!;
		const counting: Checker = {
			...original,
			prepare(options) {
				runs++;
				return (input, timeoutMs) => original.check(input, { timeoutMs, ...options });
			},
		};
		const checkers = [counting, ...registry.checkers];
		const { ended } = await shrink(run, { ...environment, registry: { ...registry, checkers } }, { budgetMs: 1 });
		expect([ended, runs]).toEqual(['budget', 1]);
	});

	it('reports why it cannot shrink a run', async () => {
		const valid = await runOf({ system: 'raft', nemeses: [], timeMs: 1000, recoveryMs: 0, seed: '1' });
		await expect(shrink(valid, environment, { budgetMs })).rejects.toThrow(/Expected a run that failed/);
		const run = await failingRun('stale-reads', deposedLeader);
		await expect(shrink(run, environment, { budgetMs, anomaly: 'G0' })).rejects.toThrow(/Choices: nonlinearizable/);
		const repaired = { ...run, options: { ...run.options, mutant: null } };
		await expect(shrink(repaired, environment, { budgetMs })).rejects.toThrow(
			/does not reproduce `nonlinearizable` when/,
		);
		const elsewhere = { ...environment, registry: { ...registry, systems: [] } };
		await expect(shrink(run, elsewhere, { budgetMs })).rejects.toThrow(/Expected a system, got `raft`/);
	});
});
