import { expect, test } from 'vitest';
import { registry as builtIn } from '../../../registry.ts';
import { defineStore, describedService } from '../../../systems/index.ts';
import { resolveDrawn } from '../../controller/prepare/exploration/resolve-drawn.ts';
import { prepareTest } from '../../controller/prepare/prepare-test.ts';
import { optionWords, type System, type TestOptions } from '../../model/index.ts';
import type { CampaignArguments } from '../../options/campaign-arguments.ts';
import { joinConfig } from '../../options/config.ts';
import { singleTestOptions } from '../../options/test-options.ts';
import { simulation } from '../../runtimes/index.ts';
import { faultPointTestsOf } from '../fault-points/fault-point-tests.ts';
import { planFrom } from './campaign-plan.ts';
import { type PlanEnvironment, planRuns, runKey } from './plan.ts';
import { luby } from './vary-runs.ts';

const runtime = { ...simulation, runs: () => ({ supported: true }) as const };
const store = defineStore({ name: 'store', command: ['store'] });
const service = describedService({
	name: 'service',
	program: { command: () => ['api'], port: 80 },
	description: 'served',
});

function planOf(system: string | System, args: CampaignArguments = {}) {
	const loaded = joinConfig(builtIn, { systems: [system] }, null);
	return { ...planFrom({ runtime: 'sim', ...args }, loaded), registry: loaded.registry };
}

function plannedOf(system: string | System, args: CampaignArguments = {}, more: Partial<PlanEnvironment> = {}) {
	const { matrices, registry } = planOf(system, args);
	return [...planRuns(matrices, 'sim', { registry, runtimeOf: () => runtime, ...more })];
}

const runsOf = (...given: Parameters<typeof plannedOf>) => plannedOf(...given).map(({ options }) => options);
const valuesOf = <Value>(runs: readonly TestOptions[], valueIn: (run: TestOptions) => Value) =>
	new Set(runs.map(valueIn));
const hasFaultPoints = ({ nemeses }: TestOptions): boolean => nemeses.some((name) => name.startsWith('fault-point-'));
const noExperience = {
	triedFaults: new Set<string>(),
	durationsMs: new Map([['1', 1_000]]),
	leftMs: Number.POSITIVE_INFINITY,
	cannotStart: false,
};
const etcd = runsOf('etcd');

test("the lengths follow Luby's sequence, in units of the recovery time", () => {
	const terms = [1, 1, 2, 1, 1, 2, 4, 1, 1, 2, 1, 1, 2, 4, 8];
	expect(
		runsOf('etcd', { seeds: '1..15', pace: 'progress', workload: 'register', 'fault-points': 'off' }).map(
			({ timeMs }) => timeMs / 10_000,
		),
	).toEqual(terms);
	expect(luby(2 ** 20 - 2)).toBe(2 ** 19);
});

test('the sizes of Linux programs grow with the lengths, unless the user has set the time', () => {
	const runs = runsOf('etcd', { pace: 'progress', workload: 'register', 'fault-points': 'off' });
	expect(valuesOf(runs, ({ size, timeMs }) => size! / timeMs)).toEqual(new Set([runs[0]!.size! / 10_000]));
	expect(runs[0]!.size).toBeGreaterThan(0);
	expect(valuesOf(runsOf('etcd', { time: '20s' }), ({ size }) => size)).toEqual(new Set([undefined]));
});

test.each(['etcd', 'postgresql'])('each workload of %s has faults before a run grows', (system) => {
	const runs = runsOf(system);
	const small = runs.slice(
		0,
		runs.findIndex(({ size }) => size !== runs[0]!.size),
	);
	const workloadsOf = (some: readonly TestOptions[]) => valuesOf(some, ({ workload }) => workload);
	expect(workloadsOf(small.filter(({ nemeses }) => nemeses.length > 0))).toEqual(workloadsOf(runs));
});

test('the rate stays within twice the usual one, which a correct system can serve', () => {
	const busy = runsOf('etcd', { workload: 'register' }).filter(({ rate }) => rate > 100);
	expect(new Set(busy.map(({ rate }) => rate))).toEqual(new Set([200]));
});

