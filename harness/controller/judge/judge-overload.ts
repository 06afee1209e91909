/** A system that recovers only after its clients have stopped may stay down for as long as they send requests. */
import { type Anomaly, type CheckerResult, usualRecoveryMs } from '../../model/index.ts';
import { formatSeconds } from '../../model/support/words.ts';
import type { RecordedRun } from '../execute/execute.ts';
import { groupBy, hasFailed, type RecoveryAttempt } from '../recover/attempts.ts';
import { waitsMsOf } from '../recover/await-recovery.ts';
import type { OpenLoop } from '../recover/open-loop.ts';
import { frequentErrors } from './answers/frequent-errors.ts';
import { defaultSuccessMin } from './answers/success-share.ts';
import type { Results } from './check.ts';
import { type JudgeEnvironment, tryRun } from './judge-environment.ts';
import { causeOf } from './judge-recovery.ts';

/** Each operation of an open loop may need a client of its own, and the simulation has addresses for 65,000. */
const operationsMax = 30_000;
const shownMax = 3;

/** The result of a run with `openLoop`. */
export function judgeOpenLoop({ staysOverloaded }: RecordedRun): Results {
	return { recovery: { valid: staysOverloaded !== true, anomalies: [], millis: 0 } };
}

/** If most operations failed until the clients stopped, this repeats the run and keeps the load. */
export async function judgeOverload(
	results: Results,
	run: RecordedRun,
	environment: JudgeEnvironment,
): Promise<Results> {
	const { spec, test, attempts, faults, recovery } = run;
	const healedAt = faults.at(-1)?.time;
	const isDecided = results['recovery']?.valid === false || results['progress']?.valid === false;
	if (healedAt === undefined || isDecided || test.options.steps !== undefined) return results;
	if (recovery !== undefined && (recovery.end !== 'recovered' || recovery.restarted.length > 0)) return results;
	const failed = failedUntilEnd(attempts, healedAt, test.options.recoveryMs * 1e6);
	const lastsWithoutLoad = run.probedErrors?.some(
		(errors) => errors.isEndless && errors.failed.includes(failed.at(-1)!),
	);
	if (failed.length === 0 || lastsWithoutLoad) return results;
	const withoutLoadMs = (Math.max(recovery?.endedAt ?? 0, failed.at(-1)!.to) - healedAt) / 1e6;
	const openLoop = openLoopFor(attempts, run);
	// A longer wait than without load rules out a timer as the reason.
	if (openLoop.forMs < withoutLoadMs + usualRecoveryMs || withoutLoadMs > waitsMsOf(test).later) return results;
	const loaded = await tryRun(environment, { ...spec, openLoop }, { checkers: ['recovery'] });
	if (loaded instanceof Error || loaded.verdict.checkers['recovery']?.valid !== false) return results;
	return { ...results, recovery: resultOf(anomalyOf(failed, openLoop, withoutLoadMs, run), openLoop, run) };
}

/**
 * The failed attempts after the healing, if they are most of the attempts and last as long as the clients. A node that refuses
 * connections is still starting, and is not overloaded.
 */
function failedUntilEnd(
	attempts: readonly RecoveryAttempt[],
	healedAt: number,
	recoveryNanos: number,
): readonly RecoveryAttempt[] {
	const healed = attempts.filter(({ from }) => from >= healedAt);
	const untilLast = healed.slice(0, healed.findLastIndex(hasFailed) + 1);
	const last = untilLast.at(-1);
	if (last === undefined || last.to < healedAt + recoveryNanos - 1e9 || last.error!.includes('ECONNREFUSED')) return [];
	const failed = untilLast.filter(hasFailed);
	const atEnd = untilLast.filter(({ from }) => from >= last.from - recoveryNanos / 2);
	return atEnd.filter(hasFailed).length > (1 - defaultSuccessMin) * atEnd.length ? failed : [];
}

/** The test's rate, unless the system has never served that much. */
function openLoopFor(attempts: readonly RecoveryAttempt[], { test }: RecordedRun): OpenLoop {
	const served = attempts.filter((one) => !hasFailed(one));
	const seconds = groupBy(served, ({ to }) => String(Math.floor(to / 1e9)));
	const rate = Math.min(test.options.rate, Math.max(1, ...seconds.map(({ length }) => length)));
	return { rate, forMs: Math.min(waitsMsOf(test).first, Math.floor((1000 * operationsMax) / rate)) };
}

function anomalyOf(
	failed: readonly RecoveryAttempt[],
	{ rate, forMs }: OpenLoop,
	withoutLoadMs: number,
	{ test, history, faults }: RecordedRun,
): Anomaly {
	const invoked = failed.map((one) => one.invoked);
	const summary =
		`The system recovers only when its clients stop. Under ${rate} operations a second, most of them still failed ${formatSeconds(forMs * 1e6)} ` +
		`after the last fault: ${frequentErrors(history, invoked)}. Without load, it recovered within ${formatSeconds(withoutLoadMs * 1e6)}. After a rest, it serves the same load.`;
	const cause = causeOf(faults.filter(({ type }) => type === 'inject').slice(-1), test);
	return {
		type: 'no-recovery',
		kind: 'overload',
		message: `${summary} ${cause}`,
		summary,
		meaning: 'The overload outlasts its cause, for example because retries keep a queue full.',
		operations: invoked.slice(0, shownMax),
		at: { timeNanos: failed[0]!.from },
	};
}

/** Only an overload that lasts for the whole wait has never ended. */
function resultOf(anomaly: Anomaly, { forMs }: OpenLoop, { test }: RecordedRun): CheckerResult {
	if (forMs >= waitsMsOf(test).first) return { valid: false, anomalies: [anomaly], millis: 0 };
	const reason = 'The load was too high for a longer wait, so the system may only have been working off a backlog';
	const toReview = [{ behavior: 'recovery only without load', anomaly, reason, count: 1 }];
	return { valid: true, anomalies: [], toReview, millis: 0 };
}
