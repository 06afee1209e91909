import { recordScenario } from '../../../controller/plan/scenario/record-scenario.ts';
import { AbortedError, type RunEnvironment, runTest } from '../../../controller/run-test.ts';
import { type RunRecord, type Signature, showsFailure, signedAnomalies } from '../../../model/index.ts';
import type { Candidate } from './candidate.ts';
import type { ReproductionRate } from './reproduction-rate.ts';

export interface RepeatedRun {
	readonly run: RunRecord;
	/** The run shows the requested failure. */
	readonly shows: boolean;
}

export interface RepeatOptions {
	readonly times: number;
	/** The failure to find; any if undefined. */
	readonly signature: Signature | undefined;
	/** Ends the repetitions early if it returns true. */
	isEnough?(rate: ReproductionRate): boolean;
	/** Called after each repetition. */
	onProgress?(share: ReproductionRate): void;
}

/** Converts the events of a run to a scenario that repeats them. */
export function candidateOf(run: RunRecord): Candidate {
	const scenario = run.options.scenario ?? recordScenario(run);
	return { ...run.options, nemeses: [], scenario };
}

/**
 * Repeats the operations and faults of a run outside the simulation, at the same times, `times` times. Each
 * repetition may have a different result. After an interruption it returns the repetitions so far.
 */
export async function repeat(
	candidate: Candidate,
	environment: RunEnvironment,
	{ times, signature, isEnough, onProgress }: RepeatOptions,
): Promise<readonly RepeatedRun[]> {
	const repetitions: RepeatedRun[] = [];
	const checkers = signature && [signature.checker];
	while (repetitions.length < times && isEnough?.(reproductionRateOf(repetitions)) !== true) {
		try {
			const run = await runTest(candidate, { ...environment, ...(checkers && { checkers }) });
			const shows =
				signature === undefined ? signedAnomalies(run).length > 0 : showsFailure(run, signature, 'operation');
			repetitions.push({ run, shows });
		} catch (error) {
			if (error instanceof AbortedError && repetitions.length > 0) break;
			throw error;
		}
		onProgress?.(reproductionRateOf(repetitions));
	}
	return repetitions;
}

export function reproductionRateOf(repetitions: readonly RepeatedRun[]): ReproductionRate {
	return { shown: repetitions.filter(({ shows }) => shows).length, runs: repetitions.length };
}
