import { describe, expect, it } from 'vitest';
import { registry } from '../../../../registry.ts';
import { repeat } from '../../../generator/index.ts';
import { defineSystem, type RunRecord, type System } from '../../../model/index.ts';
import { createSimulation } from '../../../runtimes/index.ts';
import { type PartialTestOptions, resolveOptions } from '../../prepare/resolve-options.ts';
import { runTest } from '../../run-test.ts';
import { versions } from '../../store/versions.ts';
import { recordScenario } from '../scenario/record-scenario.ts';

/** Answers its first `answers` requests after each start. */
function echo(name: string, answers = Number.POSITIVE_INFINITY): System {
	return defineSystem({
		name,
		createNode(node) {
			let left = answers;
			return {
				start() {},
				receive(message) {
					if (left-- > 0) node.reply(message, { type: 'touch_ok' });
				},
				inspect: () => ({}),
			};
		},
		operations: () => repeat({ f: 'touch', value: null }),
		check: [{ checker: 'progress', options: { boundMs: 3_000 } }],
	});
}

/** After a restart, n1 is unavailable for a while. @param silentMs gets the time since its previous start */
function warming(name: string, silentMs: (restartMs: number) => number): System {
	return defineSystem({
		name,
		createNode(node) {
			const [firstStart] = (node.storage.read('start') ?? []) as number[];
			const isWarming = node.id === 'n1' && firstStart !== undefined;
			const servesAt = node.now() + (isWarming ? silentMs(node.now() - firstStart) : 0);
			return {
				start() {
					node.storage.replace('start', [node.now()]);
					node.storage.sync(() => {});
				},
				receive(message) {
					const error = { type: 'error', code: 11, text: 'warming up' };
					node.reply(message, node.now() >= servesAt ? { type: 'touch_ok' } : error);
				},
				inspect: () => ({}),
			};
		},
		operations: () => repeat({ f: 'touch', value: null }),
		check: [{ checker: 'statistics' }],
	});
}

const systems = [
	echo('echo'),
	echo('tiring', 12),
	echo('mute', 0),
	warming('warming', () => 5_000),
	warming('backing-off', (ms) => ms / 2),
];

function runOf(given: PartialTestOptions): Promise<RunRecord> {
	const own = { ...registry, systems: [...systems, ...registry.systems] };
	const usual = { pace: 'progress', nodeCount: 3, timeMs: 10_000, recoveryMs: 10_000, rate: 1000, seed: '1' } as const;
	const options = resolveOptions({ ...usual, ...given }, own, () => '1');
	return runTest(options, { registry: own, runtime: createSimulation({ keepTrace: false }), versions });
}

const injectionsOf = ({ faults }: RunRecord) => faults.filter(({ type }) => type === 'inject');
const timesOf = ({ history }: RunRecord, type: string) =>
	[...history.events()].filter((event) => event.type === type).map(({ time }) => time);
const nemeses = ['partition', 'crash-one', 'pause'];

describe('--pace progress', () => {
	it('lets most faults follow an acknowledgement, with few operations for each', async () => {
		const run = await runOf({ system: 'raft', nemeses, rate: 100 });
		const faults = injectionsOf(run);
		const successes = timesOf(run, 'ok');
		const afterProgress = faults.filter(({ time }, index) =>
			successes.some((success) => success > (faults[index - 1]?.time ?? 0) && success <= time),
		);
		expect(run.verdict.valid).toBe(true);
		expect(afterProgress.length).toBeGreaterThan(Math.max(8, faults.length / 2));
		expect(timesOf(run, 'invoke').length).toBeLessThan(1000);
		expect((await runOf({ system: 'raft', nemeses, rate: 100 })).verdict.traceHash).toBe(run.verdict.traceHash);
	});

	it.each([[[]], [nemeses]])('does work in proportion to --time: %s', async (nemeses) => {
		const operationsIn = async (timeMs: number) =>
			timesOf(await runOf({ system: 'echo', nemeses, timeMs }), 'invoke').filter((time) => time < timeMs * 1e6).length;
		const factor = (await operationsIn(80_000)) / (await operationsIn(10_000));
		expect(factor).toBeGreaterThan(4);
		expect(factor).toBeLessThan(16);
	});

	it('has more operations at a rate above the usual one', async () => {
		const operationsAt = async (rate: number) =>
			timesOf(await runOf({ system: 'echo', nemeses: [], rate }), 'invoke').length;
		expect(await operationsAt(800)).toBeGreaterThan(4 * (await operationsAt(100)));
	});

	it('has mostly short faults, and now and then one for most of the run', async () => {
		const durations: number[] = [];
		for (let seed = 1; seed <= 20; seed++) {
			const run = await runOf({ system: 'echo', nemeses: ['partition'], seed: String(seed) });
			durations.push(...recordScenario(run).faults.map(({ atMs, untilMs }) => untilMs! - atMs));
		}
		expect(durations.filter((ms) => ms < 500).length).toBeGreaterThan(durations.length / 2);
		expect(Math.max(...durations)).toBeGreaterThan(5_000);
	});

	it('gives each nemesis its turn in a system that acknowledges nothing', async () => {
		const run = await runOf({ system: 'mute', nemeses, timeMs: 2_000 });
		expect(new Set(injectionsOf(run).map(({ nemesis }) => nemesis))).toEqual(new Set(nemeses));
		expect(run.verdict.valid).not.toBe(true);
	});

	it('slows the clients down after a recovery, but still sees a later outage', async () => {
		const test = { nemeses: [], schedule: 'at 90ms crash all for 10ms', timeMs: 101, operationTimeoutMs: 500 };
		const correct = await runOf({ system: 'echo', ...test });
		expect(correct.verdict.valid).toBe(true);
		expect(timesOf(correct, 'invoke').filter((time) => time > 1e9).length).toBeLessThan(50);
		expect(timesOf(correct, 'invoke').at(-1)).toBeGreaterThan(9e9);
		expect((await runOf({ system: 'tiring', ...test })).verdict.valid).not.toBe(true);
	});
});

