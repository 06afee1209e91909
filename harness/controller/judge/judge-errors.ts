/**
 * When no fault is active and a system has recovered, it must serve as it does without faults. Further errors are to review. They
 * are invalid if they never end, or break the user's limit.
 */
import {
	type Anomaly,
	behaviorName,
	type CheckerResult,
	type ReviewItem,
	slowRecovery,
	statusIn,
} from '../../model/index.ts';
import { countOf, formatSeconds, listOf } from '../../model/support/words.ts';
import type { RecordedRun } from '../execute/execute.ts';
import type { RunSpec } from '../plan/run-spec.ts';
import { attemptsIn } from '../recover/attempts.ts';
import type { ProbedErrors } from '../recover/await-errors.ts';
import { ErrorBaseline } from '../recover/baseline.ts';
import { changeOf } from '../recover/calm-periods.ts';
import { findSuspectErrors, type SuspectErrors } from '../recover/suspect-errors.ts';
import { frequentErrors } from './answers/frequent-errors.ts';
import type { Results } from './check.ts';
import { withoutFaults } from './control-runs.ts';
import { type JudgeEnvironment, tryRun } from './judge-environment.ts';
import { causeOf } from './judge-recovery.ts';

/** Errors that the control run has too count only if they are more frequent with this significance. */
const significance = 0.01;
const operationsMax = 3;

/** Adds the errors that a control run does not have to the result `recovery`. An outage that is already reported explains them. */
export async function judgeErrors(results: Results, run: RecordedRun, environment: JudgeEnvironment): Promise<Results> {
	const { recovery, progress } = results;
	if (recovery?.valid === false || progress?.valid === false || results['client-answers'] !== undefined) return results;
	const isReported = [recovery, progress].some((result) => result?.toReview !== undefined);
	const suspects = suspectsOf(run).filter((errors) => !(isReported && isSlow(errors, run)));
	const further = await beyondControlRuns(suspects, run, environment);
	if (further.length === 0) return withOrdinaryErrors(results, run);
	const broken = further.filter((errors) => isEndless(errors) || breaksLimit(errors, run));
	if (broken.length > 0) {
		const anomalies = broken.map((errors) => anomalyOf(errors, run));
		return { ...results, recovery: { valid: false, anomalies, millis: 0 } };
	}
	const before: CheckerResult = recovery ?? { valid: true, anomalies: [], millis: 0 };
	return { ...results, recovery: { ...before, toReview: [...(before.toReview ?? []), ...itemsOf(further, run)] } };
}

/** Server errors without any fault are no finding, but the user should see them. */
function withOrdinaryErrors(results: Results, { history, attempts, faults }: RecordedRun): Results {
	const until = faults[0]?.orderedAt ?? faults[0]?.time ?? Number.POSITIVE_INFINITY;
	const failed = attempts.filter(({ to, error }) => to < until && (statusIn(error) ?? 0) >= 500);
	if (failed.length === 0) return results;
	const errors = frequentErrors(
		history,
		failed.map(({ invoked }) => invoked),
	);
	const remark = `${countOf(failed.length, 'operation')} failed without any fault: ${errors}.`;
	return { ...results, recovery: { valid: true, anomalies: [], millis: 0, ...results['recovery'], remark } };
}

/** Unfinished errors count only if the probes have seen them for too long. */
function suspectsOf(run: RecordedRun): readonly SuspectErrors[] {
	const { test, attempts, faults, probedErrors = [] } = run;
	const found = findSuspectErrors(test, {
		attempts,
		faults,
		exitTimes: run.exits.map(({ time }) => time),
	});
	return [
		...probedErrors.filter((errors) => errors.isEndless || isSlow(errors, run)),
		...found.filter(({ type }) => type !== 'unfinished'),
	];
}

async function beyondControlRuns(
	suspects: readonly SuspectErrors[],
	{ spec, test, faults }: RecordedRun,
	environment: JudgeEnvironment,
): Promise<readonly SuspectErrors[]> {
	if (faults.length === 0) return suspects;
	const beyond = async (some: readonly SuspectErrors[], control: RunSpec): Promise<readonly SuspectErrors[]> => {
		if (some.length === 0) return [];
		const other = await tryRun(environment, control, { checkers: [] });
		if (other instanceof Error) return some;
		const baseline = new ErrorBaseline(attemptsIn(other.history, test));
		return some.filter((errors) => !baseline.hasBurstOf(errors, significance));
	};
	const further = await beyond(suspects, { options: withoutFaults(test.options, false) });
	const isAroundChange = ({ type }: SuspectErrors): boolean => type === 'change';
	return [
		...further.filter((errors) => !isAroundChange(errors)),
		...(await beyond(further.filter(isAroundChange), { ...spec, restartsOnly: true })),
	];
}

