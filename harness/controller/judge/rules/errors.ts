/**
 * When no fault is active and a system has recovered, it must serve as it does without faults. Further errors are to review. They
 * are invalid if they never end, or break the user's limit.
 */
import { type Anomaly, changeOf } from '../../../model/index.ts';
import { countOf, formatSeconds, listOf } from '../../../model/support/words.ts';
import { expectedRecoveryMsOf } from '../../drive/deadline.ts';
import type { RecordedRun } from '../../execute/execute.ts';
import { mayBeRefusal, onWorkingKeys, symptomOf } from '../../recover/attempts.ts';
import {
	ErrorBaseline,
	isMoreFrequent,
	nanosAfterRestart,
	rateOf,
	recoveredNanos,
	significance,
} from '../../recover/baseline.ts';
import { firstFaultAt } from '../../recover/calm-periods.ts';
import { withoutRefusedStarts } from '../../recover/damaged-nodes.ts';
import type { ProbedErrors, ProbedOutage } from '../../recover/probe-series.ts';
import {
	errorsLikeStart,
	findSuspectErrors,
	hasWorkedAtFirst,
	type SuspectErrors,
} from '../../recover/suspect-errors.ts';
import {
	attemptsOf,
	isRepeatable,
	sharedControlRun,
	startAtFullRate,
	withFurtherProbes,
	withLoadOf,
} from '../control-runs.ts';
import { type RuleContext, type RunFinding, toReview, valid } from '../finding.ts';
import { causeOf, errorsOf, evidenceOf } from './describe-outage.ts';
import { unlessOnlyDuplicatesFail } from './duplicates.ts';
import { ifRateHasRisen } from './error-rates.ts';
import { FreshStart } from './fresh-start.ts';
import { late } from './late.ts';
import { ifOnlyUnderLoad, unlessWarmUp } from './longer-load.ts';
import { accusationOf } from './outages.ts';
import { Replay } from './replay.ts';

const checker = 'recovery';
const mayBeMaintenance = 'They are short outages that end and come back without any fault, as in periodic maintenance';
const mayBeLeases = 'They are outages of single keys that end and come back, as with leases';

/** The errors that a run without faults does not have. Around an upgrade or an action, a plain restart must not have them either. */
export function furtherErrors(run: RecordedRun, context: RuleContext): readonly RunFinding[] {
	const suspects = suspectsOf(run);
	if (run.faults.length === 0) return suspects.filter(isProbed).map((errors) => beyondStart(errors, run));
	return [...beyondControlRuns(suspects, run, context), ...endedByProbes(suspects, run)];
}

/** Probes are less load than the clients were, so errors that they have seen end may last under load. */
function endedByProbes(suspects: readonly SuspectErrors[], run: RecordedRun): readonly RunFinding[] {
	const ended =
		run.recovery?.errors.filter((errors) => errors.endedAt !== undefined && !suspects.includes(errors)) ?? [];
	return ended.flatMap((errors) => byLongerLoad(errors, run));
}

function byLongerLoad(
	errors: SuspectErrors,
	run: RecordedRun,
	otherwise?: readonly RunFinding[],
): readonly RunFinding[] {
	const judged = [...suspectsOf(run), ...(run.recovery?.errors ?? [])].filter(lastUntilEnd);
	return ifOnlyUnderLoad(errors, judged, run, (reason) => itemOf(errors, run, reason), otherwise);
}

function beyondControlRuns(
	suspects: readonly SuspectErrors[],
	run: RecordedRun,
	context: RuleContext,
): readonly RunFinding[] {
	if (!suspects.some(({ isOrdinaryAtAnyRate }) => isOrdinaryAtAnyRate)) return byControlRun(suspects, run);
	const conclude = (shared: RecordedRun | Error): readonly RunFinding[] =>
		byControlRun(withoutKnownRefusals(baselineOf(shared), suspects), run);
	return [{ checker, level: 'open', control: sharedControlRun(run, context), conclude }];
}