describe('a run with a size', () => {
	const given = { system: 'raft', nemeses, timeMs: 600_000, rate: 100, size: 60_000 };
	const endOf = (run: RunRecord): number => timesOf(run, 'invoke').at(-1)!;

	it('ends its faults early, has each of them, and keeps its recovery time', async () => {
		const run = await runOf(given);
		const { valid, faultsEndedAt = Number.NaN } = run.verdict;
		expect(valid).toBe(true);
		expect(faultsEndedAt).toBeLessThan(100e9);
		expect(new Set(injectionsOf(run).map(({ nemesis }) => nemesis))).toEqual(new Set(nemeses));
		expect(run.faults.at(-1)!.time).toBeLessThanOrEqual(faultsEndedAt);
		expect((endOf(run) - faultsEndedAt) / 10e9).toBeCloseTo(1, 1);
	});

	it('does less with more nodes, and more with a larger size', async () => {
		const lengthOf = async (other: Partial<PartialTestOptions>) =>
			(await runOf({ ...given, nemeses: [], ...other })).verdict.faultsEndedAt!;
		const usual = await lengthOf({});
		expect(await lengthOf({ nodeCount: 7 })).toBeLessThan(0.6 * usual);
		expect(await lengthOf({ size: 4 * given.size })).toBeGreaterThan(3 * usual);
	});

	it('injects each requested fault, however small it is', async () => {
		const run = await runOf({ ...given, size: 1 });
		expect(new Set(injectionsOf(run).map(({ nemesis }) => nemesis))).toEqual(new Set(nemeses));
	});

	it('is the same as a scenario', async () => {
		const run = await runOf(given);
		const again = await runOf({ ...given, nemeses: [], pace: undefined, scenario: recordScenario(run) });
		expect(again.verdict.operations).toEqual(run.verdict.operations);
	});

	it('has no operation after its faults if it is quiet', async () => {
		const run = await runOf({ ...given, system: 'echo', size: 3_000, recoveryLoad: 'off' });
		expect(endOf(run)).toBeLessThanOrEqual(run.verdict.faultsEndedAt!);
	});

	it('still sees an outage that begins in its recovery time', async () => {
		const test = { ...given, nemeses: [], size: 1, operationTimeoutMs: 500 };
		expect((await runOf({ ...test, system: 'echo' })).verdict.valid).toBe(true);
		expect((await runOf({ ...test, system: 'tiring' })).verdict.valid).toBe(false);
	});
});

describe('a request that a fault has lost', () => {
	const given = { system: 'echo', nemeses: ['crash-one'], nodeCount: 1, concurrency: 1, operationTimeoutMs: 30_000 };

	it('does not block its client for the rest of the run', async () => {
		const run = await runOf(given);
		expect(run.verdict.valid).toBe(true);
		expect(timesOf(run, 'info').length).toBeGreaterThan(2);
		expect(timesOf(run, 'ok').filter((time) => time < 10e9).length).toBeGreaterThan(50);
	});

	it('ends when the clients move to a quorum', async () => {
		const run = await runOf({ system: 'echo', nemeses: ['crash-one'], heal: 'quorum', timeMs: 2_000 });
		expect(run.verdict.valid).toBe(true);
		expect(run.history.length).toBe(2 * timesOf(run, 'invoke').length);
	});

	it('is given up in the scenario too', async () => {
		const run = await runOf(given);
		const again = await runOf({ ...given, nemeses: [], pace: undefined, scenario: recordScenario(run) });
		expect(again.verdict.operations).toEqual(run.verdict.operations);
	});
});

