import { behaviorName } from '../checker/review.ts';
import type { Anomaly, ReviewItem } from '../checker/verdict.ts';
import type { FaultEvent } from '../fault/fault.ts';
import { familyOf } from '../fault/fault-traits.ts';
import { truncate } from '../secrets/mask-text.ts';

/** A recovery that takes longer is to review, unless the user has set a limit or allowed a longer one. In milliseconds. */
export const usualRecoveryMs = 10_000;

/** What has not happened after this time never happens, unless the user has set a limit. It outlasts the common five-minute lease. */
export const usualDeadlineMs = 360_000;

/**
 * The item for a condition that was met late: `recovery within 30s`. Its name has a margin, so that the acceptance also covers other
 * seeds.
 */
export function lateItem(subject: string, tookMs: number, anomaly: Anomaly): ReviewItem {
	const seconds = Math.ceil((1.5 * tookMs) / 5_000) * 5;
	return {
		behavior: `${nameOf(subject)} within ${seconds}s`,
		anomaly,
		reason: 'A system may be that slow by design, for example because it waits for a lease',
		count: 1,
	};
}

/** The longest time that the user's entries in `allow` give this subject, in milliseconds. Undefined if none is about it. */
export function allowedDelayMs(subject: string, allow: readonly string[] = []): number | undefined {
	const delays = allow.flatMap((behavior) => delayOf(behavior) ?? []).filter((one) => one.subject === nameOf(subject));
	return delays.length === 0 ? undefined : 1000 * Math.max(...delays.map(({ seconds }) => seconds));
}

/** The parts of a name such as `recovery within 60s`. Undefined for other behaviors. */
export function delayOf(behavior: string): { readonly subject: string; readonly seconds: number } | undefined {
	const [, subject, seconds] = /^(.*) within (\d+)s$/.exec(behavior) ?? [];
	return subject === undefined ? undefined : { subject, seconds: Number(seconds) };
}

/** It leaves room for the time. */
function nameOf(subject: string): string {
	return truncate(behaviorName(subject), 100);
}

/** The longest pause of a backoff that has grown through all long faults, in milliseconds. A bound that accuses must allow for it. */
export function backoffMsOf(faults: readonly FaultEvent[]): number {
	return Math.ceil(longFaultPeriodsOf(faults).reduce((total, { from, to }) => total + to - from, 0) / 1e6);
}

/** The disjoint periods, in nanoseconds, of the faults that can block requests and have lasted longer than a usual recovery. */
export function longFaultPeriodsOf(
	faults: readonly FaultEvent[],
): readonly { readonly from: number; readonly to: number }[] {
	const healedAt = new Map(faults.filter(({ type }) => type === 'heal').map(({ id, time }) => [id, time]));
	const periods: { from: number; to: number }[] = [];
	for (const { type, id, time: from, fault } of faults) {
		const to = healedAt.get(id) ?? from;
		if (type !== 'inject' || to - from <= usualRecoveryMs * 1e6 || ['clock', 'load'].includes(familyOf(fault.kind)))
			continue;
		const last = periods.at(-1);
		if (last !== undefined && from <= last.to) last.to = Math.max(last.to, to);
		else periods.push({ from, to });
	}
	return periods;
}