function isProbed(errors: SuspectErrors): errors is ProbedErrors {
	return 'seenAt' in errors;
}

function isEndless(errors: SuspectErrors): boolean {
	return isProbed(errors) && errors.isEndless;
}

/** The time from the healing to the last of the errors, in milliseconds. */
function lastedMs(errors: SuspectErrors): number {
	return ((isProbed(errors) ? errors.seenAt : errors.failed.at(-1)!.from) - errors.period.from) / 1e6;
}

function isSlow(errors: SuspectErrors, { test, faults }: RecordedRun): boolean {
	if ((errors.type !== 'late' && errors.type !== 'unfinished') || isEndless(errors)) return false;
	return lastedMs(errors) - (faults.length === 0 ? errors.failed[0].from / 1e6 : 0) > test.expectedRecoveryMs;
}

function breaksLimit(errors: SuspectErrors, { test }: RecordedRun): boolean {
	return errors.type !== 'refused' && lastedMs(errors) > (test.options.recoveryLimitMs ?? Number.POSITIVE_INFINITY);
}

/** One item for each route and symptom, and one for the slowest recovery. */
function itemsOf(further: readonly SuspectErrors[], run: RecordedRun): readonly ReviewItem[] {
	const items = new Map<string, ReviewItem>();
	for (const errors of further.filter((one) => !isSlow(one, run))) {
		const { type, kind, symptom, failed, causes } = errors;
		const around = type === 'change' ? ` around ${changeOf(causes.at(-1)!.fault)}` : '';
		const behavior = behaviorName(`errors of ${kind}${around}: ${symptom}`);
		const reason =
			type === 'refused'
				? 'A system may refuse requests on purpose, for example after a lockout'
				: 'The errors have ended, and clients may be meant to retry';
		const first = items.get(behavior) ?? { behavior, anomaly: anomalyOf(errors, run), reason, count: 0 };
		items.set(behavior, { ...first, count: first.count + failed.length });
	}
	const [slowest] = further.filter((one) => isSlow(one, run)).sort((a, b) => lastedMs(b) - lastedMs(a));
	return [...items.values(), ...(slowest ? [slowRecovery(lastedMs(slowest), anomalyOf(slowest, run))] : [])];
}

function anomalyOf(errors: SuspectErrors, run: RecordedRun): Anomaly {
	const { test, history } = run;
	const { kind, failed, among, causes } = errors;
	const invoked = failed.map((one) => one.invoked);
	const nodes = [...new Set(failed.map(({ node }) => node))];
	const where = test.nodes.length > 1 ? ` for the clients of ${listOf(nodes.toSorted())}` : '';
	const from = failed[0].from;
	const to = failed.at(-1)!.from;
	const when =
		failed.length === 1 ? `at ${formatSeconds(from)}` : `from ${formatSeconds(from)} to ${formatSeconds(to)}`;
	const share = among > failed.length ? `${failed.length} of ${among} times` : countOf(failed.length, 'time');
	const limit = breaksLimit(errors, run) ? ` The limit is ${formatSeconds(test.options.recoveryLimitMs! * 1e6)}.` : '';
	const summary = `\`${kind}\` failed ${share}${where}, ${when}: ${frequentErrors(history, invoked)}. ${circumstancesOf(errors)}${limit}`;
	const isLimited = limit !== '' || isSlow(errors, run);
	return {
		type: isLimited ? 'no-progress' : isEndless(errors) ? 'no-recovery' : 'further-errors',
		message: `${summary} ${causeOf(causes, test)}`,
		summary,
		operations: invoked.slice(0, operationsMax),
		at: { timeNanos: from, ...(nodes.length === 1 && { node: nodes[0]! }) },
	};
}

function circumstancesOf(errors: SuspectErrors): string {
	if (errors.type === 'change') return 'A plain restart of the same nodes does not cause these errors.';
	const control = errors.causes.length === 0 ? '' : ' A run without faults does not have them.';
	if (errors.type === 'returned') return `No fault was active, and the system had already recovered.${control}`;
	if (errors.type === 'refused') return `It had worked before, and no fault was active.${control}`;
	const lasted = formatSeconds(lastedMs(errors) * 1e6);
	return `The errors ${isEndless(errors) ? 'had not ended after' : 'lasted for'} ${lasted} without an active fault.${control}`;
}