function byControlRun(suspects: readonly SuspectErrors[], run: RecordedRun): readonly RunFinding[] {
	if (suspects.length === 0) return [];
	const conclude = (control: RecordedRun | Error): readonly RunFinding[] => {
		if (control instanceof Error)
			return suspects.map((errors) => itemOf(errors, run, 'The run without faults has ended with an error'));
		const baseline = baselineOf(control);
		// A control run that has broken down in the same way is no standard.
		const needNoFault = suspects.filter(isProbed).filter((errors) => isEndless(errors) && isEndlessIn(control, errors));
		const further = beyond(baseline, suspects).filter((errors) => !needNoFault.some((one) => one === errors));
		const aroundChanges = further.filter(({ type }) => type === 'change');
		const unproven = further.filter((errors) => isUnprobed(errors) || hasOrdinaryProbes(errors, baseline));
		const afterRestarts = further.filter((errors) => nanosAfterRestart(errors) !== undefined);
		const proven = further.filter((errors) => ![aroundChanges, afterRestarts, unproven].flat().includes(errors));
		const findings = [
			...unlessInputsCauseThem(proven, baseline, run),
			...unproven.map((errors) => ofUnknownLength(errors, run)),
			...unreported(suspects, further).flatMap((errors) =>
				ifRateHasRisen(errors, run, baseline, (risen, reason) => itemOf(risen, run, reason)),
			),
			...beyondRestarts(aroundChanges, run),
			...beyondWarmUp(afterRestarts, run),
			...needNoFault.map((errors) => beyondStart({ ...errors, causes: [] }, run)),
		];
		if (!further.some(isUnprobed) || !isRepeatable(run)) return findings;
		const afterProbes = (again: RecordedRun) => byControlRun(suspectsOf(again), again);
		return [withFurtherProbes(run, { probesAllErrors: true }, afterProbes, findings)];
	};
	const steps = suspects.some(isEndless) ? [checker] : [];
	const failed = suspects.flatMap((errors) => errors.failed);
	return [{ checker, level: 'open', control: withLoadOf(failed, run), steps, conclude }];
}

/**
 * Errors that the control run has too count as endless only if their probes need the fault to fail. If the clients send bad inputs only
 * at first, a plain run without faults looks as if it had a warm-up.
 */
function unlessInputsCauseThem(
	proven: readonly SuspectErrors[],
	baseline: ErrorBaseline,
	run: RecordedRun,
): readonly RunFinding[] {
	const doubtful = proven.filter(isProbed).filter((errors) => isEndless(errors) && baseline.hasAnyOf(errors));
	if (doubtful.length === 0) return findingsOf(proven, run);
	const repetitionsOf = ({ failed, probes }: ProbedErrors) =>
		Array.from({ length: probes.attempts }, (_, i) => failed[i % failed.length]!);
	const replay = new Replay(run.attempts, doubtful.flatMap(repetitionsOf), run.attempts.at(-1)!.from, run);
	const failsAlike = ({ failed, symptom, probes }: ProbedErrors, control: RecordedRun): boolean => {
		const rate = rateOf(symptom, replay.answersTo(failed, control));
		return rate.errors > 0 && !isMoreFrequent(probes, rate, significance);
	};
	const conclude = (control: RecordedRun | Error): readonly RunFinding[] => {
		const ofInputs = doubtful.filter((errors) => control instanceof Error || failsAlike(errors, control));
		const others = proven.filter((errors) => !ofInputs.some((one) => one === errors));
		const reason = 'The probes have repeated requests that may fail without faults too';
		return [...findingsOf(others, run), ...ofInputs.map((errors) => itemOf(errors, run, reason))];
	};
	return [{ checker, level: 'open', control: replay.spec, conclude }];
}

/** One suspect for each other kind and symptom that lasts until the end. */
function unreported(suspects: readonly SuspectErrors[], reported: readonly SuspectErrors[]): readonly SuspectErrors[] {
	const idOf = ({ kind, symptom }: SuspectErrors): string => `${kind} ${symptom}`;
	const others = new Map(suspects.filter(lastUntilEnd).map((errors) => [idOf(errors), errors]));
	for (const errors of reported.filter(lastUntilEnd)) others.delete(idOf(errors));
	return [...others.values()];
}

/** Probes that fail no more often than the control run does cannot show how long the further errors have lasted. */
function hasOrdinaryProbes(errors: SuspectErrors, baseline: ErrorBaseline): boolean {
	return isProbed(errors) && errors.probes.errors > 0 && baseline.hasBurstOf(errors, significance, errors.probes);
}

/** Errors whose end was seen are reported as far as the history has them. */
function ofUnknownLength(errors: SuspectErrors, run: RecordedRun): RunFinding {
	if (!isProbed(errors) || errors.endedAt === undefined)
		return itemOf(
			errors,
			run,
			'The system has such errors without faults too. A longer --recovery shows whether they stay more frequent',
		);
	const { kind, symptom, failed, among, period, causes } = errors;
	return itemOf({ type: 'late', kind, symptom, failed, among, period, causes }, run);
}

