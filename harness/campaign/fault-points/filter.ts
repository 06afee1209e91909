/** The recovery from a disk state of one node is a filter. It accuses nobody: a whole run must confirm a failure. */
import { createHash } from 'node:crypto';
import { cached } from '../../controller/execute/environment.ts';
import type { RecordedCrash } from '../../controller/plan/recorded-crash.ts';
import type { RunSpec } from '../../controller/plan/run-spec.ts';
import { prepareTest } from '../../controller/prepare/prepare-test.ts';
import { recordVisits } from '../../controller/replay/record-visits.ts';
import { type RunEnvironment, runTest } from '../../controller/run-test.ts';
import {
	actionOf,
	describeFaultPoint,
	type EffectKind,
	type FaultAtPoint,
	type FaultEvent,
	type FaultPointEffect,
	faultPointKeyOf,
} from '../../model/index.ts';
import type { FaultPointVisit } from '../../runtimes/fault-point-observer.ts';
import { groupBy } from '../../runtimes/simulation/nodes/unsynced/change.ts';
import { patienceFor, type Recording, sampleCall } from './recording.ts';
import { isBasic } from './rounds.ts';
import { resultOfError, resultOfRun, type TrialResult } from './trial-result.ts';
import { faultOf, isCrash, opportunitiesOf, type RecordedCall, type Trial } from './trials.ts';

/** A distinct disk state. */
export interface DiskState {
	/** The trials that leave it during one operation, in order of time. */
	readonly trials: readonly Trial[];
	/** That of the last trial, which has promised the most. */
	readonly crash: RecordedCrash;
}

export interface StateRecovery {
	readonly result: TrialResult;
	readonly calls: readonly RecordedCall[];
}

/** A crash at a fault point that only the recovery from an earlier crash reaches, such as the repair of a torn log. */
export interface SecondCrash {
	/** Identifies its fault point, its effect, and the effect of the first crash. */
	readonly id: string;
	/** Its call counts from the start of the recovery. */
	readonly trial: Trial;
}

interface StatesSpec extends RunSpec {
	readonly visits: number;
	readonly crashes: readonly (readonly [index: number, effect: FaultPointEffect])[];
}

/** A crash, and the positions of those in its `StatesSpec` that leave the same state. */
interface Collected {
	readonly crash: RecordedCrash;
	readonly positions: readonly number[];
}

/** The distinct states that these crashes leave. It leaves out the crashes after a backup. */
export async function statesOf(
	{ options, visits }: Recording,
	crashGroup: readonly Trial[],
	environment: RunEnvironment,
): Promise<readonly DiskState[]> {
	const crashes = crashGroup.map(({ call, effect }) => [call.index, effect] as const);
	// States share the contents of their files. A file's entry needs far less memory than an event of a history.
	const sizeOf = (states: readonly Collected[]): number =>
		states.reduce((sum, { crash }) => sum + Object.keys(crash.state.records).length / 10, 0);
	const states = await cached(collect, { options, visits, crashes }, environment, sizeOf);
	return states.map(({ crash, positions }) => ({ crash, trials: positions.map((position) => crashGroup[position]!) }));
}

/** Repeats the recording, because only its end tells which calls get trials. The recording has been judged already. */
async function collect({ options, visits, crashes }: StatesSpec, environment: RunEnvironment): Promise<Collected[]> {
	const { system } = prepareTest(options, environment.registry, environment.runtime);
	// Only a whole run restores the backups that were taken before the crash.
	const isBackup = ({ fault }: FaultEvent): boolean =>
		fault.kind === 'action' && actionOf(system, fault.name).restore !== undefined;
	const byCall = groupBy([...crashes.entries()], ([, [index]]) => index);
	const states = new Map<string, Collected>();
	let count = 0;
	await recordVisits(options, { ...environment, checkers: [] }, (visit, moment) => {
		for (const [position, [, effect]] of byCall.get(count++) ?? []) {
			if (!isCrash(effect) || moment.recording.faults.some(isBackup)) continue;
			const state = visit.stateAfter(effect);
			// A workload may demand more after a kill than after a power failure.
			const key = `${state.hash} ${moment.events} ${effect === 'kill'}`;
			states.set(key, {
				crash: { moment, effect, state },
				positions: [...(states.get(key)?.positions ?? []), position],
			});
		}
	});
	if (count === visits) return [...states.values()];
	throw new Error(`The run is not deterministic: the same seed made ${visits} calls at fault points, then ${count}`);
}

export function recover(
	recording: Recording,
	{ crash }: DiskState,
	environment: RunEnvironment,
): Promise<StateRecovery> {
	const impatient = { ...environment, patience: patienceFor(recording) };
	return cached(recoverOnce, { options: recording.options, from: crash }, impatient, ({ calls }) => calls.length);
}

async function recoverOnce(spec: RunSpec, environment: RunEnvironment): Promise<StateRecovery> {
	const calls: RecordedCall[] = [];
	// The recovery ends with the first answer. The check starts the node once more after that.
	let isRecovering = true;
	const visit = (one: FaultPointVisit): void => {
		isRecovering &&= one.faultPoint.phase === 'recovery';
		if (isRecovering) calls.push(sampleCall(one, calls.length));
	};
	const result = await runTest(spec, { ...environment, faultPointObserver: { visit } }).then(resultOfRun, (error) =>
		resultOfError(error, environment),
	);
	return { result, calls };
}

/** The fault points of each recording, as if a recovery had reached them. */
const knownFaultPoints = new WeakMap<Recording, ReadonlySet<string>>();

/** The basic crashes at the fault points of a recovery whose code the recording has not run, in any phase. */
export function secondCrashesOf(
	recording: Recording,
	{ crash }: DiskState,
	recovery: StateRecovery,
	kinds: readonly EffectKind[],
): readonly SecondCrash[] {
	const keyOf = ({ at, details }: RecordedCall): string =>
		details === undefined ? '' : faultPointKeyOf({ ...at, phase: 'recovery' }, details.stack);
	const known = knownFaultPoints.get(recording) ?? new Set(recording.calls.map(keyOf));
	knownFaultPoints.set(recording, known);
	return opportunitiesOf(recovery.calls, kinds)
		.filter((one) => isCrash(one.effect) && isBasic(one) && !known.has(keyOf(one.calls[0]!)))
		.map(({ key, effect, calls }) => ({
			id: createHash('sha256').update(`${crash.effect}\n${key}`).digest('base64url').slice(0, 10),
			trial: { call: calls[0]!, effect },
		}));
}

/** The faults of the whole run with both crashes. */
export function faultsOfBoth({ calls }: Recording, first: Trial, second: Trial): readonly [FaultAtPoint, FaultAtPoint] {
	const { node, at } = second.call;
	const before = calls.findLast(
		(call) =>
			call.index <= first.call.index && call.node === node && describeFaultPoint(call.at) === describeFaultPoint(at),
	);
	const occurrence = (before?.at.occurrence ?? 0) + at.occurrence;
	return [faultOf(first), { node, at: { ...at, occurrence }, effect: second.effect }];
}
