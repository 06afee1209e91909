import { type Moment, recordTour } from '../../controller/places/record-tour.ts';
import { recoverFrom } from '../../controller/places/recover-from.ts';
import { prepareTest } from '../../controller/prepare/prepare-test.ts';
import type { RunEnvironment } from '../../controller/run-test.ts';
import { isConnectionEffect, isInjectedError, type PowerOutcome } from '../../model/index.ts';
import type { CrashState, PlaceVisit } from '../../runtimes/place-observer.ts';
import { type RecordedCall, type Recording, recordCall } from './recording.ts';
import { resultOfError, resultOfSuspicion, type TrialResult } from './trial-result.ts';
import type { Trial } from './trials.ts';

/** The recovery from one disk state. It accuses nobody: a whole run must confirm a failure. */
export interface Screened {
	readonly hash: string;
	/** The trials that leave this state, in order of time. It was judged for the last, which has promised the most. */
	readonly trials: readonly Trial[];
	readonly result: TrialResult;
	/** The calls of the recovery. */
	readonly calls: readonly RecordedCall[];
}

interface Crash {
	readonly moment: Moment;
	readonly effect: 'kill' | PowerOutcome;
	readonly state: CrashState;
	readonly trials: readonly Trial[];
}

/** Repeats the recording of one node to collect the states that these crashes leave, and recovers from each distinct one. */
export async function screen(
	recording: Recording,
	trials: readonly Trial[],
	environment: RunEnvironment,
): Promise<readonly Screened[]> {
	const screened: Screened[] = [];
	for (const crash of trials.length === 0 ? [] : await collectCrashes(recording, trials, environment))
		screened.push(await recover(crash, environment));
	return screened;
}

async function collectCrashes(
	{ options, visits }: Recording,
	trials: readonly Trial[],
	environment: RunEnvironment,
): Promise<readonly Crash[]> {
	const test = prepareTest(options, environment.registry, environment.runtime);
	// A preparation learns separately what survives a kill and what survives a power failure.
	const isJudgedByKind = test.workload.preparation !== undefined;
	const crashes = new Map<string, Crash>();
	let count = 0;
	await recordTour(test, environment, (visit, moment) => {
		const index = count++;
		for (const trial of trials) {
			const { call, effect } = trial;
			if (call.index !== index || isInjectedError(effect) || isConnectionEffect(effect)) continue;
			const state = visit.stateAfter(effect);
			const key = `${state.hash} ${isJudgedByKind && effect === 'kill'}`;
			crashes.set(key, { moment, effect, state, trials: [...(crashes.get(key)?.trials ?? []), trial] });
		}
	});
	if (count === visits) return [...crashes.values()];
	throw new Error(`The run is not deterministic: the same seed made ${visits} calls at places, then ${count}`);
}

async function recover({ trials, ...crash }: Crash, environment: RunEnvironment): Promise<Screened> {
	const calls: RecordedCall[] = [];
	// The recovery ends with the first answer. The check starts the node once more after that.
	let isRecovering = true;
	const visit = (one: PlaceVisit): void => {
		isRecovering &&= one.place.phase === 'recovery';
		if (isRecovering) calls.push(recordCall(one, calls.length));
	};
	const result = await recoverFrom(crash, { ...environment, placeObserver: { visit } }).then(
		resultOfSuspicion,
		(error) => resultOfError(error, environment),
	);
	return { hash: crash.state.hash, trials, result, calls };
}
