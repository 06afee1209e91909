import { expect, it } from 'vitest';
import { registry } from '../../../../registry.ts';
import { etcd } from '../../../../systems/servers/etcd/index.ts';
import { redis } from '../../../../systems/servers/redis/index.ts';
import { set } from '../../../../systems/servers/shared/workloads.ts';
import { repeat } from '../../../generator/index.ts';
import {
	actionOf,
	defineSystem,
	nodesOfAction,
	type ProgramDefinition,
	type SystemDefinition,
} from '../../../model/index.ts';
import { dockerRuntime, processRuntime, simulation } from '../../../runtimes/index.ts';
import type { Runtime } from '../../../runtimes/runtime.ts';
import { possibleActions } from './promised-nemeses.ts';
import { drawSwarm } from './swarm.ts';

const api = { command: ['api'], upgrade: { command: ['api2'] }, port: 80, dependsOn: ['store'] };
const store = { command: ['store'], port: 81 };

function mixesOf(more: Partial<SystemDefinition> = {}): readonly (readonly string[])[] {
	const system = defineSystem(Object.assign({ name: 'shop', nodes: { api, store }, workloads: [set] }, more));
	return Array.from({ length: 40 }, (_, seed) => drawSwarm(system, registry, simulation, String(seed), 2).nemeses);
}

function isOfDeployment(drawn: string): boolean {
	return registry.nemeses.some(({ name, deployment }) => deployment !== undefined && name === drawn.split(':')[0]);
}

it('draws each fault that a correct deployment must survive, and no other', () => {
	expect(new Set(mixesOf().flat().filter(isOfDeployment))).toEqual(
		new Set([
			'stop',
			'upgrade',
			'crash-same-pids',
			'freeze',
			'clock-rewind',
			'clock-setback',
			'new-address:store',
			'partition-reject',
		]),
	);
});

it('stops no node of a system that need not survive a crash, unless it includes that', () => {
	expect(mixesOf({ excludeFaults: ['crash'] }).flat()).not.toContain('stop');
	expect(mixesOf({ excludeFaults: ['crash'], includeFaults: ['stop'] }).flat()).toContain('stop');
});

it('draws a leap of the clock only for a system that promises to survive clock steps', () => {
	expect(mixesOf({ tolerates: ['crash', 'clock-step'] }).flat()).toContain('clock-leap');
	expect(mixesOf({ tolerates: ['crash'] }).flat()).not.toContain('clock-leap');
});

it('leaves no clock set back if that would postpone work that the test waits for', () => {
	const check = async () => [];
	expect(mixesOf({ finalChecks: { done: { eventually: check } } }).flat()).not.toContain('clock-setback');
	expect(mixesOf({ finalChecks: { once: { always: check } } }).flat()).toContain('clock-setback');
});

it('restarts no other node in a run with a new address', () => {
	const moving = mixesOf().filter((mix) => mix.includes('new-address:store'));
	expect(moving.flat()).toContain('clock-rewind');
	expect(moving.flat().filter((name) => /^(crash|stop|upgrade|disk-(?!slow))/.test(name))).toEqual([]);
});

it.each<[string, Partial<SystemDefinition>]>([
	['a bootstrap', { bootstrap: async () => {} }],
	[
		'an address in a command',
		{ nodes: { api: { ...api, command: ({ address }) => ['api', address('store').host] }, store } },
	],
])('draws no new address for a system with %s', (_, more) => {
	expect(mixesOf(more).flat()).not.toContain('new-address:store');
});

it('draws each possible action for some seeds, and none for others', () => {
	const draws = Array.from({ length: 40 }, (_, seed) =>
		drawSwarm(etcd, registry, simulation, String(seed), 1).nemeses.filter((name) => name in etcd.actions!),
	);
	expect(new Set(draws.flat())).toEqual(
		new Set(['compact', 'defragment', 'change-members', 'change-users', 'hash', 'backup']),
	);
	expect(draws).toContainEqual([]);
	expect(possibleActions(etcd, 3)).toContain('move-leader');
	expect(possibleActions(redis, 3)).not.toContain('backup');
});

it('gives a deployment the actions of its servers except backups, for the nodes of their roles', () => {
	const system = defineSystem({ name: 'shop', nodes: { config: etcd, jobs: redis }, workloads: redis.workloads });
	expect(possibleActions(system, 2)).toEqual([
		'config-compact',
		'config-defragment',
		'config-change-members',
		'config-change-users',
		'config-hash',
		'jobs-rewrite-log',
		'jobs-snapshot',
		'jobs-rewrite-config',
	]);
	expect(nodesOfAction(actionOf(system, 'jobs-snapshot'), ['config', 'jobs'])).toEqual(['jobs']);
});

const kills = new Set(registry.nemeses.filter(({ kinds }) => kinds.includes('crash')).map(({ name }) => name));
const seeds = Array.from({ length: 200 }, (_, index) => `${index + 1}`);

/** For each seed, whether its swarm kills nodes. */
function killsOf(program: ProgramDefinition, runtime: Runtime, nodeCount: number): boolean[] {
	const system = defineSystem({
		name: 'server',
		nodeCount,
		program,
		operations: () => repeat({ f: 'ping', value: null }),
		check: [{ checker: 'statistics' }],
		hasLeader: false,
	});
	return seeds.map((seed) => drawSwarm(system, registry, runtime, seed).nemeses.some((name) => kills.has(name)));
}

const share = (drawn: readonly boolean[]): number => drawn.filter(Boolean).length / drawn.length;

it.each([
	['docker', { image: 'server:1', port: 80, dataFolder: '/data' }, dockerRuntime],
	['process', { command: ['server'] }, processRuntime],
] as const)('a swarm always kills a server without peers: %s', (_, program, runtime) => {
	expect(share(killsOf(program, runtime, 1))).toBe(1);
	expect(share(killsOf(program, runtime, 3))).toBeLessThan(0.8);
});
