import { expect, it } from 'vitest';
import { registryWith } from '../../../../library/own-parts.ts';
import { defineStore } from '../../../../systems/index.ts';
import { repeat } from '../../../generator/index.ts';
import { defineSystem, promiseOf, type System } from '../../../model/index.ts';
import { processRuntime, simulation } from '../../../runtimes/index.ts';
import { prepareTest } from '../prepare-test.ts';
import { type PartialTestOptions, resolveOptions } from '../resolve-options.ts';
import { effectKindsOf } from './effect-kinds.ts';
import { resolveDrawn } from './resolve-drawn.ts';

const runtime = { ...simulation, runs: () => ({ supported: true }) as const };
const seeds = Array.from({ length: 150 }, (_, index) => String(index + 1));

function testsOf(
	fields: Partial<Pick<System, 'includeFaults' | 'excludeFaults' | 'nemeses'>>,
	given: Partial<PartialTestOptions> = {},
) {
	const system = defineSystem({
		name: 'server',
		program: { command: () => ['server'], port: 80, dataFolder: '/data' },
		operations: () => repeat({ f: 'ping', value: null }),
		check: [{ checker: 'statistics' }],
		...fields,
	});
	const registry = registryWith({ systems: [system], nemeses: [], checkers: [] });
	const tests = seeds.map((seed) => {
		const environment = { registry, runtimeOf: () => runtime, drawSeed: () => seed };
		return prepareTest(
			resolveDrawn({ system: 'server', runtime: 'sim', ...given }, environment).options,
			registry,
			runtime,
		);
	});
	const nemeses = tests.flatMap((test) => test.nemeses);
	return {
		kinds: new Set(nemeses.flatMap(({ kinds }) => kinds)),
		cutsPower: nemeses.some(({ cutsPower, withoutPowerFailures }) => cutsPower ?? withoutPowerFailures),
		atFaultPoints: effectKindsOf(tests[0]!.options, null, registry),
	};
}

const usual = testsOf({});

it('by default, a swarm draws power failures but no damage', () => {
	expect([usual.cutsPower, usual.kinds.has('disk-truncate')]).toEqual([true, false]);
	expect(usual.atFaultPoints).toContain('power-failure');
});

it.each([
	['a definition', { excludeFaults: ['power-failure'] }, {}],
	['an option', {}, { excludeFaults: ['power-failure'] }],
] as const)('%s removes power failures, and keeps all other faults', (_, fields, given) => {
	expect(testsOf(fields, given)).toEqual({
		kinds: usual.kinds,
		cutsPower: false,
		atFaultPoints: usual.atFaultPoints.filter((kind) => kind !== 'power-failure'),
	});
	expect([...usual.kinds]).toEqual(expect.arrayContaining(['crash', 'stop', 'clock-step', 'connection-reset']));
});

it('one fault can be added, and an option overrides the definition', () => {
	expect(testsOf({ includeFaults: ['disk-truncate'] }).kinds).toEqual(new Set([...usual.kinds, 'disk-truncate']));
	expect(testsOf({ excludeFaults: ['pause'] }, { includeFaults: ['pause'] }).kinds).toEqual(usual.kinds);
});

it('an excluded fault takes those that consist of it along, and leaves a fixed mix', () => {
	const { kinds } = testsOf({ excludeFaults: ['crash'] });
	expect([kinds.has('crash'), kinds.has('crash-loop'), kinds.has('pause')]).toEqual([false, false, true]);
	expect(testsOf({ nemeses: ['crash', 'pause'] }, { excludeFaults: ['pause'] }).kinds).toEqual(new Set(['crash']));
});

it.each([
	[{ excludeFaults: ['power-failures'] }, 'Did you mean `power-failure`?'],
	[{ includeFaults: ['crash-lost'] }, 'belong in `--nemesis`'],
	[{ includeFaults: ['pause'], excludeFaults: ['pause'] }, 'got it in both'],
	[{ system: 'raft', excludeFaults: ['power-failure'] }, 'Exclude `crash` instead'],
])('%j is refused', (given, message) => {
	expect(() => testsOf({}, given)).toThrow(message);
});

it('a store can exclude a fault, and a field that does not exist is refused', () => {
	const store = { name: 'store', command: ['store'] } as const;
	expect(promiseOf(defineStore({ ...store, excludeFaults: ['power-failure'] })).has('power-failure')).toBe(false);
	const misspelled = { ...store, excludeFault: [] };
	expect(() => defineStore(misspelled)).toThrow('Did you mean `excludeFaults`?');
});

it('a power failure is refused where it would only be a kill', () => {
	const registry = registryWith({ systems: [], nemeses: [], checkers: [] });
	const given = { system: process.execPath, workload: 'store', runtime: 'process', nemeses: ['crash-lost'] } as const;
	const options = resolveOptions(given, registry, () => '1');
	expect(() => prepareTest(options, registry, processRuntime)).toThrow('needs a power failure');
});
