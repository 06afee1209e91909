import { type Anomaly, lateItem, usualRecoveryMs } from '../../../model/index.ts';
import { formatSeconds } from '../../../model/support/words.ts';
import { postponementMsOf } from '../../drive/deadline.ts';
import type { Waited } from '../../drive/eventually.ts';
import type { RecordedRun } from '../../execute/execute.ts';
import { type ReviewFinding, toReview } from '../finding.ts';

/** The finding for a condition that was met late. */
export function late(
	checker: string,
	subject: string,
	{ unmetMs, tookMs }: Omit<Waited, 'isMet'>,
	anomaly: Anomaly,
): ReviewFinding {
	return { ...toReview(checker, lateItem(subject, tookMs, anomaly)), late: { subject, unmetMs } };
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
): readonly ReviewFinding[] {
	const unmetMs = waited.unmetMs - (postponementMsOf(run) ?? 0);
	if (!waited.isMet || unmetMs <= Math.max(usualRecoveryMs, run.test.expectedRecoveryMs)) return [];
	const anomaly = {
		type: 'late-work',
		message: `${event} only after ${formatSeconds(waited.tookMs * 1e6)} without progress, although no fault was active.`,
		meaning: 'Background work was done, but only after a long wait.',
		operations: [],
	};
	return [late(checker, subject, { ...waited, unmetMs }, anomaly)];
}
