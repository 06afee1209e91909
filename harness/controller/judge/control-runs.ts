/** Runs without faults, which show whether the faults are the cause of an anomaly. */

import {
	type Anomaly,
	behaviorName,
	type CheckerResult,
	ControlRunError,
	History,
	isAimed,
	lessonsIn,
	programTraitsOf,
	type ReviewItem,
	type TestOptions,
	textOfError,
} from '../../model/index.ts';
import { listOf } from '../../model/support/words.ts';
import { RuntimeError } from '../../runtimes/runtime-error.ts';
import type { RecordedEvents } from '../execute/environment.ts';
import type { RecordedRun } from '../execute/execute.ts';
import { attemptsIn } from '../recover/attempts.ts';
import { type Results, unknown } from './check.ts';
import { type JudgeEnvironment, tryRun } from './judge-environment.ts';

/**
 * Confirms the anomalies that rest on learned rules: runs the workload's `controlRun` on a fresh copy of the system, and
 * checks again with its history. If the control run fails, they stay unconfirmed, and the result says why.
 */
export async function confirmByControlRun(
	results: Results,
	{ test, history, faults }: RecordedRun,
	environment: JudgeEnvironment,
	checkAgain: (controlRun: History) => Promise<Results>,
): Promise<Results> {
	const isNeeded = Object.values(results).some(({ unconfirmed }) => unconfirmed !== undefined);
	const controlOf = { history, faults };
	if (!isNeeded || test.workload.controlRun === undefined) return results;
	// The checker needs the real values, and the record of a run has masked ones.
	let control = new History();
	const onDeployed = (_: unknown, recording: RecordedEvents): void => {
		control = recording.history;
	};
	let failure: string | undefined;
	try {
		const { verdict } = await environment.run(
			{ options: test.options, controlOf },
			{ checkers: ['exits'], onDeployed },
		);
		const [crash] = ['exits', 'programs'].flatMap((name) => verdict.checkers[name]?.anomalies ?? []);
		failure = crash && (crash.summary ?? crash.message);
	} catch (error) {
		const isFailureOfSystem = error instanceof RuntimeError && error.reason !== 'defect';
		if (!(isFailureOfSystem || error instanceof ControlRunError)) throw error;
		failure = textOfError(error);
	} finally {
		environment.writeFile(
			'control-run.jsonl',
			[...control.events()].map((event) => `${JSON.stringify(event)}\n`).join(''),
		);
	}
	if (failure === undefined) return checkAgain(control);
	return Object.fromEntries(Object.entries(results).map(([name, result]) => [name, withFailure(result, failure)]));
}

function withFailure(result: CheckerResult, failure: string): CheckerResult {
	const [first] = result.unconfirmed ?? [];
	if (first === undefined || result.valid === false) return result;
	return { ...result, reason: `a learned rule is broken, but the control run failed (${failure}). ${first.message}` };
}

/**
 * A triggered fault can be injected before the program has ever worked. Then only a run without faults shows that the fault is the
 * cause of an outage. The result `recovery` or `programs` becomes `unknown` if the start, or the kind of operation, does not work
 * there either. Rejects with the error of that run if the program does not work at all.
 */
export async function confirmOutage(
	results: Results,
	{ test, history, faults, recovery }: RecordedRun,
	environment: JudgeEnvironment,
): Promise<Results> {
	const name = ['recovery', 'programs'].find((one) => results[one]?.valid === false);
	const injections = faults.flatMap(({ fault }) => (isAimed(fault) ? fault : []));
	if (name === undefined || injections.length === 0) return results;
	const outages = recovery === undefined || recovery.notStarted.size > 0 ? [] : recovery.outage.confirmed;
	if (outages.some(({ hasWorked }) => hasWorked)) return results;
	const hasStarted = history.count().ok > 0 && !injections.some(({ at }) => at.phase === 'first-start');
	if (outages.length === 0 && hasStarted) return results;

	const wanted = outages.map(({ kind }) => kind);
	// A server shows that it starts by being ready. Other programs show it by an answer.
	const needsOnlyStart = wanted.length === 0 && programTraitsOf(test.program).hasAddresses;
	const options = withoutFaults(test.options, needsOnlyStart);
	const control = await environment.run({ options }, { checkers: [] });
	const succeeded = attemptsIn(control.history, test).filter(({ isOk }) => isOk);
	const starts = needsOnlyStart || control.history.count().ok > 0 || history.length === 0;
	if (wanted.length === 0 ? starts : succeeded.some(({ kind }) => wanted.includes(kind))) return results;
	const what = wanted.length === 0 ? 'operation' : listOf(wanted.map((f) => `\`${f}\``));
	return {
		...results,
		[name]: unknown(`no ${what} succeeded after the fault, but none succeeds without faults either`),
	};
}

/**
 * Calls can change anything in a service, also its settings. Errors that never end are then only to review if the same calls cause them
 * one at a time and without faults.
 */
export async function confirmErrorsOfCalls(
	results: Results,
	{ spec, test, history, faults, recovery: outcome }: RecordedRun,
	environment: JudgeEnvironment,
): Promise<Results> {
	const { recovery } = results;
	const isLasting = ({ type }: Anomaly): boolean => type === 'no-recovery';
	if (recovery?.valid !== false || !recovery.anomalies.every(isLasting) || outcome?.notStarted.size) return results;
	const hasCalls =
		test.workload.controlRun !== undefined && lessonsIn(history.events()).some((lesson) => 'calls' in lesson);
	if (!hasCalls || spec.controlOf !== undefined) return results;
	const control = await tryRun(
		environment,
		{ options: test.options, controlOf: { history, faults } },
		{ checkers: ['recovery'] },
	);
	if (control instanceof Error || !control.verdict.checkers['recovery']?.anomalies.some(isLasting)) return results;
	const toReview = recovery.anomalies.map((anomaly): ReviewItem => {
		const { f, key } = history.event(anomaly.operations[0] ?? history.length - 1);
		const reason =
			'The same calls cause these errors one at a time and without faults. The hint `skip` leaves out a call that changes the settings';
		return {
			behavior: behaviorName(`lasting errors of ${f} ${key}`),
			anomaly: { ...anomaly, message: anomaly.summary ?? anomaly.message },
			reason,
			count: 1,
		};
	});
	return { ...results, recovery: { valid: true, anomalies: [], millis: 0, toReview } };
}

/** @param isIdle whether the run has no operations either */
export function withoutFaults(
	{ schedule: _, heal: __, scenario, ...options }: TestOptions,
	isIdle: boolean,
): TestOptions {
	const kept = isIdle ? { operations: [], finalOperations: [], endMs: 0 } : scenario;
	return { ...options, nemeses: [], ...(kept && { scenario: { ...kept, faults: [] } }) };
}