/** Server errors without any fault are no finding, but the user should see them. */
export function ordinaryErrors(run: RecordedRun): readonly RunFinding[] {
	const until = firstFaultAt(run.faults);
	const failed = run.attempts.filter(
		({ to, outcome, status = 0 }) => to < until && (outcome === 'error' || status >= 500),
	);
	if (failed.length === 0) return [];
	return [valid(checker, `${countOf(failed.length, 'operation')} failed without any fault: ${errorsOf(failed, run)}.`)];
}

/** Unfinished errors count unless the probes have seen them end in time. An endless outage has its own rule. */
function suspectsOf(run: RecordedRun): readonly SuspectErrors[] {
	const { test, faults, exits, recovery } = run;
	const attempts = withoutRefusedStarts(run.attempts, recovery?.emptied ?? [], run);
	const found = findSuspectErrors(test, { attempts, faults, exitTimes: exits.map(({ time }) => time) });
	const probed = recovery?.notStarted.size === 0 ? recovery.errors : [];
	const unprobed = run.spec.probesAllErrors ? [] : errorsLikeStart(found, run);
	const endless = recovery?.outages.filter(({ scope, endedAt }) => scope === 'cluster' && endedAt === undefined) ?? [];
	const endsInOutage = ({ failed }: SuspectErrors): boolean =>
		endless.some((one) => one.failed.includes(failed.at(-1)!));
	return [
		...probed.filter((errors) => errors.endedAt === undefined || isSlow(errors, run)),
		...found.filter((errors) => (errors.type !== 'unfinished' || unprobed.includes(errors)) && !endsInOutage(errors)),
	];
}

/** Without faults, a fresh start is the standard. It has little data and one client, so it cannot accuse alone. */
function beyondStart(errors: ProbedErrors, run: RecordedRun): RunFinding {
	const start = new FreshStart(errors, run);
	const conclude = (control: RecordedRun | Error): readonly RunFinding[] => {
		if (!(control instanceof Error) && start.hasErrorsIn(control)) return [];
		if (errors.endedAt !== undefined) return findingsOf([errors], run);
		if (areShortOutages(errors)) return [itemOf(errors, run, mayBeMaintenance)];
		return hasWorkedAtFirst(errors, start.rate, run.attempts) ? findingsOf([errors], run) : [itemOf(errors, run)];
	};
	return { checker, level: 'open', control: start.spec, conclude };
}

/** Whether they hit periods of time rather than single requests. Each period then ends, so these errors come back and are not endless. */
function areShortOutages({ afterErrors, probes }: ProbedErrors): boolean {
	return isMoreFrequent(afterErrors, probes);
}

/**
 * Whether their probes may have hit keys that fail for long and then work again. Such probes do not show that errors are endless.
 * An outage of the whole cluster counts too, because all keys may be leased at once.
 */
function areOutagesOfKeys({ failed }: SuspectErrors, run: RecordedRun): boolean {
	const workedLate = ({ from, workedAt = from }: ProbedOutage): boolean =>
		workedAt - from > run.test.expectedRecoveryMs * 1e6;
	const outages = run.recovery!.outages.filter((one) => one.scope === 'key' && workedLate(one));
	const ofKeys = new Set(outages.flatMap((one) => one.failed));
	return failed.some((one) => ofKeys.has(one));
}

function beyondRestarts(suspects: readonly SuspectErrors[], run: RecordedRun): readonly RunFinding[] {
	const conclude = (control: RecordedRun | Error) => findingsOf(beyond(baselineOf(control), suspects), run);
	return suspects.length === 0
		? []
		: [{ checker, level: 'open', control: { ...run.spec, restartsOnly: true }, conclude }];
}

/** The clients of a run with a `pace` may rest during the warm-up of its control run, so that one does not show how long it is. */
function beyondWarmUp(suspects: readonly SuspectErrors[], run: RecordedRun): readonly RunFinding[] {
	if (suspects.length === 0 || run.spec.options.pace === undefined) return findingsOf(suspects, run);
	const lastedNanos = Math.max(...suspects.flatMap((errors) => nanosAfterRestart(errors) ?? []));
	const control = startAtFullRate(run, Math.ceil(lastedNanos / 1e6), (2 * recoveredNanos) / 1e6);
	const conclude = (start: RecordedRun | Error) => findingsOf(beyond(baselineOf(start), suspects), run);
	return [{ checker, level: 'open', control, conclude }];
}

function baselineOf(control: RecordedRun | Error): ErrorBaseline {
	return new ErrorBaseline(attemptsOf(control));
}

