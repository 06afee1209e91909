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
	const [longest] = groupBy(inside, ({ f }) => f)
		.flatMap((ofKind) => outagesIn(ofKind, period.from))
		.sort((a, b) => b.unmetMs - a.unmetMs);
	if (longest === undefined) return [];
	const { failed, from, unmetMs } = longest;
	const earlier = { test, faults: run.faults.filter(({ time }) => time <= period.from) };
	if (unmetMs <= expectedRecoveryMsOf(earlier)) return [];
	const anomaly = anomalyOf(failed, { ...period, from }, run);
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

/** Each series of attempts without an answer. The one before the first answer counts from `since`. */
function outagesIn(attempts: readonly RecoveryAttempt[], since: number) {
	const series: RecoveryAttempt[][] = [[]];
	for (const attempt of attempts) {
		if (isAnswered(attempt)) series.push([]);
		else series.at(-1)!.push(attempt);
	}
	return series.flatMap((failed, index) => {
		if (failed.length === 0) return [];
		const from = index === 0 ? since : failed[0]!.from;
		return { failed, from, unmetMs: (failed.at(-1)!.from - from) / 1e6 };
	});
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
