import { describe, expect, it } from 'vitest';
import { defineSystem, type System } from '../../../../index.ts';
import { registryWith } from '../../../../library/own-parts.ts';
import { repeat } from '../../../generator/index.ts';
import type { ProgramDefinition } from '../../../model/index.ts';
import { dockerRuntime, processRuntime, simulation } from '../../../runtimes/index.ts';
import { prepareTest } from '../prepare-test.ts';
import { resolveDrawn } from './resolve-drawn.ts';
import { strategies } from './strategies.ts';

const runtimes = { sim: simulation, process: processRuntime, docker: dockerRuntime };

function systemOf(name: string, program: ProgramDefinition): System {
	return defineSystem({
		name,
		program,
		operations: () => repeat({ f: 'ping', value: null }),
		check: [{ checker: 'statistics' }],
	});
}

const own = [
	systemOf('project', { services: { api: 8000, db: null } }),
	systemOf('service', { services: { api: 8000 } }),
	systemOf('server', { image: 'server:1', port: 80 }),
	systemOf('executable', { command: [process.execPath, 'node.mjs'] }),
];
const registry = registryWith({ systems: own, nemeses: [], checkers: [] });

function prepare(system: string, strategy: string | null, seed: string) {
	const environment = { registry, runtimeOf: (name: keyof typeof runtimes) => runtimes[name], strategy };
	const { options } = resolveDrawn({ system, seed }, { ...environment, drawSeed: () => seed });
	return prepareTest(options, registry, runtimes[options.runtime]);
}

describe('no default is refused', () => {
	it.each(registry.systems.map(({ name }) => name))('%s', (name) => {
		for (const seed of ['1', '2', '3', '4', '5']) expect(() => prepare(name, null, seed)).not.toThrow();
	});

	const forAll = strategies.filter(({ simulationOnly }) => !simulationOnly).map(({ name }) => name);
	it.each(forAll)('with the strategy %s, the nodes of a Compose project are its services', (strategy) => {
		for (const seed of ['1', '2', '3', '4', '5'])
			expect(prepare('project', strategy, seed).nodes).toEqual(['api', 'db']);
	});
});

it.each([
	[undefined, true],
	[['swarm'], true],
	[['crash'], false],
])('`--upgrade` with the nemeses %j adds an upgrade: %s', (nemeses, isAdded) => {
	const given = { system: 'server', runtime: 'sim', upgrade: process.execPath, nemeses } as const;
	const { options } = resolveDrawn(given, { registry, runtimeOf: () => simulation, drawSeed: () => '1' });
	expect(options.nemeses.includes('upgrade')).toBe(isAdded);
});