test('a run is shortened if it might not end in time, but not below the shortest', () => {
	const lengthsWithin = (leftMs: number) =>
		valuesOf(
			runsOf(
				'etcd',
				{ workload: 'register', 'fault-points': 'off' },
				{ experienceOf: () => ({ ...noExperience, leftMs }) },
			),
			({ timeMs }) => timeMs,
		);
	expect(lengthsWithin(4_500)).toEqual(new Set([10_000, 20_000, 40_000]));
	expect(lengthsWithin(0)).toEqual(new Set([10_000]));
});

test.each(['1..63', '1024..1086'])('the first run of %s is the usual test without faults', (seeds) => {
	const usual = { nemeses: [], workload: 'register', nodeCount: 3, rate: 100, timeMs: 10_000, pace: 'progress' };
	expect(runsOf('etcd', { seeds })[0]).toMatchObject(usual);
});

test('a single seed has faults', () => {
	expect(runsOf('etcd', { seeds: '1' })[0]!.nemeses).not.toEqual([]);
});

test('each value of each choice comes early', () => {
	const early = etcd.slice(0, 12);
	expect(valuesOf(early, ({ workload }) => workload)).toEqual(
		new Set(['register', 'members', 'lock-fenced', 'store', 'watch']),
	);
	expect(valuesOf(early, ({ nodeCount }) => nodeCount)).toEqual(new Set([1, 3, 5]));
	expect(valuesOf(early, ({ setting }) => setting)).toEqual(
		new Set([undefined, 'small-batches', 'joined-as-learners']),
	);
	expect(valuesOf(early, ({ initialSync }) => initialSync)).toEqual(new Set([undefined, 'on']));
	expect(valuesOf(early, hasFaultPoints)).toEqual(new Set([true, false]));
});

test('a run with faults at fault points has all actions or none', () => {
	const nemeses = etcd.filter(hasFaultPoints).flatMap((run) => run.nemeses);
	expect(nemeses).toContain('action');
	expect(nemeses).not.toContain('defragment');
});

test('the choices are independent', () => {
	const runs = runsOf('etcd', { seeds: '1..600', pace: 'progress', workload: 'register' });
	const combinations = valuesOf(runs, (run) =>
		[run.nodeCount, run.setting, run.nemeses.length > 0, run.timeMs > 10_000].join(),
	);
	expect(combinations.size).toBe(3 * 3 * 2 * 2);
	const withStalls = runs.filter(({ seed }) => Number(seed) % 4 === 0);
	expect(
		valuesOf(withStalls, (run) => [run.concurrency, run.nemeses.length > 0, run.timeMs > 10_000].join()).size,
	).toBe(3 * 2 * 2);
});

test.each([store, service])('a $name gets errors, stops and power failures in its first runs', (system) => {
	for (const seeds of ['1..10', '101..110', '201..210']) {
		const { registry } = planOf(system);
		const nemeses = runsOf(system, { seeds }).flatMap((run) => prepareTest(run, registry, runtime).nemeses);
		expect(nemeses.flatMap(({ kinds }) => kinds)).toEqual(
			expect.arrayContaining(['crash', 'stop', 'syscall-error', 'pause']),
		);
		expect(nemeses.some(({ cutsPower }) => cutsPower)).toBe(true);
	}
});

test('a service is learned by its first run, and once for all others', () => {
	const [first, ...others] = runsOf(service);
	expect(first!.learning).toBe('complete');
	expect(valuesOf(others, ({ learning, initialSync }) => [learning, initialSync].join())).toEqual(
		new Set(['separate,']),
	);
});

test('a seventh of the runs have long faults, unless the user has set the time', () => {
	const long = runsOf('etcd', { seeds: '1..192', workload: 'register' }).filter(({ pace }) => pace === 'long');
	expect(long).toHaveLength(28);
	expect(long[0]!.nemeses).toEqual(
		expect.arrayContaining(['partition-reject', 'pause-under-load', 'fault-point-slow', 'fault-point-late-answer']),
	);
	expect(long.map(({ nemeses }) => nemeses)).toContainEqual(['crash-one']);
	const mixes = long.map(({ nemeses }) => nemeses).filter(({ length }) => length > 1);
	expect(new Set(mixes.map(([first]) => first))).toEqual(new Set(mixes[0]));
	expect(valuesOf(runsOf('etcd', { time: '20s' }), ({ pace }) => pace)).toEqual(new Set(['progress']));
});

