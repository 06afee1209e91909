import type { FaultEvent, TestOptions } from '../../model/index.ts';
import { nodesAfterError } from '../drive/faults/refusal-watch.ts';
import type { RecoveryAttempt } from './attempts.ts';

/** A time without an active fault, in nanoseconds. */
export interface CalmPeriod {
	readonly from: number;
	/** `Infinity` for the last one. */
	readonly to: number;
	/** The injections since the previous period. */
	readonly after: readonly FaultEvent[];
}

/**
 * The periods between the faults of a run, and the one after them. The time before the first fault is a period only if there is no
 * fault. An injected error lasts until its node restarts, because a program may refuse to work until then.
 *
 * @param delayedUntil until when messages were delayed, in nanoseconds
 * @param exitTimes when processes exited by themselves. A new period begins there, because the system must recover again
 */
export function calmPeriodsOf(
	faults: readonly FaultEvent[],
	delayedUntil: number,
	exitTimes: readonly number[],
): readonly CalmPeriod[] {
	const periods: CalmPeriod[] = [];
	const active = new Set<number>();
	const hasErrors = faults.some(({ fault }) => fault.kind === 'syscall-error');
	let after: FaultEvent[] = [];
	let from: number | undefined = faults.length === 0 ? 0 : undefined;
	const endAt = (to: number): void => {
		if (from === undefined || Math.max(from, delayedUntil) >= to) return;
		const start = Math.max(from, delayedUntil);
		const borders = [start, ...exitTimes.filter((time) => start < time && time < to), to];
		periods.push(...borders.slice(1).map((end, i) => ({ from: borders[i]!, to: end, after: i === 0 ? after : [] })));
		after = [];
	};
	// An injection is recorded when it has ended, so a shorter one may precede it.
	for (const [index, event] of [...faults.entries()].sort(([, a], [, b]) => beginningOf(a) - beginningOf(b))) {
		if (event.type === 'inject') {
			endAt(beginningOf(event));
			active.add(event.id);
			after.push(event);
		} else active.delete(event.id);
		const isCalm = active.size === 0 && !(hasErrors && nodesAfterError(faults.slice(0, index + 1)).length > 0);
		from = isCalm ? event.time : undefined;
	}
	endAt(Number.POSITIVE_INFINITY);
	return periods;
}

function beginningOf({ orderedAt, time }: FaultEvent): number {
	return orderedAt ?? time;
}

/** The time until which a run has delayed messages on purpose, in nanoseconds. */
export function delayedUntilOf({ delays }: TestOptions): number {
	return delays === undefined || delays.kind === 'constant' ? 0 : (delays.untilMs ?? 0) * 1e6;
}

/** When the last fault was healed, and messages were no longer delayed, in nanoseconds. */
export function healedAtOf(faults: readonly FaultEvent[], options: TestOptions): number {
	return Math.max(faults.at(-1)?.time ?? 0, delayedUntilOf(options));
}

/** When the first fault began, in nanoseconds. `Infinity` if there was none. */
export function firstFaultAt(faults: readonly FaultEvent[]): number {
	return faults.reduce((first, event) => Math.min(first, beginningOf(event)), Number.POSITIVE_INFINITY);
}

/** The start of a run is the time before its first fault. Without faults, it is the first tenth of the attempts. */
export function endOfStart(attempts: readonly RecoveryAttempt[], faults: readonly FaultEvent[]): number {
	return faults.length > 0 ? firstFaultAt(faults) : attempts[Math.floor(attempts.length / 10)]!.from;
}
