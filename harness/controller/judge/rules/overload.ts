/** A system that recovers only after its clients have stopped may stay down for as long as they send requests. */
import { type Anomaly, textOfError, usualDeadlineMs } from '../../../model/index.ts';
import { formatSeconds } from '../../../model/support/words.ts';
import { deadlineMsOf } from '../../drive/deadline.ts';
import type { RecordedRun } from '../../execute/execute.ts';
import type { OpenLoop } from '../../plan/run-spec.ts';
import { groupBy, hasFailed, kindAtNode, mayBeRefusal, type RecoveryAttempt } from '../../recover/attempts.ts';
import { mayBeOverload, sampleMs } from '../../recover/open-loop.ts';
import { invalid, type RunFinding, toReview, unknown } from '../finding.ts';
import { causeOf, errorsOf, evidenceOf, lastInjection } from './describe-outage.ts';

const checker = 'recovery';
const behavior = 'recovery only without load';
/** Each operation of an open loop may need a client of its own, and the simulation has addresses for 65,000. */
const operationsMax = 30_000;

/** If most operations failed until the clients stopped, and the probes then succeeded, the control run keeps the load. */
export function overload(run: RecordedRun): readonly RunFinding[] {
	const { spec, test, attempts, faults, recovery } = run;
	const healedAt = faults.at(-1)?.time;
	if (healedAt === undefined || test.options.steps !== undefined) return [];
	if (recovery !== undefined && (!recovery.hasRecovered || recovery.restarted.length + recovery.startingUntil.size > 0))
		return [];
	const probed = [...(recovery?.outages ?? []), ...(recovery?.errors ?? [])];
	const failingWithoutLoad = probed
		.filter(({ endedAt }) => endedAt === undefined)
		.map(({ failed }) => kindAtNode(failed[0]));
	const counted = attempts.filter(
		(one) => !failingWithoutLoad.includes(kindAtNode(one)) && (probed.length > 0 || !mayBeRefusal(one)),
	);
	const failed = failedUntilEnd(counted, healedAt, test.options.recoveryMs * 1e6);
	if (failed.length === 0) return [];
	const withoutLoadMs = (Math.max(probed.length > 0 ? recovery!.endedAt : 0, failed.at(-1)!.to) - healedAt) / 1e6;
	// After the deadline, the probes have a load of their own.
	if (withoutLoadMs > deadlineMsOf(run)) return [];
	const openLoop = openLoopFor(attempts, run);
	// A longer wait than without load rules out a timer as the reason.
	if (openLoop.forMs < withoutLoadMs + sampleMs) {
		const reason =
			'The load was too high, or the recovery too slow, to test whether the system also recovers under load';
		const summary = `Most operations failed until the clients stopped: ${errorsOf(failed, run)}. ${recoveryIn(withoutLoadMs)}`;
		return [toReview(checker, { behavior, anomaly: anomalyOf(summary, failed, run), reason })];
	}
	const conclude = (loaded: RecordedRun | Error): readonly RunFinding[] => {
		if (loaded instanceof Error)
			return [
				unknown(
					checker,
					`most operations failed until the clients stopped, and a longer run under load failed: ${textOfError(loaded)}`,
				),
			];
		if (!loaded.staysOverloaded) return [];
		const summary =
			`The system recovers only when its clients stop. Under ${openLoop.rate} operations a second, most of them still failed ${formatSeconds(openLoop.forMs * 1e6)} ` +
			`after the last fault: ${errorsOf(failed, run)}. ${recoveryIn(withoutLoadMs)} After a rest, it serves the same load.`;
		return [findingOf(anomalyOf(summary, failed, run), openLoop)];
	};
	return [{ checker, level: 'open', control: { ...spec, openLoop }, steps: [checker], conclude }];
}

/** The failed attempts after the healing, if they are most of the attempts and last as long as the clients. */
function failedUntilEnd(
	attempts: readonly RecoveryAttempt[],
	healedAt: number,
	recoveryNanos: number,
): readonly RecoveryAttempt[] {
	const healed = attempts.filter(({ from }) => from >= healedAt);
	const failed = healed.filter(mayBeOverload);
	const last = failed.at(-1);
	if (last === undefined || last.to < healedAt + recoveryNanos - 1e9) return [];
	const loadedUntil = Math.max(last.from, healedAt + recoveryNanos);
	const atEnd = healed.filter(({ from }) => from >= last.from - recoveryNanos / 2 && from <= loadedUntil);
	return atEnd.filter(mayBeOverload).length > atEnd.length / 2 ? failed : [];
}

/** The test's rate, unless the system has never served that much. */
function openLoopFor(attempts: readonly RecoveryAttempt[], { test }: RecordedRun): OpenLoop {
	const served = attempts.filter((one) => !hasFailed(one));
	const seconds = groupBy(served, ({ to }) => String(Math.floor(to / 1e9)));
	const rate = Math.min(test.options.rate, Math.max(1, ...seconds.map(({ length }) => length)));
	const samples = Math.floor((1000 * operationsMax) / rate / sampleMs);
	return { rate, forMs: Math.min(usualDeadlineMs, samples * sampleMs) };
}

function recoveryIn(withoutLoadMs: number): string {
	return `Without load, it recovered within ${formatSeconds(withoutLoadMs * 1e6)}.`;
}

function anomalyOf(summary: string, failed: readonly RecoveryAttempt[], run: RecordedRun): Anomaly {
	const cause = causeOf(lastInjection(run.faults), run);
	return {
		type: 'no-recovery',
		kind: 'overload',
		message: `${summary} ${cause}`,
		summary,
		meaning: 'The overload outlasts its cause, for example because retries keep a queue full.',
		...evidenceOf(failed),
		at: { timeNanos: failed[0]!.from },
	};
}

/** Only an overload that lasts for the whole wait has never ended. */
function findingOf(anomaly: Anomaly, { forMs }: OpenLoop): RunFinding {
	if (forMs >= usualDeadlineMs) return invalid(checker, anomaly);
	const reason = 'The load was too high for a longer wait, so the system may only have been working off a backlog';
	return toReview(checker, { behavior, anomaly, reason });
}
