import { type CheckerResult, traitsOf } from '../../model/index.ts';
import type { RecordedRun } from '../execute/execute.ts';
import { describeLoggedErrors, errorsIn, type LoggedError } from '../execute/logged-errors.ts';
import type { Results } from './check.ts';
import { type JudgeEnvironment, orError, withoutFaults } from './control-runs.ts';

/**
 * For results that are not valid: the logged errors that a run without faults does not have. See `Verdict.loggedErrors`.
 *
 * @param environment undefined if they are not worth a further run
 */
export async function unusualErrorsOf(
	results: Results,
	run: RecordedRun,
	environment: JudgeEnvironment | undefined,
): Promise<readonly string[]> {
	const all = Object.values(results);
	const result = all.find(({ valid }) => valid === false) ?? all.find(({ valid }) => valid !== true);
	if (result === undefined) return [];
	return describeLoggedErrors(await withoutOrdinary(errorsIn(run.logs()), run, environment), beginOf(result, run));
}

/** Without that run, and in real time, the lines before the first operation stand in for it. */
async function withoutOrdinary(
	errors: readonly LoggedError[],
	run: RecordedRun,
	environment: JudgeEnvironment | undefined,
): Promise<readonly LoggedError[]> {
	const { test, faults, startLogs } = run;
	const except = (ordinary: readonly LoggedError[], all: readonly LoggedError[]): readonly LoggedError[] =>
		all.filter(({ pattern }) => !ordinary.some((one) => one.pattern === pattern));
	const sinceStart = except(errorsIn(startLogs), errors);
	if (
		environment === undefined ||
		sinceStart.length === 0 ||
		faults.length === 0 ||
		!traitsOf(test.options.runtime).deterministic
	)
		return sinceStart;
	const control = await orError(environment.observe(withoutFaults(run), []));
	return control instanceof Error ? sinceStart : except(errorsIn(control.logs()), sinceStart);
}

/** When the first anomaly began, in nanoseconds; 0 if that is not known. */
function beginOf({ anomalies, toReview = [] }: CheckerResult, { history }: RecordedRun): number {
	const { at, operations: [first] = [] } = anomalies[0] ?? toReview[0]?.anomaly ?? {};
	return at?.timeNanos ?? (first === undefined ? 0 : history.event(first).time);
}
