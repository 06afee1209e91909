import type { FaultEvent, History } from '../../../model/index.ts';

export interface Disturbances {
	readonly history: History;
	/** Undefined for another tool's history, which does not say when faults were active. */
	readonly faults: readonly FaultEvent[] | undefined;
	/** The time until which messages were delayed, in nanoseconds. */
	readonly delayedUntil?: number;
	/** Set for a short run, whose clients retry after each restart until the system serves again. */
	readonly isRetried?: boolean;
}

/**
 * Returns whether the operation invoked at an index began after the last fault was healed. Always false if nothing is
 * known about faults.
 */
export function isHealthy({ history, faults, delayedUntil = 0 }: Disturbances): (invoked: number) => boolean {
	if (faults === undefined) return () => false;
	const { times } = history.columns;
	const healedAt = Math.max(delayedUntil, faults.findLast(({ type }) => type === 'heal')?.time ?? 0);
	return (invoked) => times[invoked]! >= healedAt;
}

/** Whether anything may have disturbed the system. */
export function isDisturbed({ faults, delayedUntil = 0 }: Disturbances): boolean {
	return faults === undefined || faults.length > 0 || delayedUntil > 0;
}
