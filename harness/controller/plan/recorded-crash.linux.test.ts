import { describe, expect, it } from 'vitest';
import { registry } from '../../../registry.ts';
import { describeFaultPoint } from '../../model/fault/fault-point.ts';
import type { FaultPointObserver } from '../../runtimes/fault-point-observer.ts';
import { createRuntime } from '../../runtimes/index.ts';
import { resolveOptions } from '../prepare/resolve-options.ts';
import { recordVisits } from '../replay/record-visits.ts';
import { runTest } from '../run-test.ts';
import { versions } from '../store/versions.ts';
import { historyUntil, type RecordedCrash } from './recorded-crash.ts';
import { lacksLogStore, useLogStore } from './steps/fixtures/log-store.ts';

describe.skipIf(lacksLogStore())('a recovery from a crash state', () => {
	const commandOf = useLogStore();
	const environment = { registry, runtime: createRuntime({ runtime: 'sim' }), versions };

	const patience = { startWaitMs: 5_000, failedStarts: 3, busyMsMax: 100 };
	const optionsOf = (mode: string) =>
		resolveOptions({ system: commandOf(mode), workload: 'store', steps: 12 }, registry, () => '1');

	async function verdictOf(mode: string, from: RecordedCrash, more: { faultPointObserver?: FaultPointObserver } = {}) {
		return (await runTest({ options: optionsOf(mode), from }, { ...environment, patience, ...more })).verdict;
	}

	/** The last crash at each fault point, by `FAULT POINT: EFFECT`. */
	async function crashesOf(mode: string): Promise<ReadonlyMap<string, RecordedCrash>> {
		const crashes = new Map<string, RecordedCrash>();
		await recordVisits(optionsOf(mode), environment, (visit, moment) => {
			for (const effect of ['kill', 'lost'] as const)
				crashes.set(`${describeFaultPoint(visit.faultPoint)}: ${effect}`, {
					moment,
					effect,
					state: visit.stateAfter(effect),
				});
		});
		return crashes;
	}

	it('suspects no state of a correct store, which also checks its file modes and the clock', async () => {
		const crashes = [...(await crashesOf('correct'))].filter(([name]) => / (rename|answer put)/.test(name));
		const suspects = [];
		for (const [name, crash] of crashes) if ((await verdictOf('correct', crash)).valid !== true) suspects.push(name);
		expect(crashes.length).toBeGreaterThanOrEqual(10);
		expect(suspects).toEqual([]);
	});

	it('counts an operation as acknowledged from its answer on', async () => {
		const crashes = await crashesOf('correct');
		const [synced, answered] = ['serving sync log-store/log: lost', 'serving answer put: lost'].map(
			(name) => crashes.get(name)!,
		);
		const typesOf = ({ moment }: RecordedCrash) => historyUntil(moment, 'lost').completions.map(({ type }) => type);
		expect([typesOf(synced!), typesOf(answered!)]).toEqual([['info'], ['ok']]);
	});

	it.each([
		['compacts-in-place', 'serving create log-store/log: kill', 'store', expect.any(String)],
		['exits', 'serving sync log-store/new: kill', 'recovery', 'failed-start'],
		['sleeps', 'serving sync log-store/new: kill', 'recovery', 'failed-start'],
		['reads-clock', 'serving sync log-store/new: kill', 'programs', 'endless-loop'],
	])('suspects a store that %s', async (mode, name, checker, type) => {
		const { checkers } = await verdictOf(mode, (await crashesOf(mode)).get(name)!);
		expect(checkers[checker]?.anomalies[0]).toMatchObject({ type });
	});

	it('leaves one failed start to review, and shows the fault points of the recovery', async () => {
		const crash = (await crashesOf('fails-once')).get('serving sync log-store/new: kill')!;
		const faultPoints: string[] = [];
		const faultPointObserver = {
			visit: ({ faultPoint }) => void faultPoints.push(describeFaultPoint(faultPoint)),
		} satisfies FaultPointObserver;
		expect(await verdictOf('fails-once', crash, { faultPointObserver })).toMatchObject({
			valid: 'unknown',
			checkers: { exits: { toReview: [{ behavior: 'exit of a node with code 1' }] }, store: { valid: true } },
		});
		expect(faultPoints).toContain('recovery unlink log-store/new');
	});
});
