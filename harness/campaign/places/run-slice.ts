import { type RunEnvironment, runTest } from '../../controller/run-test.ts';
import {
	type CoveredPlace,
	type EffectKind,
	isConnectionEffect,
	kindsOfTrials,
	mergePlaces,
	type PlaceFailure,
	type PlaceFault,
	type PlaceReport,
	type PlaceSlice,
	replayCommand,
	statementOf,
	type TestOptions,
	type UndecidedTrial,
} from '../../model/index.ts';
import { Failures } from './failures.ts';
import { patienceFor, type Recording, record } from './recording.ts';
import { type DiskState, faultsOfBoth, recover, secondCrashesOf, statesOf } from './screen.ts';
import { planSlice, type SlicePlan } from './slices.ts';
import { resultOfError, resultOfRun, type TrialResult } from './trial-result.ts';
import { faultOf, opportunitiesOf, type Trial } from './trials.ts';

type Results = Omit<PlaceReport, 'options' | 'project' | keyof PlaceSlice>;

interface Tried {
	readonly places: CoveredPlace[];
	readonly states: string[];
	runs: number;
	readonly failures: PlaceFailure[];
	readonly undecided: UndecidedTrial[];
	secondCrashes?: readonly string[];
	suspect?: NonNullable<PlaceReport['suspect']>;
}

/**
 * Runs a slice. Stores nothing: the campaign repeats each new failure as an ordinary run. The environment's cache keeps the
 * recordings, their states and the runs that later slices need again.
 *
 * @param options the first recording. The others have the following seeds
 */
export async function runSlice(options: TestOptions, slice: PlaceSlice, environment: RunEnvironment): Promise<Results> {
	const tried: Tried = { places: [], states: [], runs: 0, failures: [], undecided: [] };
	const kinds = kindsOfTrials(options, slice);
	if (kinds.length === 0) return { ...tried, isLast: true };
	const recordingOf = (number: number): Promise<Recording> =>
		record(recordingOptions(options, number, kinds), environment);
	const obstacle = obstacleIn(await recordingOf(0));
	if (obstacle !== undefined) return { ...tried, isLast: true, obstacle };

	const plan = await planSlice(slice.index, kinds, recordingOf);
	if (plan !== undefined) await new SliceRun(plan, { ...slice, kinds }, environment, tried).run();
	if (slice.second !== undefined && tried.suspect === undefined) {
		const first = await planSlice(slice.second.after, kinds, recordingOf);
		await new SliceRun(first!, { ...slice, kinds }, environment, tried).crashAgain(slice.second.id);
	}
	return { ...tried, isLast: plan === undefined, places: mergePlaces(tried.places) };
}

/**
 * Every second recording syncs the first start, so that a file which the first start forgets to sync hides no other bug.
 *
 * @param number of the recording, from 0
 */
function recordingOptions(first: TestOptions, number: number, kinds: readonly EffectKind[]): TestOptions {
	const syncs = kinds.includes('power-failure') && number % 2 === 1;
	const seed = String(BigInt.asUintN(64, BigInt(first.seed) + BigInt(number)));
	return { ...(syncs && { initialSync: 'on' }), ...first, seed };
}

function obstacleIn({ options, result, calls }: Recording): string | undefined {
	if (result.kind === 'undecided')
		return `The run that records them has no verdict: ${result.reason}\nreplay  ${replayCommand(options)}`;
	return calls.some(({ at }) => at.call !== 'answer')
		? undefined
		: 'The program wrote no file and called no other node. Files in /tmp, /run and /dev/shm are not on the disk.';
}

class SliceRun {
	readonly #plan: SlicePlan;
	readonly #kinds: readonly EffectKind[];
	readonly #environment: RunEnvironment;
	readonly #tried: Tried;
	readonly #failures: Failures;

