import type { CheckerInput } from '../../harness/model/index.ts';

/** The time in nanoseconds from which no fault was active: the last one was healed, and messages were no longer held back. */
export function healedAtOf({ faults, delayedUntil = 0 }: Pick<CheckerInput, 'faults' | 'delayedUntil'>): number {
	return faults.reduce((latest, { time }) => Math.max(latest, time), delayedUntil);
}
