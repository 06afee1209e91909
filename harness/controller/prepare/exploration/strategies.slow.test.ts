import { describe, expect, it } from 'vitest';
import { registry } from '../../../../registry.ts';
import { raft } from '../../../../systems/index.ts';
import { planTests } from '../../../campaign/plan/plan.ts';
import type { TestOptions } from '../../../model/index.ts';
import { createSimulation } from '../../../runtimes/index.ts';
import { runTest } from '../../run-test.ts';
import { versions } from '../../store/versions.ts';
import { strategies } from './strategies.ts';

const runtime = createSimulation({ keepTrace: false });
const environment = { registry, runtime, versions };

function plan(strategy: string, seeds: bigint, common = {}): TestOptions[] {
	const matrix = {
		systems: ['raft'],
		workloads: [null],
		nemeses: [null],
		strategy,
		mutants: [null],
		seeds: [{ first: 1n, last: seeds }],
		common: { timeMs: 6000, recoveryMs: 4000, ...common },
	};
	return [...planTests(matrix, registry, runtime)];
}

describe.each(strategies)('the strategy $name', ({ name, draw }) => {
	it('draws the same for the same seed', () => {
		for (const seed of ['1', '2', '3']) {
			expect(draw(raft, registry, runtime, seed)).toEqual(draw(raft, registry, runtime, seed));
		}
	});

	it('keeps the options of the caller', () => {
		const given = { nodeCount: 4, rate: 30, concurrency: 3, delays: { kind: 'drawn', meanMs: 2, untilMs: 1 } };
		for (const options of plan(name, 5n, given)) expect(options).toMatchObject(given);
	});

	it('accuses no correct system, because the network is good after healing', async () => {
		for (const options of plan(name, 4n)) {
			const { verdict } = await runTest(options, environment);
			const accusers = Object.entries(verdict.checkers).filter(([, { valid }]) => valid === false);
			expect(accusers).toEqual([]);
			expect(verdict.operations.ok).toBeGreaterThan(100);
		}
	});
});

describe('strategies', () => {
	it('differ: swarm injects different subsets with different loads, pct delays chains of messages', () => {
		const kinds = (strategy: string): Set<string> => new Set(plan(strategy, 20n).map(({ nemeses }) => nemeses.join()));
		expect(kinds('swarm').size).toBeGreaterThan(15);
		const delays = (strategy: string): Set<string | undefined> =>
			new Set(plan(strategy, 40n).map((options) => options.delays?.kind));
		expect(delays('swarm')).toEqual(new Set([undefined, 'drawn']));
		expect(delays('pct')).toEqual(new Set(['priorities']));
		const loads = (strategy: string): Set<string> =>
			new Set(plan(strategy, 40n).map(({ concurrency, rate }) => `${concurrency} clients, ${rate} a second`));
		const drawn = ['5 clients, 20 a second', '10 clients, 100 a second', '20 clients, 200 a second'];
		for (const strategy of ['swarm', 'pct']) expect(loads(strategy)).toEqual(new Set(drawn));
	});
});
