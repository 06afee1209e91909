import { describe, expect, it } from 'vitest';
import { registry } from '../../../registry.ts';
import { describePlace } from '../../model/fault/place.ts';
import { createRuntime } from '../../runtimes/index.ts';
import type { PlaceObserver } from '../../runtimes/place-observer.ts';
import { prepareTest } from '../prepare/prepare-test.ts';
import { resolveOptions } from '../prepare/resolve-options.ts';
import { lacksLogStore, useLogStore } from '../steps/fixtures/log-store.ts';
import { versions } from '../store/versions.ts';
import { historyUntil } from './history-until.ts';
import { recordTour } from './record-tour.ts';
import { type RecordedCrash, recoverFrom } from './recover-from.ts';

describe.skipIf(lacksLogStore())('a recovery from a crash state', () => {
	const commandOf = useLogStore();
	const environment = { registry, runtime: createRuntime({ runtime: 'sim' }), versions };

	/** The last crash at each place, by `PLACE: EFFECT`. */
	async function crashesOf(mode: string): Promise<ReadonlyMap<string, RecordedCrash>> {
		const options = resolveOptions({ system: commandOf(mode), workload: 'store', steps: 12 }, registry, () => '1');
		const crashes = new Map<string, RecordedCrash>();
		await recordTour(prepareTest(options, registry, environment.runtime), environment, (visit, moment) => {
			for (const effect of ['kill', 'lost'] as const)
				crashes.set(`${describePlace(visit.place)}: ${effect}`, { moment, effect, state: visit.stateAfter(effect) });
		});
		return crashes;
	}

	it('suspects no state of a correct store, which also checks its file modes and the clock', async () => {
		const crashes = [...(await crashesOf('correct'))].filter(([name]) => / (rename|answer put)/.test(name));
		const suspects = [];
		for (const [name, crash] of crashes) if (await recoverFrom(crash, environment)) suspects.push(name);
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
		['compacts-in-place', 'serving create log-store/log: kill', { checker: 'store' }],
		['exits', 'serving sync log-store/new: kill', { checker: 'recovery', type: 'failed-start' }],
		['sleeps', 'serving sync log-store/new: kill', { checker: 'recovery', type: 'failed-start' }],
		['reads-clock', 'serving sync log-store/new: kill', { checker: 'programs', type: 'endless-loop' }],
	])('suspects a store that %s', async (mode, name, suspicion) => {
		expect(await recoverFrom((await crashesOf(mode)).get(name)!, environment)).toMatchObject(suspicion);
	});

	it('tolerates one failed start, and shows the places of the recovery', async () => {
		const crash = (await crashesOf('fails-once')).get('serving sync log-store/new: kill')!;
		const places: string[] = [];
		const placeObserver = { visit: ({ place }) => void places.push(describePlace(place)) } satisfies PlaceObserver;
		expect(await recoverFrom(crash, { ...environment, placeObserver })).toBeUndefined();
		expect(places).toContain('recovery unlink log-store/new');
	});
});
