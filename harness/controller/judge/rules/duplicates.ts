/**
 * A probe repeats an operation. If that operation has had its effect, the probe is a duplicate. A working system may then fail it, and
 * a broken one may answer it.
 */
import { type Anomaly, usualRecoveryMs } from '../../../model/index.ts';
import { formatSeconds, listOf } from '../../../model/support/words.ts';
import { expectedRecoveryMsOf } from '../../drive/deadline.ts';
import type { RecordedRun } from '../../execute/execute.ts';
import {
	type AttemptEnd,
	groupBy,
	isServed,
	isTurnedAway,
	kindAtNode,
	type RecoveryAttempt,
	type SomeAttempts,
	symptomOf,
} from '../../recover/attempts.ts';
import { hasSymptom, isMoreFrequent, rateOf, significance } from '../../recover/baseline.ts';
import { attemptsOf, furtherLoadMsOf, withoutFaults } from '../control-runs.ts';
import { type RunFinding, toReview } from '../finding.ts';
import { causeOf, errorsOf, evidenceOf, lastInjection } from './describe-outage.ts';
import { freshStartWith, sinceFirstServed } from './fresh-start.ts';

const checker = 'recovery';
/** A fresh start gets this many operations twice, because ordinary errors may hit some of them. */
const repeatedMax = 20;

/** A failure that only probes have shown to last. */
export interface ProbedFailure {
	/** Its last attempt in the history. */
	readonly latest: RecoveryAttempt;
	/** How its last probe has ended. */
	readonly last: AttemptEnd;
}

export const mayBeDuplicates =
	"Without faults, a repeated operation fails in this way too, so the probes prove nothing. Return `outcome: 'refused'` for a duplicate from the client, or pass a longer --recovery";

/** Returns `doubtful` if a fresh start fails all duplicates as the probes have failed, and otherwise `accused`. */
export function unlessDuplicatesFail(
	[failure, ...others]: readonly ProbedFailure[],
	accused: readonly RunFinding[],
	doubtful: readonly RunFinding[],
	run: RecordedRun,
): readonly RunFinding[] {
	if (failure === undefined) return doubtful;
	const { latest, last } = failure;
	const operations = sinceFirstServed(latest, run).slice(1).slice(-repeatedMax);
	const hadNoEffect = latest.type === 'fail' && last.type === 'fail';
	if (operations.length === 0 || hadNoEffect || isTurnedAway(last)) return accused;
	const twice = operations.flatMap((one) => [one, one]);
	const conclude = (control: RecordedRun | Error): readonly RunFinding[] => {
		const answers = attemptsOf(control)
			.filter((one) => kindAtNode(one) === kindAtNode(latest))
			.slice(-twice.length);
		const duplicates = answers.filter((_, i) => i % 2 === 1 && isServed(answers[i - 1]!));
		const failAlike = duplicates.length > 0 && duplicates.every((one) => hasSymptom(one, symptomOf(last)));
		return failAlike ? unlessDuplicatesFail(others, accused, doubtful, run) : accused;
	};
	return [{ checker, level: 'open', control: freshStartWith(twice, latest, run), conclude }];
}

/** The first probes may have ended a failure only because they were duplicates. A longer run shows whether new operations work. */
export function answeredDuplicates(run: RecordedRun): readonly RunFinding[] {
	const { recovery, attempts, faults } = run;
	const loadEndedAt = attempts.at(-1)?.from;
	if (recovery?.hasRecovered !== true || faults.length === 0 || loadEndedAt === undefined) return [];
	const expectedNanos = expectedRecoveryMsOf(run) * 1e6;
	const doubtful = [...recovery.outages.filter(({ scope }) => scope !== 'key'), ...recovery.errors].filter(
		({ failed, endedAt, seenAt }) =>
			endedAt !== undefined && seenAt <= loadEndedAt + expectedNanos && failed.at(-1)!.type === 'info',
	);
	if (doubtful.length === 0 || furtherLoadMsOf(run) === undefined) return [];
	const dueAt = Math.max(recovery.from + expectedNanos, ...doubtful.map(({ seenAt }) => seenAt));
	const furtherLoadMs = Math.max(0, Math.ceil((dueAt - loadEndedAt) / 1e6)) + usualRecoveryMs;
	const conclude = (longer: RecordedRun | Error): readonly RunFinding[] =>
		doubtful.flatMap(({ failed }) => {
			if (longer instanceof Error) return [itemOf(failed, 'A longer run has ended with an error', run)];
			return ifStillFailing(
				failed,
				longer.attempts.filter(({ from }) => from > dueAt),
				run,
			);
		});
	return [{ checker, level: 'open', control: { ...run.spec, furtherLoadMs }, conclude }];
}

/** @param further the attempts of a longer run after the recovery was due */
function ifStillFailing(
	failed: SomeAttempts,
	further: readonly RecoveryAttempt[],
	run: RecordedRun,
): readonly RunFinding[] {
	const latest = failed.at(-1)!;
	const symptom = symptomOf(latest);
	const stream = further.filter((one) => kindAtNode(one) === kindAtNode(latest));
	const rate = rateOf(symptom, stream);
	if (rate.errors === 0) return [];
	const conclude = (control: RecordedRun | Error): readonly RunFinding[] => {
		const usual = attemptsOf(control).filter(({ kind }) => kind === latest.kind);
		const isBeyond = (atNode: SomeAttempts): boolean => isMoreFrequent(rate, rateOf(symptom, atNode), significance);
		if (!groupBy(usual, kindAtNode).every(isBeyond)) return [];
		const lasted = formatSeconds(stream.at(-1)!.from - run.recovery!.from);
		const reason = `Only repeated operations worked again. In a longer run, ${rate.errors} of ${rate.attempts} new ones still failed, until ${lasted} after the healing. A longer --recovery shows whether the errors end`;
		return [itemOf(failed, reason, run)];
	};
	return [{ checker, level: 'open', control: withoutFaults(run), conclude }];
}

function itemOf(failed: SomeAttempts, reason: string, run: RecordedRun): RunFinding {
	const latest = failed.at(-1)!;
	const nodes = listOf([...new Set(failed.map(({ node }) => node))]);
	const summary = `\`${latest.kind}\` failed at ${nodes} until the clients stopped: ${errorsOf(failed, run)}.`;
	const anomaly: Anomaly = {
		type: 'no-recovery',
		message: `${summary} ${causeOf(lastInjection(run.faults), run)}`,
		summary,
		...evidenceOf(failed),
		at: { timeNanos: failed[0].from },
	};
	return toReview(checker, { behavior: `errors of ${latest.kind} without end: ${symptomOf(latest)}`, anomaly, reason });
}
