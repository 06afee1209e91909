/** Decides what probes have shown, by the new operations that followed them. See `new-operations.ts`. */
import { type Anomaly, isFinalRead } from '../../../model/index.ts';
import { listOf } from '../../../model/support/words.ts';
import type { RecordedRun } from '../../execute/execute.ts';
import {
	hasFailed,
	isAnswered,
	isServed,
	isTurnedAway,
	kindAtNode,
	mayBeRefusal,
	type NewAttempt,
	symptomOf,
} from '../../recover/attempts.ts';
import { ErrorBaseline, hasSymptom, isMoreFrequent, rateOf, significance } from '../../recover/baseline.ts';
import {
	endedByDuplicates,
	isOutage,
	lastEndOf,
	nodesOf,
	type ProbedFailure,
	sampleOf,
	shownOnlyByProbes,
} from '../../recover/new-operations.ts';
import { attemptsOf, withoutFaults } from '../control-runs.ts';
import { type RunFinding, toReview } from '../finding.ts';
import { causeOf, errorsOf, evidenceOf, lastInjection } from './describe-outage.ts';
import { freshStartWith, sinceFirstServed } from './fresh-start.ts';

const checker = 'recovery';
/** A fresh start gets this many operations twice, because ordinary errors may hit some of them. */
const repeatedMax = 20;
const reasons = {
	newOnesWork:
		'Only repeated operations kept failing, and new ones worked after the wait. The system may store its responses or reject duplicates. A longer --recovery shows when it recovers',
	oldOnesWork:
		'Repeated operations end as they did at first, so the system may store its responses. The workload had no new operation of this kind',
	noOthers:
		'Only repeated operations show it, and the system may store its responses. The workload had no other operation of this kind',
	duplicatesFail:
		"Without faults, a repeated operation fails in this way too, so the probes prove nothing. Return `outcome: 'refused'` for a duplicate from the client, or pass a longer --recovery",
} as const;

type Findings = readonly RunFinding[];

/**
 * Returns `accused` if any of these endless failures is more than a failure of duplicates.
 *
 * @param doubtful the item to review for one of the others
 */
export function unlessOnlyDuplicatesFail<Failure extends ProbedFailure>(
	[failure, ...others]: readonly Failure[],
	accused: Findings,
	doubtful: (failure: Failure, reason: string) => RunFinding,
	run: RecordedRun,
	items: Findings = [],
): Findings {
	if (failure === undefined) return items;
	const cleared = (reason: string): Findings =>
		unlessOnlyDuplicatesFail(others, accused, doubtful, run, [...items, doubtful(failure, reason)]);
	const recovery = run.recovery!;
	const isSampled = shownOnlyByProbes(recovery).some(({ failed }) => failed === failure.failed);
	const { newAttempts, repeatedSuccesses } = isSampled ? recovery : {};
	const ofNew = sampleOf(failure, newAttempts);
	if (ofNew.length > 0)
		return bySample(failure, ofNew, (works) => (works ? cleared(reasons.newOnesWork) : accused), run);
	const unlessAllFail = () => byFreshStart(failure, accused, () => cleared(reasons.duplicatesFail), run);
	if (!isSampled || isFinalRead(failure.failed[0].f)) return unlessAllFail();
	const ofOld = sampleOf(failure, repeatedSuccesses);
	if (ofOld.length === 0) return cleared(reasons.noOthers);
	return bySample(failure, ofOld, (works) => (works ? cleared(reasons.oldOnesWork) : unlessAllFail()), run);
}

/** Concludes from whether the sample is free of the failure, apart from the errors of a run without faults. */
function bySample(
	failure: ProbedFailure,
	sample: readonly NewAttempt[],
	conclude: (works: boolean) => Findings,
	run: RecordedRun,
): Findings {
	if (isOutage(failure)) return conclude(sample.some((one) => endsOutage(one, failure)));
	const rate = rateOf(failure.symptom, sample);
	if (rate.errors === 0) return conclude(true);
	if (!isMoreFrequent(failure.probes, rate, significance)) return conclude(false);
	return withBaseline(failure, run, (baseline) => conclude(baseline.hasBurstOf(failure, significance, rate)));
}

