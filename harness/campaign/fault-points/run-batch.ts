import { type RunEnvironment, runTest } from '../../controller/run-test.ts';
import {
	type CoveredFaultPoint,
	type EffectKind,
	type FaultAtPoint,
	type FaultPointFailure,
	type FaultPointReport,
	isConnectionEffect,
	kindsOfTrials,
	mergeFaultPoints,
	statementOf,
	type TestOptions,
	type TrialBatch,
	type UndecidedTrial,
} from '../../model/index.ts';
import { replayCommand } from '../../model/run/replay-command.ts';
import { type BatchPlan, planBatch } from './batches.ts';
import { Failures } from './failures.ts';
import { type DiskState, faultsOfBoth, recover, secondCrashesOf, statesOf } from './filter.ts';
import { patienceFor, type Recording, record } from './recording.ts';
import { resultOfError, resultOfRun, type TrialResult } from './trial-result.ts';
import { faultOf, opportunitiesOf, type Trial } from './trials.ts';

type Results = Omit<FaultPointReport, 'options' | 'project' | keyof TrialBatch>;

interface Tried {
	readonly faultPoints: CoveredFaultPoint[];
	readonly states: string[];
	runs: number;
	readonly failures: FaultPointFailure[];
	readonly undecided: UndecidedTrial[];
	secondCrashes?: readonly string[];
	suspect?: NonNullable<FaultPointReport['suspect']>;
}

/**
 * Runs a batch. Stores nothing: the campaign repeats each new failure as an ordinary run. The environment's cache keeps the
 * recordings, their states and the runs that later batches need again.
 *
 * @param options the first recording. The others have the following seeds
 */
export async function runBatch(options: TestOptions, batch: TrialBatch, environment: RunEnvironment): Promise<Results> {
	const tried: Tried = { faultPoints: [], states: [], runs: 0, failures: [], undecided: [] };
	const kinds = kindsOfTrials(options, batch);
	if (kinds.length === 0) return { ...tried, isLast: true };
	const recordingOf = (number: number): Promise<Recording> =>
		record(recordingOptions(options, number, kinds), environment);
	const obstacle = obstacleIn(await recordingOf(0));
	if (obstacle !== undefined) return { ...tried, isLast: true, obstacle };

	const plan = await planBatch(batch.index, kinds, recordingOf);
	if (plan !== undefined) await new BatchRun(plan, { ...batch, kinds }, environment, tried).run();
	if (batch.second !== undefined && tried.suspect === undefined) {
		const first = await planBatch(batch.second.after, kinds, recordingOf);
		await new BatchRun(first!, { ...batch, kinds }, environment, tried).crashAgain(batch.second.id);
	}
	return { ...tried, isLast: plan === undefined, faultPoints: mergeFaultPoints(tried.faultPoints) };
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

class BatchRun {
	readonly #plan: BatchPlan;
	readonly #kinds: readonly EffectKind[];
	readonly #environment: RunEnvironment;
	readonly #tried: Tried;
	readonly #failures: Failures;

	constructor(plan: BatchPlan, batch: TrialBatch, environment: RunEnvironment, tried: Tried) {
		this.#plan = plan;
		this.#kinds = batch.kinds;
		this.#environment = environment;
		this.#tried = tried;
		this.#failures = new Failures(
			{
				recording: plan.recording,
				optionsOf: (faults) => this.#optionsOf(faults),
				quick: (faults) => this.#quick(faults),
				verdict: (faults) => this.#run(faults, undefined),
			},
			batch,
		);
	}

	async run(): Promise<void> {
		const { trial, crashGroup } = this.#plan;
		const state = await this.#state();
		if (trial === undefined) this.#listFaultPoints();
		else if (state === undefined) this.#cover(trial, await this.#tryInWholeRun(trial));
		// The first batch with a state stands for the others.
		else if (crashGroup!.find((one) => state.trials.includes(one)) === trial) await this.#tryState(state);
		if (this.#failures.suspect !== undefined) this.#tried.suspect = this.#failures.suspect;
		this.#tried.failures.push(...this.#failures.list());
	}

	/** Tries a crash in the recovery from the state of the plan's trial. */
	async crashAgain(id: string): Promise<void> {
		const { recording } = this.#plan;
		const state = (await this.#state())!;
		const recovery = await recover(recording, state, this.#environment);
		const second = secondCrashesOf(recording, state, recovery, this.#kinds).find((one) => one.id === id);
		if (second === undefined)
			throw new Error('The run is not deterministic: the same recovery reached other fault points');
		const faults = faultsOfBoth(recording, state.trials.at(-1)!, second.trial);
		const quick = await this.#quick(faults);
		const result = quick.kind === 'invalid' ? await this.#failures.judgeSecond(faults, quick) : quick;
		this.#tried.runs++;
		this.#cover(second.trial, this.#hasVerdict(faults, result));
		this.#tried.failures.push(...this.#failures.list());
	}

	async #state(): Promise<DiskState | undefined> {
		const { recording, trial, crashGroup } = this.#plan;
		return (
			crashGroup &&
			(await statesOf(recording, crashGroup, this.#environment)).find(({ trials }) => trials.includes(trial!))
		);
	}

	#listFaultPoints(): void {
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
			// A later batch gives each kill its whole run.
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
	async #quick(faults: readonly FaultAtPoint[]): Promise<TrialResult> {
		const result = await this.#run(faults, patienceFor(this.#plan.recording));
		return result.kind === 'undecided' ? this.#run(faults, undefined) : result;
	}

	#run(faults: readonly FaultAtPoint[], patience: RunEnvironment['patience']): Promise<TrialResult> {
		const environment = { ...this.#environment, patience };
		return runTest(this.#optionsOf(faults), environment).then(resultOfRun, (error) =>
			resultOfError(error, environment),
		);
	}

	#optionsOf(faults: readonly FaultAtPoint[]): TestOptions {
		return { ...this.#plan.recording.options, schedule: faults.map(statementOf).join('; ') };
	}

	#hasVerdict(faults: readonly FaultAtPoint[], result: TrialResult): boolean {
		if (result.kind !== 'undecided') return true;
		this.#tried.undecided.push({ reason: result.reason, replay: replayCommand(this.#optionsOf(faults)) });
		return false;
	}

	#cover({ call: { node, at, details }, effect }: Trial, isTried: boolean): void {
		const { occurrence: _, ...faultPoint } = at;
		const sender = isConnectionEffect(effect) && { sender: node };
		const effects = [effect];
		this.#tried.faultPoints.push({
			...faultPoint,
			...sender,
			stack: details.stack,
			effects,
			tried: isTried ? effects : [],
		});
	}
}
