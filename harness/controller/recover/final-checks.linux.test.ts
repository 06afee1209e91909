import { describe, expect, it } from 'vitest';
import { run } from '../../../index.ts';
import { defineSystem, type Nemesis, type System } from '../../model/index.ts';
import { describeInSimulation } from '../../runtimes/fixtures/installed-server.ts';
import { whyNoPython } from '../../runtimes/simulation/linux/fixtures/python.ts';
import { recordScenario } from '../plan/scenario/record-scenario.ts';
import { digest, ids, worker } from './fixtures/background.ts';

const found = (type: string) => ({ valid: false, anomalies: [{ type }] });
const toReview = (behavior: string) => ({ valid: 'unknown', toReview: [{ behavior }] });

describe.skipIf(whyNoPython !== undefined)('a final check', () => {
	const idle = (finalChecks: NonNullable<System['finalChecks']>) =>
		defineSystem({ name: 'idle', nodes: { app: { command: ['sleep', '1000'] } }, finalChecks, nemeses: [] });
	const resultOf = async (system: System, more = {}) =>
		(await run({ system, time: '2s', recovery: '1s', seed: 1, ...more })).verdict.checkers['final-checks'];
	const between =
		(fromMs: number, toMs: number) =>
		async ({ now }: { now(): number }) =>
			now() >= fromMs && now() < toMs ? ['wrong'] : [];
	const early = between(0, 20_000);

	it('judges a system without clients when its time is over', async () => {
		const { verdict } = await run({ system: idle({ a: { always: between(0, 3000) } }), time: '2s', recovery: '1s' });
		expect([verdict.valid, Object.keys(verdict.checkers)]).toEqual([true, ['final-checks']]);
	});

	it('is excused by time only if it is about progress', async () => {
		expect(await resultOf(idle({ a: { eventually: between(0, 8000) } }))).toMatchObject({ valid: true });
		expect(await resultOf(idle({ a: { eventually: early } }))).toMatchObject({ valid: 'unknown', anomalies: [] });
		expect(await resultOf(idle({ a: { always: early } }))).toMatchObject(found('safety-check-failed'));
		expect(await resultOf(idle({ a: early }))).toMatchObject(toReview('late final check: a'));
	});

	it('of safety must hold before and after another check has waited', async () => {
		for (const always of [early, between(10_000, Number.POSITIVE_INFINITY)])
			expect(await resultOf(idle({ a: { eventually: early }, b: { always } }))).toMatchObject(
				found('safety-check-failed'),
			);
	});

	it('of safety is retried until it has an answer', async () => {
		const always = async ({ now }: { now(): number }) => JSON.parse(now() < 10_000 ? '' : '[]');
		expect(await resultOf(idle({ a: { always } }))).toMatchObject({
			valid: true,
			remark: expect.stringContaining('it threw'),
		});
	});

	it('is excused by the wait for a wrong clock only if it is about progress', async () => {
		const nemesis: Nemesis = {
			name: 'ahead',
			description: 'sets the clock forward',
			kinds: ['clock-step'],
			choose: ({ nodes }) => ({ kind: 'clock-step', nodes, offsetMs: 200_000 }),
		};
		const late = between(0, 100_000);
		expect(await resultOf(idle({ a: { eventually: late } }), { nemesis })).toMatchObject({ valid: true });
		expect(await resultOf(idle({ a: { always: late } }), { nemesis })).toMatchObject(found('safety-check-failed'));
		expect(await resultOf(idle({ a: late }), { nemesis })).toMatchObject(toReview('late final check: a'));
	});

	it('must have one kind, and a system needs checks or operations', () => {
		expect(() => idle({ a: { always: early, eventually: early } })).toThrow('`{ always: function }`');
		expect(() => idle({})).toThrow('to have `operations`, `workloads` or `finalChecks`');
	});
});

describeInSimulation(digest('correct'), () => {
	const schedule = 'at 100ms clock-rewind app-1 for 200ms';
	const nemesis: Nemesis = {
		name: 'behind',
		description: 'sets the clock of one replica back',
		kinds: ['clock-step'],
		choose: () => ({ kind: 'clock-step', nodes: ['app-1'], offsetMs: -300, stays: true }),
	};
	const resultOf = async (system: System) =>
		(await run({ system, schedule, nemesis, seed: 1 })).verdict.checkers['final-checks'];

	it('is invalid if a job runs twice, although a clock was wrong by hours', async () => {
		expect(await resultOf(digest('releases'))).toMatchObject(found('safety-check-failed'));
		expect(await resultOf(digest('correct'))).toMatchObject({ valid: true });
	});

	it('shows the duplicate first, if the check does not say its kind', async () => {
		expect(await resultOf(digest('releases', 'undeclared'))).toMatchObject({
			valid: 'unknown',
			toReview: [
				{
					behavior: 'work postponed by a clock: no digest is sent twice',
					anomaly: { message: expect.stringMatching(/It returned \[\d+/) },
					reason: expect.stringContaining('{ always'),
				},
			],
		});
	});
});

describe.skipIf(whyNoPython !== undefined)('a quiet run', () => {
	const test = { schedule: 'at 1s cut app from mail', seed: 1, recoveryLoad: 'off' } as const;

	it('shows a worker that waits for the next job, which a run with load does not', async () => {
		const system = worker('needs-job');
		expect((await run({ system, ...test, recoveryLoad: 'on' })).verdict.valid).toBe(true);
		const quiet = await run({ system, ...test });
		expect(quiet.verdict.checkers['final-checks']).toMatchObject(found('final-check-failed'));
		expect(recordScenario(quiet).endMs).toBe(4000);
	});

	it('is drawn for some seeds, unless the test says otherwise', async () => {
		const loadsOf = async (more = {}) => {
			const loads = new Set<string | undefined>();
			const system = { ...worker('backs-off'), nemeses: ['pause-one'] };
			for (const seed of [1, 2, 3, 4])
				loads.add((await run({ system, seed, time: '500ms', recovery: '500ms', ...more })).options.recoveryLoad);
			return loads;
		};
		expect(await loadsOf()).toEqual(new Set([undefined, 'off']));
		expect(await loadsOf({ nemesis: 'pause-one' })).toEqual(new Set([undefined]));
	});

	it.each([false, true])('does not accuse a long back-off (with a final job: %s)', async (hasFinalJob) => {
		const { verdict } = await run({ system: worker('backs-off', hasFinalJob), ...test });
		const items = Object.values(verdict.checkers).flatMap(({ toReview = [] }) => toReview);
		expect([verdict.valid, ...items.map(({ anomaly }) => anomaly.type)]).toEqual(
			hasFinalJob ? [true] : ['unknown', 'late-work'],
		);
	});

	it.each([
		['a final operation', () => worker('needs-job', true)],
		['the check', () => worker('needs-request')],
	])('notices that %s has woken the worker', async (_, system) => {
		const { checkers } = (await run({ system: system(), ...test })).verdict;
		expect(checkers['final-checks']).toMatchObject(toReview('work needs a request: no job is pending'));
	});
});

describe.skipIf(whyNoPython !== undefined)('a clock that stays set back', () => {
	it('makes a server invalid that waits until it has caught up', async () => {
		const test = { schedule: 'at 1s clock-setback for 100ms', seed: 1 };
		expect((await run({ system: ids('wall-clock'), ...test })).verdict.checkers['recovery']).toMatchObject(
			found('no-recovery'),
		);
		expect((await run({ system: ids('monotonic'), ...test })).verdict.valid).toBe(true);
	});
});
