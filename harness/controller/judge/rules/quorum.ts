/** With `--heal quorum`, the majority serves each kind of operation while the minority is down. */
import { type Anomaly, contactsOf, type NodeId } from '../../../model/index.ts';
import { formatSeconds, listOf } from '../../../model/support/words.ts';
import { deadlineMsOf, expectedRecoveryMsOf } from '../../drive/deadline.ts';
import type { RecordedRun } from '../../execute/execute.ts';
import { groupBy, isAnswered, isServed, type RecoveryAttempt } from '../../recover/attempts.ts';
import { calmPeriodsOf, delayedUntilOf } from '../../recover/calm-periods.ts';
import { invalid, type RunFinding } from '../finding.ts';
import { errorsOf, evidenceOf } from './describe-outage.ts';
import { late } from './late.ts';

const checker = 'recovery';

/** The time in which the minority's crash was the only fault, in nanoseconds. */
interface QuorumPeriod {
	readonly from: number;
	readonly to: number;
	readonly down: readonly NodeId[];
}

export function quorum(run: RecordedRun): readonly RunFinding[] {
	const { test, attempts } = run;
	const period = periodOf(run);
	if (period === undefined) return [];
	const up = contactsOf(test.program, test.nodes).filter((node) => !period.down.includes(node));
	const worked = new Set(attempts.filter(isServed).map(({ f }) => f));
	const inside = attempts.filter(({ f, from }) => from >= period.from && from < period.to && worked.has(f));
	const [failed = []] = groupBy(inside, ({ f }) => f)
		.map(beforeFirstAnswer)
		.sort((a, b) => (b.at(-1)?.from ?? 0) - (a.at(-1)?.from ?? 0));
	const unmetMs = ((failed.at(-1)?.from ?? 0) - period.from) / 1e6;
	const earlier = { test, faults: run.faults.filter(({ time }) => time <= period.from) };
	if (unmetMs <= expectedRecoveryMsOf(earlier)) return [];
	const anomaly = anomalyOf(failed, period, run);
	// The clients may all have ended up at standbys.
	const hasAskedAll = up.every((node) => failed.slice(failed.length >> 1).some((one) => one.node === node));
	if (hasAskedAll && unmetMs >= (test.recoveryLimitMs ?? deadlineMsOf(earlier))) return [invalid(checker, anomaly)];
	return [late(checker, 'recovery of a majority', { unmetMs, tookMs: unmetMs }, anomaly)];
}

function periodOf({ test, faults }: RecordedRun): QuorumPeriod | undefined {
	const [inject, heal] = faults.filter(({ fault }) => 'leavesQuorum' in fault);
	if (inject?.fault.kind !== 'crash' || heal === undefined) return undefined;
	const others = faults.filter(({ id, time }) => id !== inject.id && time <= heal.time);
	const calm = calmPeriodsOf(others, delayedUntilOf(test.options), []).find(({ to }) => to > heal.time);
	return calm && { from: Math.max(inject.time, calm.from), to: heal.time, down: inject.fault.nodes };
}

function beforeFirstAnswer(attempts: readonly RecoveryAttempt[]): readonly RecoveryAttempt[] {
	const answered = attempts.findIndex(isAnswered);
	return answered === -1 ? attempts : attempts.slice(0, answered);
}

function anomalyOf(failed: readonly RecoveryAttempt[], { from, down }: QuorumPeriod, run: RecordedRun): Anomaly {
	const last = failed.at(-1)!;
	const only = `${listOf(down.toSorted())} ${down.length === 1 ? 'was' : 'were'}`;
	return {
		type: 'no-progress',
		kind: 'quorum',
		message: `\`${last.f}\` failed for ${formatSeconds(last.from - from)} while only ${only} down: ${errorsOf(failed, run)}.`,
		meaning: 'A majority of the nodes was up and connected, but did not serve.',
		...evidenceOf(failed),
		at: { timeNanos: from },
	};
}
