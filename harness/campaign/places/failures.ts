import {
	describeFaultAtPlace,
	type EffectKind,
	isSameFailure,
	type PlaceFailure,
	type PlaceFault,
	type PlacePhase,
	type PlaceReport,
	type PlaceSlice,
	type Signature,
	type TestOptions,
} from '../../model/index.ts';
import { type Cause, earliestCause, milderThan } from './earliest.ts';
import type { Recording } from './recording.ts';
import { type Invalid, shows, type TrialResult } from './trial-result.ts';
import { faultOf } from './trials.ts';

/** Repeats a recording with faults at places. */
export interface Runs {
	readonly recording: Recording;
	optionsOf(faults: readonly PlaceFault[]): TestOptions;
	/** The result of a run with little patience. `invalid` is only a suspicion. */
	quick(faults: readonly PlaceFault[]): Promise<TrialResult>;
	verdict(faults: readonly PlaceFault[]): Promise<TrialResult>;
}

interface OpenFailure extends PlaceFailure {
	readonly others: string[];
}

/**
 * Confirms the suspicions of a slice, and attributes each to its earliest cause. The suspicions of one bug lead to the same runs, which
 * the cache has after the first time. So no slice needs to know what the others have found.
 */
export class Failures {
	suspect: PlaceReport['suspect'];
	readonly #runs: Runs;
	readonly #kinds: readonly EffectKind[];
	readonly #announced: readonly string[] | undefined;
	readonly #all: OpenFailure[] = [];
	/** The failure of the recording itself. It explains every trial with the same anomalies. */
	readonly #ofRecording: OpenFailure | undefined;

	constructor(runs: Runs, { kinds, announced }: Pick<PlaceSlice, 'kinds' | 'announced'>) {
		this.#announced = announced;
		this.#runs = runs;
		this.#kinds = kinds;
		const { options, result } = runs.recording;
		if (result.kind === 'invalid') this.#ofRecording = this.#push({ options }, result);
	}

	list(): readonly PlaceFailure[] {
		return this.#all;
	}

	/** Tries to explain a failed recovery without a whole run of its own trial: by the recording, or by a milder crash at its call. */
	async explain(trial: Cause, suspicion: Invalid): Promise<boolean> {
		if (this.#isOfRecording(trial, suspicion)) return true;
		for (const milder of milderThan(trial, { calls: this.#runs.recording.calls, kinds: this.#kinds })) {
			const result = await this.#runs.quick([faultOf(milder)]);
			if (result.kind === 'invalid' && this.#newIn(suspicion).every((one) => shows(result, one)))
				return this.#attribute(trial, milder, result);
		}
		return false;
	}

	/** Decides about a trial whose quick run has failed. Returns its verdict. */
	async judge(trial: Cause, suspicion: Invalid): Promise<TrialResult> {
		if (this.#isOfRecording(trial, suspicion) || (await this.#attribute(trial, trial, suspicion))) return suspicion;
		return this.#judgeAlone([faultOf(trial)]);
	}

	/** The same for a run with two crashes. The second one is to blame only if the first one alone does no harm. */
	async judgeSecond(faults: readonly [PlaceFault, PlaceFault], suspicion: Invalid): Promise<TrialResult> {
		if (this.#newIn(suspicion).length === 0) return suspicion;
		const isFirstEnough = this.#isAlike(await this.#runs.quick([faults[0]]), suspicion);
		return this.#judgeAlone(isFirstEnough ? [faults[0]] : faults);
	}

	#isOfRecording(trial: Cause, suspicion: Invalid): boolean {
		if (this.#newIn(suspicion).length > 0) return false;
		this.#ofRecording?.others.push(describeFaultAtPlace(faultOf(trial)));
		return true;
	}

	/** Lists a trial under the earliest cause of a failed quick run. Returns false if an ordinary run does not confirm that cause. */
	async #attribute(trial: Cause, failed: Cause, suspicion: Invalid): Promise<boolean> {
		const { type } = this.#newIn(suspicion)[0]!;
		if (this.#announced?.includes(type) === false) {
			this.suspect = { options: this.#runs.optionsOf([faultOf(failed)]), fault: faultOf(failed), type };
			return true;
		}
		const fails = async (cause: Cause): Promise<boolean> => {
			const result = await this.#runs.quick([faultOf(cause)]);
			if (result.kind !== 'invalid' || !this.#isAlike(result, suspicion)) return false;
			return !isOtherBug([cause.call.at.phase, result], [failed.call.at.phase, suspicion]);
		};
		const earliest = await earliestCause(failed, { calls: this.#runs.recording.calls, kinds: this.#kinds, fails });
		const failure = await this.#confirm([faultOf(earliest)]);
		// A behavior to review must not stand for a trial that may have an anomaly.
		if (failure === undefined || (failure.toReview && !suspicion.isToReview)) return false;
		failure.others.push(describeFaultAtPlace(faultOf(trial)));
		return true;
	}

	async #judgeAlone(faults: readonly PlaceFault[]): Promise<TrialResult> {
		await this.#confirm(faults);
		return this.#runs.verdict(faults);
	}

	/** Adds a failure if an ordinary run with these faults has an anomaly that the recording lacks. */
	async #confirm(faults: readonly PlaceFault[]): Promise<OpenFailure | undefined> {
		const verdict = await this.#runs.verdict(faults);
		if (verdict.kind !== 'invalid' || this.#newIn(verdict).length === 0) return undefined;
		return this.#push({ options: this.#runs.optionsOf(faults), fault: faults.at(-1)! }, verdict);
	}

	#isAlike(result: TrialResult, suspicion: Invalid): boolean {
		return this.#newIn(suspicion).some((one) => shows(result, one));
	}

	#newIn({ signatures }: Invalid): readonly Signature[] {
		return this.#ofRecording === undefined
			? signatures
			: signatures.filter((one) => !shows(this.#runs.recording.result, one));
	}

	#push(run: Pick<PlaceFailure, 'options' | 'fault'>, verdict: Invalid): OpenFailure {
		const { traceHash } = verdict;
		const { type } = this.#newIn(verdict)[0]!;
		const toReview = verdict.isToReview && this.#newIn(verdict).flatMap(({ behavior }) => behavior ?? []);
		const failure = { ...run, type, ...(toReview && { toReview }), ...(traceHash && { traceHash }), others: [] };
		this.#all.push(failure);
		return failure;
	}
}

type PhaseAndResult = readonly [PlacePhase, Invalid];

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
