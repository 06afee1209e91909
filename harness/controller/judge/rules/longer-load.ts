/** A history may end before the recovery is due. A run with a longer load then shows whether its last errors end in time. */
import { listOf } from '../../../model/support/words.ts';
import { expectedRecoveryMsOf } from '../../drive/deadline.ts';
import type { RecordedRun } from '../../execute/execute.ts';
import { isAnswered, isServed, kindAtNode, type RecoveryAttempt, symptomOf } from '../../recover/attempts.ts';
import { hasSymptom, longestPause, successesAgainst } from '../../recover/baseline.ts';
import { isError, type SuspectErrors } from '../../recover/suspect-errors.ts';
import { attemptsOf, furtherLoadMsOf, withLoadOf } from '../control-runs.ts';
import type { RunFinding } from '../finding.ts';
import { attemptsFrom, exceedBurstsOf } from './error-rates.ts';

const checker = 'recovery';

/** Refusals get no probes, so their item stays unless the longer run shows their end. */
export function unlessWarmUp(errors: SuspectErrors, item: RunFinding, run: RecordedRun): RunFinding {
	const { type, kind, symptom, failed, among } = errors;
	const { dueAt, furtherLoadMs } = recoveryOf(errors, run);
	if (type !== 'refused' || failed.at(-1)!.from >= dueAt || furtherLoadMsOf(run) === undefined) return item;
	// One further success keeps the rate below 1.
	const needed = successesAgainst({ errors: failed.length, attempts: among + 1 });
	// A rare kind of operation needs more time for its successes, so the load doubles while that brings further ones.
	const byLongerRun = (loadMs: number, earlierSuccesses: number): RunFinding => {
		const conclude = (longer: RecordedRun | Error): readonly RunFinding[] => {
			const whenDue = attemptsOf(longer).filter((one) => one.kind === kind && one.from >= dueAt);
			const successes = whenDue.filter(isServed).length;
			if (whenDue.some((one) => hasSymptom(one, symptom)) || successes <= earlierSuccesses) return [item];
			return successes >= needed ? [] : [byLongerRun(2 * loadMs, successes)];
		};
		return { checker, level: 'open', control: { ...run.spec, furtherLoadMs: loadMs }, conclude };
	};
	return byLongerRun(furtherLoadMs, 0);
}

/**
 * Reports errors that have ended with the clients if they go on for as long as the clients do. Most errors of a recovery end soon, so a
 * short prolongation comes first.
 *
 * @param judged the errors that last until the end of the history, and have their own findings
 * @param otherwise the findings if they end under load too
 */
export function ifOnlyUnderLoad(
	errors: SuspectErrors,
	judged: readonly SuspectErrors[],
	run: RecordedRun,
	report: (reason: string) => RunFinding,
	otherwise: readonly RunFinding[] = [],
): readonly RunFinding[] {
	const shortLoadMs = furtherLoadMsOf(run);
	const isFailure = failureTestOf(errors, judged);
	if (shortLoadMs === undefined || haveEnded(streamOf(errors, run), isFailure)) return otherwise;
	const { dueAt, furtherLoadMs } = recoveryOf(errors, run);
	const byLongerRun = (loadMs: number): RunFinding => {
		const conclude = (longer: RecordedRun | Error): readonly RunFinding[] => {
			if (longer instanceof Error) return [report('A longer run has ended with an error')];
			if (haveEnded(streamOf(errors, longer), isFailure)) return otherwise;
			if (loadMs < furtherLoadMs) return [byLongerRun(furtherLoadMs)];
			const whenDue = attemptsFrom(Math.max(dueAt, run.attempts.at(-1)!.from), errors.kind, longer);
			return whenDue.some(isFailure) ? [byControlRun(whenDue)] : otherwise;
		};
		return { checker, level: 'open', control: { ...run.spec, furtherLoadMs: loadMs, keepsRate: true }, conclude };
	};
	const byControlRun = (whenDue: readonly RecoveryAttempt[]): RunFinding => {
		const conclude = (control: RecordedRun | Error): readonly RunFinding[] => {
			if (control instanceof Error) return [report('A longer run without faults has ended with an error')];
			const symptoms = new Set(whenDue.filter(isFailure).map(symptomOf));
			const lasting = [...symptoms].filter((symptom) => exceedBurstsOf(control, { ...errors, symptom }, whenDue));
			if (lasting.length === 0) return otherwise;
			return [report(`They end when the clients stop. A longer run keeps failing with ${listOf(lasting)}`)];
		};
		return { checker, level: 'open', control: { ...withLoadOf(errors.failed, run), furtherLoadMs }, conclude };
	};
	return [byLongerRun(Math.min(furtherLoadMs, shortLoadMs))];
}

/** When the recovery is due, in nanoseconds, and the load with which the clients go on until then, and for as long again. */
function recoveryOf({ period }: SuspectErrors, run: RecordedRun): { dueAt: number; furtherLoadMs: number } {
	const recoveryMs = expectedRecoveryMsOf(run, period.from);
	return { dueAt: period.from + recoveryMs * 1e6, furtherLoadMs: 2 * Math.ceil(recoveryMs) };
}

/** A node may go on to fail in another way. */
function failureTestOf(errors: SuspectErrors, judged: readonly SuspectErrors[]): (attempt: RecoveryAttempt) => boolean {
	const ofStream = judged.filter(({ failed }) =>
		failed.some((one) => kindAtNode(one) === kindAtNode(errors.failed[0])),
	);
	const others = new Set(ofStream.map(({ symptom }) => symptom));
	return (attempt) => hasSymptom(attempt, errors.symptom) || (isError(attempt) && !others.has(symptomOf(attempt)));
}

/** The attempts of their kind at their node since the healing. The errors before the first answer are an outage, and are left out. */
function streamOf({ failed, period }: SuspectErrors, { attempts }: RecordedRun): readonly RecoveryAttempt[] {
	const healed = attempts.filter((one) => kindAtNode(one) === kindAtNode(failed[0]) && one.from >= period.from);
	return healed.slice(Math.max(0, healed.findIndex(isAnswered)));
}

/** Whether the successes since the last failure rule out the earlier rate, and a further burst. */
function haveEnded(stream: readonly RecoveryAttempt[], isFailure: (attempt: RecoveryAttempt) => boolean): boolean {
	const failed = stream.filter(isFailure);
	const end = stream.findLastIndex(isFailure) + 1;
	const successes = stream.slice(end).filter(isServed);
	// One further success keeps the rate below 1.
	if (successes.length < Math.max(1, successesAgainst({ errors: failed.length, attempts: end + 1 }))) return false;
	return successes.at(-1)!.from - successes[0]!.from >= 2 * longestPause(failed);
}