test('only a cluster that serves with a majority has a minority left down', () => {
	expect(
		valuesOf(
			etcd.filter(({ heal }) => heal === 'quorum'),
			({ nodeCount }) => nodeCount > 1,
		),
	).toEqual(new Set([true]));
	expect(valuesOf(runsOf('redis'), ({ heal }) => heal)).toEqual(new Set([undefined]));
});

test('a store keeps its one client', () => {
	expect(valuesOf(runsOf(store), ({ concurrency }) => concurrency)).toEqual(new Set([1]));
});

test('the nemeses that a definition or a workload has chosen stay', () => {
	const mixesOf = (runs: readonly TestOptions[]) => valuesOf(runs, ({ nemeses }) => nemeses.join());
	expect(mixesOf(runsOf({ ...service, nemeses: ['pause'] }))).toEqual(new Set(['', 'pause']));
	expect(mixesOf(runsOf('mongodb', { workload: 'register' }))).toEqual(new Set(['', 'pause']));
});

test('the options of the user stay', () => {
	const given = {
		time: '20s',
		rate: '7',
		nodes: '5',
		workload: 'watch',
		setting: 'small-batches',
		'fault-points': 'off',
	};
	for (const run of runsOf('etcd', given)) {
		expect(run).toMatchObject({ timeMs: 20_000, rate: 7, nodeCount: 5, workload: 'watch', setting: 'small-batches' });
		expect(hasFaultPoints(run)).toBe(false);
	}
	expect(valuesOf(runsOf('etcd', { nemesis: 'crash' }), (run) => [run.timeMs, run.pace, run.nemeses].join())).toEqual(
		new Set(['30000,,crash']),
	);
});

test('a cluster that promises to repair damage gets it on one node', () => {
	const damagesOf = (system: string, nodes: string) =>
		valuesOf(
			runsOf(system, { workload: 'register', nodes }),
			({ nemeses }) => nemeses.filter((name) => /^disk-(bit-flip|truncate):n\d$/.test(name)).length,
		);
	expect(damagesOf('nats', '3')).toEqual(new Set([0, 1]));
	expect(damagesOf('nats', '2')).toEqual(new Set([0]));
	expect(damagesOf('etcd', '3')).toEqual(new Set([0]));
});

test('a budget and shards do not change the runs', () => {
	expect(runsOf('etcd', { seeds: '1..63', budget: '1m' })).toEqual(etcd);
	const shards = [1, 2, 3].flatMap((index) => runsOf('etcd', {}, { shard: { index, of: 3 } }));
	expect(shards.sort((a, b) => Number(a.seed) - Number(b.seed))).toEqual(etcd);
});

test('the command line repeats each run, whatever the campaign knew', () => {
	const experience = { ...noExperience, triedFaults: new Set(['serving sync log\nkill']), leftMs: 2_000 };
	const planned = plannedOf('etcd', {}, { experienceOf: () => experience });
	expect(planned.some(({ options }) => options.triedFaults !== undefined)).toBe(true);
	expect(planned.map(runKey)).toEqual(plannedOf('etcd').map(runKey));
	for (const { options } of planned) {
		const given = singleTestOptions({ system: 'etcd' }, Object.fromEntries(optionWords(options)), builtIn);
		expect(resolveDrawn(given, { registry: builtIn, runtimeOf: () => runtime, drawSeed: () => '0' }).options).toEqual(
			options,
		);
	}
});

test('fault points are tried in the smallest cluster, and in workloads that have their own', () => {
	const testsOf = (args: CampaignArguments) =>
		faultPointTestsOf(planOf('etcd', args).matrices, builtIn).map(
			({ options }) => `${options.workload} ${options.nodeCount}`,
		);
	expect(testsOf({})).toEqual(['store 1', 'register 1', 'register 3']);
	expect(testsOf({ nodes: '5' })).toEqual(['register 5']);
	expect(testsOf({ workload: 'lock' })).toEqual(['lock 1', 'lock 3']);
	expect(testsOf({ nemesis: 'crash' })).toEqual([]);
});

test('a run with stalls has no more nodes than usual', () => {
	const withStalls = etcd.filter(({ seed }) => Number(seed) % 4 === 0);
	expect(valuesOf(withStalls, ({ nodeCount }) => nodeCount)).toEqual(new Set([1, 3]));
	expect(valuesOf(etcd, ({ nodeCount }) => nodeCount)).toContain(5);
});