	constructor(plan: SlicePlan, slice: PlaceSlice, environment: RunEnvironment, tried: Tried) {
		this.#plan = plan;
		this.#kinds = slice.kinds;
		this.#environment = environment;
		this.#tried = tried;
		this.#failures = new Failures(
			{
				recording: plan.recording,
				optionsOf: (faults) => this.#optionsOf(faults),
				quick: (faults) => this.#quick(faults),
				verdict: (faults) => this.#run(faults, undefined),
			},
			slice,
		);
	}

	async run(): Promise<void> {
		const { trial, batch } = this.#plan;
		const state = await this.#state();
		if (trial === undefined) this.#listPlaces();
		else if (state === undefined) this.#cover(trial, await this.#tryInWholeRun(trial));
		// The first slice with a state stands for the others.
		else if (batch!.find((one) => state.trials.includes(one)) === trial) await this.#tryState(state);
		if (this.#failures.suspect !== undefined) this.#tried.suspect = this.#failures.suspect;
		this.#tried.failures.push(...this.#failures.list());
	}

	/** Tries a crash in the recovery from the state of the plan's trial. */
	async crashAgain(id: string): Promise<void> {
		const { recording } = this.#plan;
		const state = (await this.#state())!;
		const recovery = await recover(recording, state, this.#environment);
		const second = secondCrashesOf(recording, state, recovery, this.#kinds).find((one) => one.id === id);
		if (second === undefined) throw new Error('The run is not deterministic: the same recovery reached other places');
		const faults = faultsOfBoth(recording, state.trials.at(-1)!, second.trial);
		const quick = await this.#quick(faults);
		const result = quick.kind === 'invalid' ? await this.#failures.judgeSecond(faults, quick) : quick;
		this.#tried.runs++;
		this.#cover(second.trial, this.#hasVerdict(faults, result));
		this.#tried.failures.push(...this.#failures.list());
	}

	async #state(): Promise<DiskState | undefined> {
		const { recording, trial, batch } = this.#plan;
		return batch && (await statesOf(recording, batch, this.#environment)).find(({ trials }) => trials.includes(trial!));
	}

	#listPlaces(): void {
		const { options, result, calls } = this.#plan.recording;
		if (result.kind === 'undecided')
			this.#tried.undecided.push({ reason: result.reason, replay: replayCommand(options) });
		else for (const one of opportunitiesOf(calls, this.#kinds)) this.#cover({ ...one, call: one.calls[0]! }, false);
	}

	async #tryState(state: DiskState): Promise<void> {
		const { recording } = this.#plan;
		const { trials, crash } = state;
		const recovery = await recover(recording, state, this.#environment);
		const { result } = recovery;
		this.#tried.states.push(crash.state.hash.slice(0, 12));
		if (result.kind === 'valid') {
			// A later slice gives each kill its whole run.
			for (const trial of trials) this.#cover(trial, trial.effect !== 'kill');
			const ids = secondCrashesOf(recording, state, recovery, this.#kinds).map(({ id }) => id);
			if (ids.length > 0) this.#tried.secondCrashes = ids;
		} else if (result.kind === 'invalid') {
			// If the last trial of a state fails, the search for the earliest cause covers the others.
			const last = trials.at(-1)!;
			const hasVerdict = (await this.#failures.explain(last, result)) || (await this.#tryInWholeRun(last));
			for (const trial of trials) this.#cover(trial, hasVerdict);
		} else for (const trial of trials) this.#cover(trial, await this.#tryInWholeRun(trial));
	}

	/** Returns whether the trial has a verdict. */
	async #tryInWholeRun(trial: Trial): Promise<boolean> {
		const faults = [faultOf(trial)];
		const quick = await this.#quick(faults);
		this.#tried.runs++;
		return this.#hasVerdict(faults, quick.kind === 'invalid' ? await this.#failures.judge(trial, quick) : quick);
	}

	/** A run with little patience. If that leaves it without a verdict, an ordinary run decides. */
	async #quick(faults: readonly PlaceFault[]): Promise<TrialResult> {
		const result = await this.#run(faults, patienceFor(this.#plan.recording));
		return result.kind === 'undecided' ? this.#run(faults, undefined) : result;
	}

	#run(faults: readonly PlaceFault[], patience: RunEnvironment['patience']): Promise<TrialResult> {
		const environment = { ...this.#environment, patience };
		return runTest(this.#optionsOf(faults), environment).then(resultOfRun, (error) =>
			resultOfError(error, environment),
		);
	}

	#optionsOf(faults: readonly PlaceFault[]): TestOptions {
		return { ...this.#plan.recording.options, schedule: faults.map(statementOf).join('; ') };
	}

	#hasVerdict(faults: readonly PlaceFault[], result: TrialResult): boolean {
		if (result.kind !== 'undecided') return true;
		this.#tried.undecided.push({ reason: result.reason, replay: replayCommand(this.#optionsOf(faults)) });
		return false;
	}

	#cover({ call: { node, at, details }, effect }: Trial, isTried: boolean): void {
		const { occurrence: _, ...place } = at;
		const sender = isConnectionEffect(effect) && { sender: node };
		const effects = [effect];
		this.#tried.places.push({ ...place, ...sender, stack: details.stack, effects, tried: isTried ? effects : [] });
	}
}
