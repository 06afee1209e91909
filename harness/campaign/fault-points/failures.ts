import {
	describeTriggeredFault,
	type EffectKind,
	type FaultAtPoint,
	type FaultPointFailure,
	type FaultPointPhase,
	type FaultPointReport,
	isSameFailure,
	type Signature,
	type TestOptions,
	type TrialBatch,
} from '../../model/index.ts';
import { earliestCause, type FaultAtCall, milderThan } from './earliest.ts';
import type { Recording } from './recording.ts';
import { type Invalid, shows, type TrialResult } from './trial-result.ts';
import { faultOf } from './trials.ts';

/** Repeats a recording with triggered faults. */
export interface RecordingRuns {
	readonly recording: Recording;
	optionsOf(faults: readonly FaultAtPoint[]): TestOptions;
	/** The result of a run with little patience. `invalid` is only a suspected failure. */
	quick(faults: readonly FaultAtPoint[]): Promise<TrialResult>;
	verdict(faults: readonly FaultAtPoint[]): Promise<TrialResult>;
}

interface OpenFailure extends FaultPointFailure {
	readonly others: string[];
}

/**
 * Confirms the suspected failures of a batch, and attributes each to its earliest cause. The suspected failures of one bug lead to the same runs, which
 * the cache has after the first time. So no batch needs to know what the others have found.
 */
export class Failures {
	suspect: FaultPointReport['suspect'];
	readonly #runs: RecordingRuns;
	readonly #kinds: readonly EffectKind[];
	readonly #announced: readonly string[] | undefined;
	readonly #all: OpenFailure[] = [];
	/** The failure of the recording itself. It explains every trial with the same anomalies. */
	readonly #ofRecording: OpenFailure | undefined;

	constructor(runs: RecordingRuns, { kinds, announced }: Pick<TrialBatch, 'kinds' | 'announced'>) {
		this.#announced = announced;
		this.#runs = runs;
		this.#kinds = kinds;
		const { options, result } = runs.recording;
		if (result.kind === 'invalid') this.#ofRecording = this.#push({ options }, result);
	}

	list(): readonly FaultPointFailure[] {
		return this.#all;
	}

	/** Tries to explain a failed recovery without a whole run of its own trial: by the recording, or by a milder crash at its call. */
	async explain(trial: FaultAtCall, suspected: Invalid): Promise<boolean> {
		if (this.#isOfRecording(trial, suspected)) return true;
		for (const milder of milderThan(trial, { calls: this.#runs.recording.calls, kinds: this.#kinds })) {
			const result = await this.#runs.quick([faultOf(milder)]);
			if (result.kind === 'invalid' && this.#newIn(suspected).every((one) => shows(result, one)))
				return this.#attribute(trial, milder, result);
		}
		return false;
	}

	/** Decides about a trial whose quick run has failed. Returns its verdict. */
	async judge(trial: FaultAtCall, suspected: Invalid): Promise<TrialResult> {
		if (this.#isOfRecording(trial, suspected) || (await this.#attribute(trial, trial, suspected))) return suspected;
		return this.#judgeAlone([faultOf(trial)]);
	}

	/** The same for a run with two crashes. The second one is to blame only if the first one alone does no harm. */
	async judgeSecond(faults: readonly [FaultAtPoint, FaultAtPoint], suspected: Invalid): Promise<TrialResult> {
		if (this.#newIn(suspected).length === 0) return suspected;
		const isFirstEnough = this.#isAlike(await this.#runs.quick([faults[0]]), suspected);
		return this.#judgeAlone(isFirstEnough ? [faults[0]] : faults);
	}

	#isOfRecording(trial: FaultAtCall, suspected: Invalid): boolean {
		if (this.#newIn(suspected).length > 0) return false;
		this.#ofRecording?.others.push(describeTriggeredFault(faultOf(trial)));
		return true;
	}

	/** Lists a trial under the earliest cause of a failed quick run. Returns false if an ordinary run does not confirm that cause. */
	async #attribute(trial: FaultAtCall, failed: FaultAtCall, suspected: Invalid): Promise<boolean> {
		const { type } = this.#newIn(suspected)[0]!;
		if (this.#announced?.includes(type) === false) {
			this.suspect = { options: this.#runs.optionsOf([faultOf(failed)]), fault: faultOf(failed), type };
			return true;
		}
		const fails = async (cause: FaultAtCall): Promise<boolean> => {
			const result = await this.#runs.quick([faultOf(cause)]);
			if (result.kind !== 'invalid' || !this.#isAlike(result, suspected)) return false;
			return !isOtherBug([cause.call.at.phase, result], [failed.call.at.phase, suspected]);
		};
		const earliest = await earliestCause(failed, { calls: this.#runs.recording.calls, kinds: this.#kinds, fails });
		const failure = await this.#confirm([faultOf(earliest)]);
		// A behavior to review must not stand for a trial that may have an anomaly.
		if (failure === undefined || (failure.toReview && !suspected.isToReview)) return false;
		failure.others.push(describeTriggeredFault(faultOf(trial)));
		return true;
	}

	async #judgeAlone(faults: readonly FaultAtPoint[]): Promise<TrialResult> {
		await this.#confirm(faults);
		return this.#runs.verdict(faults);
	}

	/** Adds a failure if an ordinary run with these faults has an anomaly that the recording lacks. */
	async #confirm(faults: readonly FaultAtPoint[]): Promise<OpenFailure | undefined> {
		const verdict = await this.#runs.verdict(faults);
		if (verdict.kind !== 'invalid' || this.#newIn(verdict).length === 0) return undefined;
		return this.#push({ options: this.#runs.optionsOf(faults), fault: faults.at(-1)! }, verdict);
	}

	#isAlike(result: TrialResult, suspected: Invalid): boolean {
		return this.#newIn(suspected).some((one) => shows(result, one));
	}

	#newIn({ signatures }: Invalid): readonly Signature[] {
		return this.#ofRecording === undefined
			? signatures
			: signatures.filter((one) => !shows(this.#runs.recording.result, one));
	}

	#push(run: Pick<FaultPointFailure, 'options' | 'fault'>, verdict: Invalid): OpenFailure {
		const { traceHash } = verdict;
		const { type } = this.#newIn(verdict)[0]!;
		const toReview = verdict.isToReview && this.#newIn(verdict).flatMap(({ behavior }) => behavior ?? []);
		const failure = { ...run, type, ...(toReview && { toReview }), ...(traceHash && { traceHash }), others: [] };
		this.#all.push(failure);
		return failure;
	}
}

type PhaseAndResult = readonly [FaultPointPhase, Invalid];

/**
 * Many programs do not survive a crash while they create their files. That bug loses no data, and must not hide one in the same file
 * that does. So a failed first start explains a later failure only if the program reports the same error.
 */
function isOtherBug([phase, result]: PhaseAndResult, [laterPhase, later]: PhaseAndResult): boolean {
	const [start, laterStart] = [result, later].map(({ signatures }) =>
		signatures.find(({ error }) => error !== undefined),
	);
	return phase === 'first-start' && laterPhase !== 'first-start' && !isSameFailure(start, laterStart, 'error');
}