/** Probes may have ended a failure only because they were duplicates. */
export function answeredDuplicates(run: RecordedRun): Findings {
	if (run.recovery === undefined) return [];
	return endedByDuplicates(run.recovery).flatMap((failure) => {
		const sample = sampleOf(failure, run.recovery!.newAttempts);
		const errors = sample.filter((one) => hasFailed(one) && one.outcome !== 'redirected' && !mayBeRefusal(one));
		if (errors.length === 0) return [];
		const { kind, failed } = failure;
		const scope = nodesOf(failure).length > 1 ? ({ scope: 'cluster' } as const) : {};
		return withBaseline(failure, run, (baseline) => {
			const isUsual = (symptom: string): boolean => {
				const returned = { type: 'returned', kind, symptom, failed, among: sample.length, ...scope };
				return baseline.hasBurstOf(returned, significance, rateOf(symptom, sample));
			};
			const symptom = [...new Set(errors.map(symptomOf))].find((one) => !isUsual(one));
			return symptom === undefined ? [] : [stillFailing(failure, symptom, sample, run)];
		});
	});
}

function endsOutage(attempt: NewAttempt, { failed }: ProbedFailure): boolean {
	return isServed(attempt) || (isAnswered(attempt) && !failed.some((one) => symptomOf(one) === symptomOf(attempt)));
}

/** Where the workload has no new operations, a fresh start shows whether the system fails all duplicates in this way. */
function byFreshStart(failure: ProbedFailure, accused: Findings, cleared: () => Findings, run: RecordedRun): Findings {
	const latest = failure.failed.at(-1)!;
	const last = lastEndOf(failure);
	const operations = sinceFirstServed(latest, run).slice(1).slice(-repeatedMax);
	const hadNoEffect = latest.type === 'fail' && last.type === 'fail';
	if (operations.length === 0 || hadNoEffect || isTurnedAway(last)) return accused;
	const twice = operations.flatMap((one) => [one, one]);
	const conclude = (control: RecordedRun | Error): Findings => {
		const answers = attemptsOf(control)
			.filter((one) => kindAtNode(one) === kindAtNode(latest))
			.slice(-twice.length);
		const duplicates = answers.filter((_, i) => i % 2 === 1 && isServed(answers[i - 1]!));
		const failAlike = duplicates.length > 0 && duplicates.every((one) => hasSymptom(one, symptomOf(last)));
		return failAlike ? cleared() : accused;
	};
	return [{ checker, level: 'open', control: freshStartWith(twice, latest, run), conclude }];
}

/** Concludes from the errors of a run without faults. If this is one, its attempts before the failure are the standard. */
function withBaseline(
	{ failed }: ProbedFailure,
	run: RecordedRun,
	concludeFrom: (baseline: ErrorBaseline) => Findings,
): Findings {
	if (run.faults.length === 0) return concludeFrom(new ErrorBaseline(run.attempts, failed[0].from));
	const conclude = (control: RecordedRun | Error): Findings => concludeFrom(new ErrorBaseline(attemptsOf(control)));
	return [{ checker, level: 'open', control: withoutFaults(run), conclude }];
}

function stillFailing(
	{ kind, failed }: ProbedFailure,
	symptom: string,
	sample: readonly NewAttempt[],
	run: RecordedRun,
): RunFinding {
	const nodes = listOf([...new Set(failed.map(({ node }) => node))]);
	const summary = `\`${kind}\` failed at ${nodes} until the clients stopped: ${errorsOf(failed, run)}.`;
	const anomaly: Anomaly = {
		type: 'no-recovery',
		message: `${summary} ${causeOf(lastInjection(run.faults), run)}`,
		summary,
		...evidenceOf(failed),
		at: { timeNanos: failed[0].from },
	};
	const { errors, attempts } = rateOf(symptom, sample);
	const reason = `Only repeated operations worked again. When the recovery was due, ${errors} of ${attempts} new ones still failed. A longer --recovery shows whether the errors end`;
	return toReview(checker, { behavior: `errors of ${kind} without end: ${symptom}`, anomaly, reason });
}
