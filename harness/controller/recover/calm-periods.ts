import type { Fault, FaultEvent } from '../../model/index.ts';
import { nodesAfterError } from '../drive/faults/refusal-watch.ts';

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
	for (const [index, event] of faults.entries()) {
		if (event.type === 'inject') {
			endAt(event.orderedAt ?? event.time);
			active.add(event.id);
			after.push(event);
		} else active.delete(event.id);
		const isCalm = active.size === 0 && !(hasErrors && nodesAfterError(faults.slice(0, index + 1)).length > 0);
		from = isCalm ? event.time : undefined;
	}
	endAt(Number.POSITIVE_INFINITY);
	return periods;
}

/** The name of an upgrade, a downgrade or an action. Undefined for any other fault. */
export function changeOf(fault: Fault): string | undefined {
	if (fault.kind === 'action') return fault.interruptsService ? undefined : fault.name;
	if (fault.kind !== 'stop' || fault.build === undefined) return undefined;
	return fault.build === 'new' ? 'upgrade' : 'downgrade';
}
