/** Rules for the work that a system does after its answers: final checks, and the waits of final operations. */
import { type Anomaly, truncate } from '../../../model/index.ts';
import { formatSeconds } from '../../../model/support/words.ts';
import { deadlineMsOf } from '../../drive/deadline.ts';
import { isWanted } from '../../execute/environment.ts';
import type { RecordedRun } from '../../execute/execute.ts';
import { type CheckAttempts, textOfViolation, violationsOf } from '../../recover/final-checks.ts';
import { invalid, type RuleContext, type RunFinding, toReview, unknown, valid } from '../finding.ts';
import { ifLate, ifPostponed } from './late.ts';

const checker = 'final-checks';
const shownMax = 3;

/** What to do about a check that is a plain function. */
export const declareKind =
	'Declare the check as `{ always: … }` if a violation is never right, or as `{ eventually: … }` if it waits for work';

/** Each final check passes. One that never returns a list is `unknown`. */
export function finalChecks(run: RecordedRun, context: RuleContext): readonly RunFinding[] {
	if (run.finalChecks === undefined || !isWanted(context, checker)) return [];
	return run.finalChecks.checks.flatMap((check) => findingsOf(check, run));
}

function findingsOf(check: CheckAttempts, run: RecordedRun): readonly RunFinding[] {
	const { name, kind, attempts, waited, hasFlapped, unsettled, starting } = check;
	const last = attempts.at(-1)!;
	const subject = `the final check \`${name}\``;
	if (last.type === 'threw') return [unknown(checker, `${subject} threw: ${last.error}`)];
	if (last.type === 'timed-out') return [unknown(checker, `${subject} timed out`)];
	if (last.value.length === 0) return ofPassed(check, run);
	if (kind === 'always') return [invalid(checker, anomalyOf(check, last.value, 'failed'))];
	if (starting !== undefined) return [unknown(checker, `${subject} failed while ${starting} was still starting`)];
	if (unsettled === 'abandoned') return [unknown(checker, `${subject} still failed when the run gave up its wait`)];
	const anomaly = anomalyOf(check, last.value, `still failed after ${Math.round(waited.unmetMs / 1000)} s of retries`);
	if (hasFlapped) {
		const reason =
			'The check passed at times, but never for long. Either the workers of a node have different data, or the system keeps creating work. Return only violations that must go away';
		return [toReview(checker, { behavior: `flapping check: ${name}`, anomaly, reason })];
	}
	if (unsettled === undefined) return [invalid(checker, anomaly)];
	const reason =
		'The violations of a check kept changing, so the system may be working off a backlog. Return the ids of all violations, without a `LIMIT`, a count or fields that change';
	return [toReview(checker, { behavior: `unfinished work: ${name}`, anomaly, reason })];
}

function ofPassed(check: CheckAttempts, run: RecordedRun): readonly RunFinding[] {
	const { name, kind, attempts, waited } = check;
	const thrown = attempts.find((attempt) => attempt.type === 'threw');
	const passed = valid(checker, thrown && `Before the final check \`${name}\` passed, it threw: ${thrown.error}`);
	const earlier = attempts.map(violationsOf).find((violations) => violations.length > 0);
	if (earlier === undefined || kind !== 'undeclared')
		return [passed, ...ifLate(checker, name, `The final check \`${name}\` passed`, waited, run)];
	const anomaly = anomalyOf(check, earlier, 'failed at first');
	const reason = `The check passed after a wait. ${declareKind}`;
	return [passed, toReview(checker, { behavior: `late final check: ${name}`, anomaly, reason })];
}

/** What a final operation has waited for has not come late. Its checker reports what has never come. */
export function lateWork(run: RecordedRun, context: RuleContext): readonly RunFinding[] {
	const result = 'background-work';
	if ('error' in run.end || !isWanted(context, result)) return [];
	const waits = (run.end.waits ?? []).filter(({ isMet, unmetMs, limitMs = 0 }) => isMet && unmetMs > limitMs);
	const [slowest] = waits.toSorted((a, b) => b.unmetMs - a.unmetMs);
	if (slowest === undefined) return [];
	const event = `The ${slowest.subject} took effect`;
	if (slowest.limitMs !== undefined) return ifPostponed(result, event, slowest, run);
	return ifLate(result, slowest.subject, event, slowest, run);
}

/**
 * Work that a quiet run finished only after its silence needed more time, or was woken by a final operation or by the check itself.
 * The control run stays silent for as long as the work took, and then until the deadline, because a request may also have cut a
 * backoff short.
 */
export function wokenWork(
	{ spec, test, faults, finalChecks: facts }: RecordedRun,
	context: RuleContext,
): readonly RunFinding[] {
	if (facts === undefined || !isWanted(context, checker) || spec.furtherSilenceMs !== undefined) return [];
	const { checks, unfinishedAfterSilence, sinceSilenceMs } = facts;
	const finished = checks.filter(({ name, waited }) => waited.isMet && unfinishedAfterSilence.includes(name));
	const furtherSilenceMs = sinceSilenceMs + deadlineMsOf({ test, faults });
	return finished.map(({ name }) => ({
		checker,
		level: 'open',
		control: { ...spec, furtherSilenceMs },
		conclude(control) {
			const other = control instanceof Error ? undefined : control.finalChecks;
			if (other === undefined)
				return [
					unknown(
						checker,
						`the final check \`${name}\` passed only after a request, and a longer run without one failed`,
					),
				];
			return other.unfinishedAfterSilence.includes(name) ? [woken(name, sinceSilenceMs, furtherSilenceMs)] : [];
		},
	}));
}

function woken(name: string, waitedMs: number, furtherSilenceMs: number): RunFinding {
	const message =
		`The final check \`${name}\` passed only after a new request: within ${formatSeconds(waitedMs * 1e6)} of it. ` +
		`In a run that stayed without requests for ${formatSeconds(furtherSilenceMs * 1e6)} more, it still failed.`;
	return toReview(checker, {
		behavior: `work needs a request: ${name}`,
		anomaly: {
			type: 'work-needs-request',
			message,
			meaning: 'Accepted background work waits until another request wakes its worker.',
			operations: [],
			details: { check: name },
		},
		reason: 'The final operations or the check itself may be meant to finish the work',
	});
}

function anomalyOf({ name, kind }: CheckAttempts, violations: readonly unknown[], failed: string): Anomaly {
	const shown = violations.slice(0, shownMax).map((one) => truncate(textOfViolation(one), 200));
	const more = violations.length > shownMax ? `, and ${violations.length - shownMax} more` : '';
	return {
		type: kind === 'always' ? 'safety-check-failed' : 'final-check-failed',
		message: `The final check \`${name}\` ${failed}. It returned [${shown.join(', ')}]${more}.`,
		meaning: "The final state violates a check of the system's definition.",
		operations: [],
		details: { check: name, checkKind: kind, violations: violations.length },
	};
}