function beyond(baseline: ErrorBaseline, suspects: readonly SuspectErrors[]): readonly SuspectErrors[] {
	const isOrdinary = (errors: SuspectErrors): boolean =>
		baseline.hasBurstOf(errors, significance) ||
		(errors.total !== undefined && baseline.hasTotalRateOf(errors, significance, errors.total));
	const further = withoutKnownRefusals(baseline, suspects).filter((errors) => !isOrdinary(errors));
	// The errors of a scope may already count as those of their nodes.
	const isCounted = ({ scope, failed }: SuspectErrors, index: number): boolean =>
		scope !== undefined &&
		further.slice(0, index).some((one) => one.type === 'refused' && one.failed.includes(failed.at(-1)!));
	return further.filter((errors, index) => !isCounted(errors, index));
}

function withoutKnownRefusals(baseline: ErrorBaseline, suspects: readonly SuspectErrors[]): readonly SuspectErrors[] {
	return suspects.filter((errors) => !errors.isOrdinaryAtAnyRate || !baseline.hasAnyOf(errors));
}

/** A key that never works says nothing about errors on working keys. */
function isEndlessIn(control: RecordedRun, { kind, symptom, hasWorkingKeys }: SuspectErrors): boolean {
	if (control.recovery === undefined) return false;
	const { errors, outages } = control.recovery;
	const working = onWorkingKeys(control.attempts);
	return [...errors, ...outages]
		.filter((one) => one.endedAt === undefined && one.kind === kind && symptomOf(one.failed[0]) === symptom)
		.some(({ failed }) => !hasWorkingKeys || failed.some((one) => working.has(one)));
}

function findingsOf(further: readonly SuspectErrors[], run: RecordedRun): readonly RunFinding[] {
	const ofKeys = further.filter((errors) => isEndless(errors) && areOutagesOfKeys(errors, run));
	const broken = further.filter(
		(errors) => (isEndless(errors) && !ofKeys.includes(errors)) || breaksLimit(errors, run),
	);
	if (broken.length > 0) return broken.flatMap((errors) => accuseErrors(errors, run));
	const [slowest] = further.filter((errors) => isSlow(errors, run)).sort((a, b) => lastedMs(b) - lastedMs(a));
	const others = further
		.filter((errors) => !isSlow(errors, run))
		.map((errors) => unlessWarmUp(errors, itemOf(errors, run, ofKeys.includes(errors) ? mayBeLeases : undefined), run));
	return slowest === undefined ? others : [...others, ...slowRecoveryOf(slowest, run)];
}

/** Errors that have ended together with the clients may need their load. */
function slowRecoveryOf(errors: SuspectErrors, run: RecordedRun): readonly RunFinding[] {
	const tookMs = lastedMs(errors);
	const waited = { unmetMs: tookMs, tookMs, unmetSince: beganAt(errors) };
	const slow = [late(checker, 'recovery', waited, anomalyOf(errors, run))];
	if (!isProbed(errors) || errors.seenAt >= run.attempts.at(-1)!.from + recoveredNanos) return slow;
	return byLongerLoad(errors, run, slow);
}

function accuseErrors(errors: SuspectErrors, run: RecordedRun): readonly RunFinding[] {
	const accused = [accusationOf(anomalyOf(errors, run), errors.failed, run)];
	if (!isProbed(errors) || !isEndless(errors)) return accused;
	return unlessOnlyDuplicatesFail([errors], accused, (_, reason) => itemOf(errors, run, reason), run);
}

function isProbed(errors: SuspectErrors): errors is ProbedErrors {
	return 'seenAt' in errors;
}

function isUnprobed(errors: SuspectErrors): boolean {
	return errors.type === 'unfinished' && !isProbed(errors);
}

function lastUntilEnd({ type }: SuspectErrors): boolean {
	return type === 'refused' || type === 'unfinished';
}

function isEndless(errors: SuspectErrors): boolean {
	return isProbed(errors) && errors.endedAt === undefined && errors.isConfirmed;
}

/** They count from the healing. Errors that need no fault count from the last pause that is as long as their proof. */
function beganAt({ period, causes, failed, proof }: SuspectErrors): number {
	if (causes.length > 0 || proof === undefined) return period.from;
	return failed.findLast(({ from }, i) => i === 0 || from - failed[i - 1]!.from >= proof.nanos)!.from;
}

/** The time until the last of the errors, in milliseconds. */
function lastedMs(errors: SuspectErrors): number {
	return ((isProbed(errors) ? errors.seenAt : errors.failed.at(-1)!.from) - beganAt(errors)) / 1e6;
}

