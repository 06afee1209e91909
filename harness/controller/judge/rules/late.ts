import { type Anomaly, lateItem, usualRecoveryMs } from '../../../model/index.ts';
import { formatSeconds } from '../../../model/support/words.ts';
import { expectedRecoveryMsOf, postponementMsOf } from '../../drive/deadline.ts';
import type { Waited } from '../../drive/eventually.ts';
import type { RecordedRun } from '../../execute/execute.ts';
import { type DecidedFinding, type ReviewFinding, toReview, unknown, valid } from '../finding.ts';

/** A wait that has ended before its deadline shows neither that the condition is met, nor that it never is. */
export function abandonedWait({ abandonedWait: wait }: RecordedRun): readonly DecidedFinding[] {
	if (wait === undefined) return [];
	if (wait.error.reason === 'already-invalid') return [unknown(wait.step, wait.error.message)];
	const anomaly = {
		type: 'possible-livelock',
		message: `${wait.error.message}.`,
		meaning: 'The nodes keep working, but the system has not recovered so far.',
		operations: [],
	};
	const reason = 'The system might still recover before the deadline';
	return [
		toReview(wait.step, { behavior: 'possible livelock', anomaly, reason }),
		unknown(wait.step, 'the run has given up a wait, and skipped the checks after it'),
	];
}

/** The finding for a condition that was met late. */
export function late(
	checker: string,
	subject: string,
	{ unmetMs, tookMs, unmetSince }: Omit<Waited, 'isMet'>,
	anomaly: Anomaly,
): ReviewFinding {
	return {
		...toReview(checker, lateItem(subject, tookMs, anomaly)),
		late: { subject, unmetMs },
		periods: [{ from: unmetSince, to: unmetSince + unmetMs * 1e6 }],
	};
}

/**
 * Reports background work that has stalled for longer than a recovery may take, beyond what a wrong clock explains.
 *
 * @param event the beginning of a sentence: `The replicas agreed`
 */
export function ifLate(
	checker: string,
	subject: string,
	event: string,
	waited: Waited,
	run: RecordedRun,
): readonly DecidedFinding[] {
	const usualMs = Math.max(usualRecoveryMs, expectedRecoveryMsOf(run));
	if (!waited.isMet || waited.unmetMs <= usualMs) return [];
	const unmetMs = waited.unmetMs - (postponementMsOf(run) ?? 0);
	if (unmetMs <= usualMs) return ifPostponed(checker, event, waited, run);
	const anomaly = {
		type: 'late-work',
		message: `${describeStall(event, waited)}, although no fault was active.`,
		meaning: 'Background work was done, but only after a long wait.',
		operations: [],
	};
	return [{ ...late(checker, subject, waited, anomaly), late: { subject, unmetMs } }];
}

/** The remark for work that is in time only because a wrong clock has extended its deadline. */
export function ifPostponed(
	checker: string,
	event: string,
	waited: Waited,
	run: RecordedRun,
): readonly DecidedFinding[] {
	const postponedMs = postponementMsOf(run);
	if (!postponedMs) return [];
	const cause = `a clock had been wrong by ${formatSeconds(postponedMs * 1e6)}`;
	return [valid(checker, `${describeStall(event, waited)}, but ${cause}.`)];
}

function describeStall(event: string, { unmetMs }: Waited): string {
	return `${event} only after more than ${formatSeconds(unmetMs * 1e6)} without progress`;
}