it.each([
	[{ nodeCount: 2 }, 'at least three nodes'],
	[{ recoveryLoad: 'off' }, 'only clients can show'],
	[{ system: 'raft', workload: 'membership' }, 'removes members'],
	[{ system: 'raft', nemeses: ['member-remove'] }, 'removes members'],
] as const)('refuses to heal a quorum with %j', async (given, reason) => {
	await expect(runOf({ system: 'echo', nemeses, heal: 'quorum', ...given })).rejects.toThrow(reason);
});

describe('--pace long', () => {
	const long = { system: 'echo', pace: 'long', rate: 100, size: 20_000, timeMs: 2_000, nemeses } as const;

	it('has one fault at a time, for seconds to minutes, and a success between two', async () => {
		const durations: number[] = [];
		for (const seed of ['1', '2', '3']) {
			const run = await runOf({ ...long, seed });
			const { faults } = recordScenario(run);
			const successesMs = timesOf(run, 'ok').map((time) => time / 1e6);
			expect(run.verdict.valid).toBe(true);
			for (const [i, { atMs, untilMs = 0 }] of faults.entries()) {
				expect(successesMs.some((ms) => ms > untilMs && ms < (faults[i + 1]?.atMs ?? Infinity))).toBe(true);
				durations.push(untilMs - atMs);
			}
		}
		expect(Math.min(...durations)).toBeLessThan(10_000);
		expect(Math.max(...durations)).toBeGreaterThan(60_000);
	});

	it('keeps the rate while the system serves or a pause is under load, and slows down otherwise', async () => {
		const inFirstFault = async (nemesis: string) => {
			const run = await runOf({ ...long, nemeses: [nemesis] });
			return timesOf(run, 'invoke').filter((time) => time > run.faults[0]!.time && time < run.faults[1]!.time).length;
		};
		expect(await inFirstFault('partition')).toBeGreaterThan(1000);
		expect(await inFirstFault('pause:all')).toBeLessThan(60);
		expect(await inFirstFault('pause-under-load:all')).toBeGreaterThan(200);
	});

	it.each(['partition', 'pause-under-load'])('has a scenario that repeats its run with %s', async (nemesis) => {
		const run = await runOf({ ...long, nemeses: [nemesis] });
		const again = await runOf({ ...run.options, scenario: recordScenario(run) });
		expect([...again.history.events()]).toEqual([...run.history.events()]);
	});

	it('keeps its size if it heals a quorum', async () => {
		const { faults } = await runOf(long);
		expect((await runOf({ ...long, heal: 'quorum' })).faults).toHaveLength(faults.length + 2);
	});

	it('refuses a schedule, and steps', async () => {
		await expect(runOf({ ...long, steps: 5 })).rejects.toThrow('without `--steps`');
		await expect(runOf({ ...long, schedule: 'at 1s crash n1' })).rejects.toThrow('without `--schedule`');
	});
});

describe('a node that recovers in time, but after the recovery time', () => {
	const endsServing = ({ history, options }: RunRecord): boolean =>
		[...history.events()].findLast(({ process }) => (process % options.concurrency) % 3 === 0)?.type === 'ok';
	const short = { rate: 100, timeMs: 2_000, recoveryMs: 2_000 };

	it('is awaited by a pace, and otherwise not tested', async () => {
		const test = { ...short, system: 'warming', nemeses: [], schedule: 'at 1900ms crash n1 for 10ms' };
		const paced = await runOf(test);
		expect([paced.verdict.valid, endsServing(paced)]).toEqual([true, true]);
		const { verdict } = await runOf({ ...test, pace: undefined });
		expect(verdict.valid).toBe('unknown');
		expect(JSON.stringify(verdict.checkers)).toContain('still failed on n1 at the end of the history');
	});

	it.each(['1', '2', '3', '4'])('is awaited after a long fault (seed %s)', async (seed) => {
		const run = await runOf({
			...short,
			system: 'backing-off',
			pace: 'long',
			size: 5_000,
			nemeses: ['crash:n1'],
			seed,
		});
		expect([run.verdict.valid, endsServing(run)]).toEqual([true, true]);
	});
});