function isSlow(errors: SuspectErrors, run: RecordedRun): boolean {
	if ((errors.type !== 'late' && errors.type !== 'unfinished') || isEndless(errors)) return false;
	return lastedMs(errors) > expectedRecoveryMsOf(run, errors.period.from);
}

function breaksLimit(errors: SuspectErrors, { test }: RecordedRun): boolean {
	return errors.type !== 'refused' && lastedMs(errors) > (test.options.recoveryLimitMs ?? Number.POSITIVE_INFINITY);
}

function itemOf(errors: SuspectErrors, run: RecordedRun, reason?: string): RunFinding {
	const { type, kind, symptom, failed, causes } = errors;
	const around = type === 'change' ? ` around ${changeOf(causes.at(-1)!.fault)}` : '';
	// Allowing errors that end must not allow those that last.
	const withoutEnd = lastUntilEnd(errors) ? ' without end' : '';
	const reasons: Partial<Record<typeof type, string>> = {
		refused:
			'A system may refuse requests on purpose, for example after a lockout. A longer --recovery shows whether the refusals end',
		unfinished: isEndless(errors)
			? 'A fresh start has fewer or none, but they need no fault, and may depend on the data or the load'
			: 'Only repeated operations failed after that, and a system may reject those',
	};
	const finding = toReview(checker, {
		behavior: `errors of ${kind}${around}${withoutEnd}: ${symptom}`,
		anomaly: anomalyOf(errors, run),
		reason: reason ?? reasons[type] ?? whyErrorsMayBeIntended(errors),
		count: failed.length,
	});
	if (isEndless(errors)) return finding;
	const ofProbes = isProbed(errors) && errors.probes.errors > 0 ? [{ from: errors.seenAt, to: errors.seenAt }] : [];
	return { ...finding, periods: [...failed, ...ofProbes] };
}

function whyErrorsMayBeIntended({ failed }: SuspectErrors): string {
	return failed.every(mayBeRefusal)
		? "They may be ordinary answers. If so, return `outcome: 'refused'` from the client"
		: 'Clients may be meant to retry. A longer --recovery shows whether the errors keep coming';
}

function anomalyOf(errors: SuspectErrors, run: RecordedRun): Anomaly {
	const { test } = run;
	const { kind, failed, among, causes } = errors;
	const nodes = [...new Set(failed.map(({ node }) => node))];
	const where = test.nodes.length > 1 ? ` for the clients of ${listOf(nodes.toSorted())}` : '';
	const from = failed[0].from;
	const to = failed.at(-1)!.from;
	const when =
		failed.length === 1 ? `at ${formatSeconds(from)}` : `from ${formatSeconds(from)} to ${formatSeconds(to)}`;
	const share = among > failed.length ? `${failed.length} of ${among} times` : countOf(failed.length, 'time');
	const limit = breaksLimit(errors, run) ? ` The limit is ${formatSeconds(test.options.recoveryLimitMs! * 1e6)}.` : '';
	const summary = `\`${kind}\` failed ${share}${keysOf(errors)}${where}, ${when}: ${errorsOf(failed, run)}. ${circumstancesOf(errors)}${limit}`;
	const isLimited = limit !== '' || isSlow(errors, run);
	return {
		type: isLimited ? 'no-progress' : isEndless(errors) ? 'no-recovery' : 'further-errors',
		message: `${summary} ${causeOf(causes, run)}`,
		summary,
		...evidenceOf(failed),
		at: { timeNanos: from, ...(nodes.length === 1 && { node: nodes[0]! }) },
	};
}

function keysOf({ kind, scope, failed }: SuspectErrors): string {
	const { f, key } = failed[0];
	const namesKey = key !== undefined && kind !== `${f} ${key}`;
	if (namesKey && failed.every((one) => one.key === key)) return ` (only on ${key})`;
	return scope === 'new keys' ? ' on new keys' : '';
}

function circumstancesOf(errors: SuspectErrors): string {
	if (errors.type === 'change') return 'A plain restart of the same nodes does not cause these errors.';
	const control = errors.causes.length === 0 ? '' : ' A run without faults does not explain these errors.';
	if (errors.type === 'returned') return `No fault was active, and the system had already recovered.${control}`;
	if (errors.type === 'refused') return `This went on without an active fault.${control}`;
	const lasted = formatSeconds(lastedMs(errors) * 1e6);
	return `The errors ${isEndless(errors) ? 'had not ended after' : 'lasted for at least'} ${lasted} without an active fault.${control}`;
}
