import { describe, expect, it } from 'vitest';
import { registry } from '../../../../registry.ts';
import { allIsRead, lossyGossip } from '../../../campaign/shrink/fixtures/gossip.ts';
import type { RunRecord } from '../../../model/index.ts';
import { createSimulation } from '../../../runtimes/index.ts';
import type { PartialTestOptions } from '../../prepare/resolve-options.ts';
import { resolveOptions } from '../../prepare/resolve-options.ts';
import { runTest } from '../../run-test.ts';
import { versions } from '../../store/versions.ts';
import { recordScenario } from './record-scenario.ts';

function runOf(given: PartialTestOptions): Promise<RunRecord> {
	const options = resolveOptions({ timeMs: 5000, recoveryMs: 2000, ...given }, registry, () => '1');
	return runTest(options, { registry, runtime: createSimulation({ keepTrace: false }), versions });
}

describe('a recorded scenario', () => {
	it.each([
		{ system: 'raft', nemeses: ['partition', 'crash', 'pause', 'network'] },
		{ system: 'raft', nemeses: ['coup-crash', 'clock'], nodeCount: 3 },
		{ system: 'raft', nemeses: [] },
	] satisfies PartialTestOptions[])('gives exactly the same run: $system $nemeses', async (given) => {
		const run = await runOf({ ...given, seed: '5' });
		const again = await runOf({ ...run.options, nemeses: [], scenario: recordScenario(run) });
		expect(run.history.length).toBeGreaterThan(100);
		expect(again.verdict.traceHash).toBe(run.verdict.traceHash);
		expect([...again.history.events()]).toEqual([...run.history.events()]);
		expect(again.verdict.valid).toBe(run.verdict.valid);
	});

	it('orders changes of the membership when they began, also those that the system refused', async () => {
		const run = await runOf({
			system: 'raft',
			nemeses: ['member-remove', 'crash-majority'],
			timeMs: 15_000,
			seed: '1',
		});
		const again = await runOf({ ...run.options, nemeses: [], scenario: recordScenario(run) });
		expect(run.faults.some(({ orderedAt }) => orderedAt !== undefined)).toBe(true);
		expect(run.refusedFaults).toBeDefined();
		// A refusal can delay the last healing. The scenario then recovers for longer.
		const duringFaults = ({ history }: RunRecord) => [...history.events()].filter(({ time }) => time < 15e9);
		expect(duringFaults(again)).toEqual(duringFaults(run));
	});

	it.each(['two-phase-commit', 'message-transactions'])(
		'starts final operations one after the other, if they wait for each other: %s',
		async (system) => {
			const run = await runOf({ system, seed: '5' });
			const again = await runOf({ ...run.options, nemeses: [], scenario: recordScenario(run) });
			const order = ({ history }: RunRecord): string[] =>
				[...history.events()].flatMap(({ index, process, type, f }) =>
					type === 'invoke' ? [`event ${index}: client ${process} ${f}`] : [],
				);
			expect(order(again)).toEqual(order(run));
			expect(again.verdict.valid).toBe(run.verdict.valid);
		},
	);

	it('keeps the wait of the workload before its final operations', async () => {
		const options = { system: lossyGossip.name, timeMs: 2000, recoveryMs: 1000, seed: '1' };
		const own = { ...registry, systems: [lossyGossip], checkers: [allIsRead, ...registry.checkers] };
		const environment = { registry: own, runtime: createSimulation({ keepTrace: false }), versions };
		const run = await runTest(
			resolveOptions(options, own, () => '1'),
			environment,
		);
		const scenario = recordScenario(run);
		expect(scenario.finalOperations.map(({ atMs }) => atMs)).toEqual(scenario.finalOperations.map(() => 1000));
		const again = await runTest({ ...run.options, nemeses: [], scenario }, environment);
		expect(again.verdict.traceHash).toBe(run.verdict.traceHash);
	});
});
