/** The judge: the only code that turns a recorded run into results. Every run gets all of it, also a quick one. */
import { type ReviewDecisions, withDecisions } from '../../model/index.ts';
import { isWanted } from '../execute/environment.ts';
import type { RecordedRun } from '../execute/execute.ts';
import { afterRunChecks } from '../recover/after-run.ts';
import type { Results } from './check.ts';
import { confirmErrorsOfCalls, confirmOutage } from './control-runs.ts';
import type { JudgeEnvironment } from './judge-environment.ts';
import { judgeErrors } from './judge-errors.ts';
import { judgeExits } from './judge-exits.ts';
import { judgeHistory } from './judge-history.ts';
import { judgeInvariants } from './judge-invariants.ts';
import { judgeOpenLoop, judgeOverload } from './judge-overload.ts';
import { judgeProgram } from './judge-programs.ts';
import { endedEarly, judgeRecovery, startedLate } from './judge-recovery.ts';
import { requirePromisedFaults, waitForPostponedWork } from './promised-faults.ts';
import { findWokenWork } from './woken-work.ts';

/** Judges a run. Where the recording cannot decide, the judge asks for further runs. */
export async function judge(run: RecordedRun, environment: JudgeEnvironment): Promise<Results> {
	if (run.spec.openLoop !== undefined) return judgeOpenLoop(run);
	const ofOperations = await judgeOperations(run, environment);
	const observed = {
		...passedByDefault(environment.checkers),
		...ofOperations,
		...judgeEnd(run, ofOperations),
		...judgeAssertions(run, environment),
	};
	const confirmed = await confirmOutage(observed, run, environment);
	const served = await judgeService(confirmed, run, environment);
	const withExits = await judgeExits(served, run, decisionsOf(run), environment);
	const unaided = await findWokenWork(withExits, run, environment);
	const overdue = await waitForPostponedWork(unaided, run, environment);
	// A forbidden behavior may need a fault outside the promise, and the promise may leave further behaviors to review.
	return review(await requirePromisedFaults(review(overdue, run), run, environment), run);
}

/** Applies what the definition and the test allow and forbid. */
function review(results: Results, run: RecordedRun): Results {
	const decisions = decisionsOf(run);
	return Object.fromEntries(Object.entries(results).map(([name, result]) => [name, withDecisions(result, decisions)]));
}

function decisionsOf({ test: { system, options } }: RecordedRun): ReviewDecisions {
	return {
		allow: [...(system.allow ?? []), ...(options.allow ?? [])],
		forbid: [...(system.forbid ?? []), ...(options.forbid ?? [])],
	};
}

async function judgeOperations(run: RecordedRun, environment: JudgeEnvironment): Promise<Results> {
	const { end, faults, hasStarted, afterRun } = run;
	if ('error' in end) return { programs: judgeProgram(end, faults) };
	if (!hasStarted) return {};
	const { results, failure } = afterRun;
	const programs = failure && { programs: judgeProgram(failure, faults) };
	return { ...(await judgeHistory(run, end, environment)), ...results, ...programs };
}

function judgeEnd(run: RecordedRun, others: Results): Results {
	return {
		...(!run.isComplete && !('error' in run.end) && { recovery: endedEarly }),
		...(!run.hasStarted && { recovery: startedLate }),
		...judgeRecovery(run.recovery, run.test, run, others),
	};
}

/** Judges how the system serves its clients when no fault is active. */
async function judgeService(results: Results, run: RecordedRun, environment: JudgeEnvironment): Promise<Results> {
	const withErrors = await judgeErrors(await judgeOverload(results, run, environment), run, environment);
	return confirmErrorsOfCalls(withErrors, run, environment);
}

function judgeAssertions({ test, invariants, assertions }: RecordedRun, environment: JudgeEnvironment): Results {
	if (!isWanted(environment, 'invariants')) return {};
	return judgeInvariants(invariants, test.options.invariants === 'off' ? [] : assertions.failed);
}

/** These results may be absent from a verdict that passes, unless they were asked for by name, as a repro does. */
function passedByDefault(checkers: readonly string[] = []): Results {
	const names = checkers.filter((name) => ['programs', 'exits', 'recovery', ...afterRunChecks].includes(name));
	return Object.fromEntries(names.map((name) => [name, { valid: true, anomalies: [], millis: 0 }]));
}
