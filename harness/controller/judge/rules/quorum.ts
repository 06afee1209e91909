/** With `--heal quorum`, the majority serves each kind of operation while the minority is down. */
import { type Anomaly, contactsOf, type NodeId } from '../../../model/index.ts';
import { formatSeconds, listOf } from '../../../model/support/words.ts';
import { deadlineMsOf, expectedRecoveryMsOf } from '../../drive/deadline.ts';
import type { RecordedRun } from '../../execute/execute.ts';
import {
	groupBy,
	isAnswered,
	isServed,
	kindAtNode,
	type RecoveryAttempt,
	type SomeAttempts,
} from '../../recover/attempts.ts';
import { calmPeriodsOf, delayedUntilOf } from '../../recover/calm-periods.ts';
import { hasSeenEveryNodeAnswer } from '../../recover/outages.ts';
import { invalid, type RunFinding } from '../finding.ts';
import { errorsOf, evidenceOf } from './describe-outage.ts';
import { late } from './late.ts';

const checker = 'recovery';

/** The time in which the minority's crash was the only fault, in nanoseconds. */
interface QuorumPeriod {
	readonly from: number;
	readonly to: number;
	readonly up: readonly NodeId[];
	readonly down: readonly NodeId[];
}

/** Attempts of one kind without an answer between them. */
interface Series {
	readonly failed: readonly RecoveryAttempt[];
	readonly from: number;
	readonly unmetMs: number;
	/** Whether an answer has followed while the minority was down. */
	readonly hasEnded: boolean;
}

/** A single node that fails is only to review, because the promise is about the majority as a whole. */
export function quorum(run: RecordedRun): readonly RunFinding[] {
	const { test, attempts } = run;
	const period = periodOf(run);
	if (period === undefined) return [];
	const earlier = { test, faults: run.faults.filter(({ time }) => time <= period.from) };
	const slow = groupBy(attempts, ({ kind }) => kind)
		.filter((ofKind) => ofKind.some(isServed))
		.flatMap((ofKind) => outagesOfKind(ofKind, period, run))
		.filter(({ unmetMs }) => unmetMs > expectedRecoveryMsOf(earlier))
		.sort((a, b) => b.unmetMs - a.unmetMs);
	const deadlineMs = test.recoveryLimitMs ?? deadlineMsOf(earlier);
	// The load after the deadline may have helped. A limit is never extended.
	const unmet = slow.filter(({ hasEnded }) => !hasEnded || test.recoveryLimitMs !== undefined);
	const endless = unmet.find((one) => one.unmetMs >= deadlineMs && hasAskedAll(one, period));
	if (endless !== undefined) return [invalid(checker, anomalyOf(endless, period, run))];
	const [longest] = slow;
	if (longest === undefined) return [];
	const waited = { unmetMs: longest.unmetMs, tookMs: longest.unmetMs, unmetSince: longest.from };
	return [late(checker, 'recovery of a majority', waited, anomalyOf(longest, period, run))];
}

/** Those of the majority, and those of each node that serves this kind without faults. */
function outagesOfKind(
	attempts: readonly RecoveryAttempt[],
	period: QuorumPeriod,
	{ test, faults }: RecordedRun,
): readonly Series[] {
	const inside = attempts.filter(({ from }) => from >= period.from && from < period.to);
	const mustServe = ([{ node }]: SomeAttempts): boolean =>
		hasSeenEveryNodeAnswer(node, test, { attempts, faults, exitTimes: [] });
	return [
		...seriesIn(inside, period),
		...groupBy(inside, kindAtNode)
			.filter(mustServe)
			.flatMap((atNode) => seriesIn(atNode, period)),
	];
}

/** The clients may all have ended up at standbys. */
function hasAskedAll({ failed }: Series, { up }: QuorumPeriod): boolean {
	return up.every((node) => failed.slice(failed.length >> 1).some((one) => one.node === node));
}

function periodOf({ test, faults }: RecordedRun): QuorumPeriod | undefined {
	const [inject, heal] = faults.filter(({ fault }) => 'leavesQuorum' in fault);
	if (inject?.fault.kind !== 'crash' || heal === undefined) return undefined;
	const others = faults.filter(({ id, time }) => id !== inject.id && time <= heal.time);
	const calm = calmPeriodsOf(others, delayedUntilOf(test.options), []).find(({ to }) => to > heal.time);
	const down = inject.fault.nodes;
	const up = contactsOf(test.program, test.nodes).filter((node) => !down.includes(node));
	return calm && { from: Math.max(inject.time, calm.from), to: heal.time, up, down };
}

function seriesIn(attempts: readonly RecoveryAttempt[], period: QuorumPeriod): readonly Series[] {
	const series: RecoveryAttempt[][] = [[]];
	for (const attempt of attempts) {
		if (!isAnswered(attempt)) series.at(-1)!.push(attempt);
		else if (attempt.to <= period.to) series.push([]);
	}
	return series.flatMap((failed, index) => {
		if (failed.length === 0) return [];
		const { from } = failed[0]!;
		return { failed, from, unmetMs: (failed.at(-1)!.from - from) / 1e6, hasEnded: index < series.length - 1 };
	});
}

function anomalyOf({ failed, from }: Series, { down }: QuorumPeriod, run: RecordedRun): Anomaly {
	const last = failed.at(-1)!;
	const nodes = [...new Set(failed.map(({ node }) => node))].sort();
	const only = `${listOf(down.toSorted())} ${down.length === 1 ? 'was' : 'were'}`;
	return {
		type: 'no-progress',
		kind: 'quorum',
		message: `\`${last.kind}\` failed at ${listOf(nodes)} for ${formatSeconds(last.from - from)} while only ${only} down: ${errorsOf(failed, run)}.`,
		meaning: 'A majority of the nodes was up and connected, but these nodes did not serve.',
		...evidenceOf(failed),
		at: { timeNanos: from },
	};
}
