/** A history may end before the recovery is due. A run with a longer load then shows whether its last errors end in time. */
import { expectedRecoveryMsOf } from '../../drive/deadline.ts';
import type { RecordedRun } from '../../execute/execute.ts';
import { isAnswered, isServed, kindAtNode, type RecoveryAttempt } from '../../recover/attempts.ts';
import { hasSymptom, rateOf, successesAgainst } from '../../recover/baseline.ts';
import type { SuspectErrors } from '../../recover/suspect-errors.ts';
import { attemptsOf, furtherLoadMsOf, withLoadOf } from '../control-runs.ts';
import type { RunFinding } from '../finding.ts';
import { attemptsFrom, exceedBurstsOf } from './error-rates.ts';

const checker = 'recovery';

/** Refusals get no probes, so their item stays unless the longer run shows their end. */
export function unlessWarmUp(errors: SuspectErrors, item: RunFinding, run: RecordedRun): RunFinding {
	const { type, kind, symptom, failed, among } = errors;
	if (type !== 'refused' || !canOutlastRecovery(errors, run)) return item;
	const { dueAt, furtherLoadMs } = recoveryOf(errors, run);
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
 * Reports errors that have ended during their probes if they go on for as long as the clients do. Most errors of a recovery end soon,
 * so a short prolongation comes first.
 */
export function ifOnlyUnderLoad(
	errors: SuspectErrors,
	run: RecordedRun,
	report: (reason: string) => RunFinding,
): readonly RunFinding[] {
	if (!canOutlastRecovery(errors, run) || haveEnded(errors, run)) return [];
	const { dueAt, furtherLoadMs } = recoveryOf(errors, run);
	const byLongerRun = (loadMs: number): RunFinding => {
		const conclude = (longer: RecordedRun | Error): readonly RunFinding[] => {
			if (longer instanceof Error) return [report('A longer run has ended with an error')];
			if (haveEnded(errors, longer)) return [];
			if (loadMs < furtherLoadMs) return [byLongerRun(furtherLoadMs)];
			const whenDue = attemptsFrom(dueAt, errors.kind, longer);
			return whenDue.some((one) => hasSymptom(one, errors.symptom)) ? [byControlRun(whenDue)] : [];
		};
		return { checker, level: 'open', control: { ...run.spec, furtherLoadMs: loadMs, keepsRate: true }, conclude };
	};
	const byControlRun = (whenDue: readonly RecoveryAttempt[]): RunFinding => {
		const conclude = (control: RecordedRun | Error): readonly RunFinding[] => {
			if (control instanceof Error) return [report('A longer run without faults has ended with an error')];
			if (!exceedBurstsOf(control, errors, whenDue)) return [];
			return [report('They end when the clients stop, but stay more frequent than without faults in a longer run')];
		};
		return { checker, level: 'open', control: { ...withLoadOf(errors.failed, run), furtherLoadMs }, conclude };
	};
	return [byLongerRun(Math.min(furtherLoadMs, furtherLoadMsOf(run)!))];
}

/** When the recovery is due, in nanoseconds, and the load with which the clients go on until then, and for as long again. */
function recoveryOf({ period }: SuspectErrors, run: RecordedRun): { dueAt: number; furtherLoadMs: number } {
	const recoveryMs = expectedRecoveryMsOf(run, period.from);
	return { dueAt: period.from + recoveryMs * 1e6, furtherLoadMs: 2 * Math.ceil(recoveryMs) };
}

/** Whether the history does not yet show that the errors are late, and a longer run may. */
function canOutlastRecovery(errors: SuspectErrors, run: RecordedRun): boolean {
	return errors.failed.at(-1)!.from < recoveryOf(errors, run).dueAt && furtherLoadMsOf(run) !== undefined;
}

/** Whether the clients of their node have had enough successes since the last such error to rule out the earlier rate. */
function haveEnded({ failed, symptom, period }: SuspectErrors, { attempts }: RecordedRun): boolean {
	const healed = attempts.filter((one) => kindAtNode(one) === kindAtNode(failed[0]) && one.from >= period.from);
	// The errors before the first answer are an outage, and say nothing about the rate.
	const stream = healed.slice(Math.max(0, healed.findIndex(isAnswered)));
	const end = stream.findLastIndex((one) => hasSymptom(one, symptom)) + 1;
	const { errors } = rateOf(symptom, stream);
	// One further success keeps the rate below 1.
	return stream.slice(end).filter(isServed).length >= successesAgainst({ errors, attempts: end + 1 });
}
