import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { PrimaryNode, primary, registry } from '../../controller/execute/fixtures/primary-system.ts';
import { resolveOptions } from '../../controller/prepare/resolve-options.ts';
import type { Checker, NodeContext, PlannedRun, Registry, System, Validity } from '../../model/index.ts';
import { simulation } from '../../runtimes/index.ts';
import { awaitsRecording, repetitionOf, runPlanned } from './run-planned.ts';

const out = mkdtempSync(join(tmpdir(), 'faultline-run-planned-'));
afterAll(() => rmSync(out, { recursive: true }));

/** A checker that returns the given results, one for each run. */
function checkerThatSays(...answers: readonly Validity[]): Checker {
	let checks = 0;
	return {
		name: 'counts',
		description: 'Returns the given results.',
		check: async () => {
			const valid = answers[Math.min(checks++, answers.length - 1)]!;
			const anomalies = valid === false ? [{ type: 'bad', message: 'As configured', operations: [0] }] : [];
			return { valid, anomalies, millis: 0 };
		},
	};
}

/** A system that keeps a counter outside its nodes, so state leaks from one run to the next. */
function forgetfulOfRuns(): System {
	let incarnations = 0;
	return {
		...primary,
		createNode(context: NodeContext) {
			context.setTimer('tick', ++incarnations, () => {});
			return new PrimaryNode(context);
		},
	};
}

/** Executes a run, and then its repetition if it has failed, or if `repeat` is set. */
async function runOf(change: Partial<Registry>, repeat: boolean) {
	const changed = { ...registry, ...change };
	const options = resolveOptions(
		{ system: 'primary', nemeses: [], timeMs: 500, recoveryMs: 0, seed: '1' },
		changed,
		() => '1',
	);
	const planned: PlannedRun = { options, project: 'p', mix: 'none' };
	const versions = { faultline: '0.1.0', node: 'v20' };
	const environment = { registry: changed, runtime: simulation, versions, out };
	const run = await runPlanned(planned, environment);
	return repeat || awaitsRecording(run) ? runPlanned(repetitionOf(run), environment) : run;
}

describe('runPlanned', () => {
	it('keeps the history and the logs of a run that the budget has stopped', async () => {
		const own = mkdtempSync(join(tmpdir(), 'faultline-unfinished-'));
		onTestFinished(() => rmSync(own, { recursive: true }));
		const stop = new AbortController();
		const createNode = (context: NodeContext) => {
			context.setTimer('stop', 300, () => stop.abort());
			return new PrimaryNode(context);
		};
		const stopping = { ...registry, systems: [{ ...primary, createNode }] };
		const options = resolveOptions({ system: 'primary', nemeses: [], timeMs: 3_600_000 }, stopping, () => '1');
		const versions = { faultline: '0.1.0', node: 'v20' };
		const environment = { registry: stopping, runtime: simulation, versions, out: own, signal: stop.signal };
		await expect(runPlanned({ options, project: 'p', mix: 'none' }, environment, true)).rejects.toThrow('Interrupted');
		expect(readFileSync(join(own, 'unfinished/latest/history.jsonl'), 'utf8')).toContain('"invoke"');
		expect(readdirSync(join(own, 'unfinished/latest/nodes'))).toContain('n1.log');
	});

	it('stores nothing for a valid run', async () => {
		const run = await runOf({}, true);
		expect(run).toMatchObject({ result: 'valid', project: 'p', mix: 'none', seed: '1', directory: null, text: null });
		expect(run.traceHash).toMatch(/^[0-9a-f]{16}$/);
		expect(readdirSync(out)).toEqual([]);
	});

	it('stores the folder of a run that is not valid', async () => {
		const run = await runOf({ checkers: [checkerThatSays(false)] }, false);
		expect(run).toMatchObject({ result: 'invalid', anomalies: [{ checker: 'counts', type: 'bad' }], text: 'seed 1' });
		expect(readdirSync(run.directory!)).toContain('verdict.json');
	});

	it('reports a failure that does not repeat as an error of determinism', async () => {
		const run = await runOf({ systems: [forgetfulOfRuns()], checkers: [checkerThatSays(false)] }, false);
		expect(run).toMatchObject({ result: 'error', nondeterministic: true, anomalies: [] });
		expect(run.reason).toMatch(/^The run is not deterministic.* The program of n\d differed first/);
	});

	it('also compares a valid run with its repetition', async () => {
		expect(await runOf({ systems: [forgetfulOfRuns()] }, true)).toMatchObject({ nondeterministic: true });
		expect(await runOf({ systems: [forgetfulOfRuns()] }, false)).toMatchObject({ result: 'valid' });
	});

	it('reports different verdicts for the same history as an error too', async () => {
		const run = await runOf({ checkers: [checkerThatSays(false, true)] }, false);
		expect(run).toMatchObject({ result: 'error', nondeterministic: true });
		expect(run.reason).toMatch(/The same history \(trace hash [0-9a-f]{16}\) got the verdict invalid, then valid/);
	});

	it('ignores a checker that timed out in one of the two runs', async () => {
		expect(await runOf({ checkers: [checkerThatSays('unknown', true)] }, false)).toMatchObject({ result: 'valid' });
		expect(await runOf({ checkers: [checkerThatSays(false, 'unknown')] }, false)).toMatchObject({ result: 'unknown' });
	});

	it('reports why a test could not run', async () => {
		const broken: System = {
			...primary,
			createNode: () => {
				throw new Error('no luck');
			},
		};
		const run = await runOf({ systems: [broken] }, false);
		expect(run).toMatchObject({ result: 'error', traceHash: null, hasNotStarted: true });
		expect(run.nondeterministic).toBeUndefined();
		expect(run.reason).toContain('no luck');
	});
});
