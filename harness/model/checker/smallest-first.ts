import type { Anomaly } from './verdict.ts';

/**
 * Sorts anomalies by the number of operations that prove them, because small ones are easier to understand. Those
 * without operations come last.
 */
export function smallestFirst(anomalies: readonly Anomaly[]): readonly Anomaly[] {
	return anomalies.toSorted((a, b) => sizeOf(a) - sizeOf(b) || Number(needsTime(a)) - Number(needsTime(b)));
}

/** Contradictions that need real-time or session order are harder to understand. */
function needsTime({ type }: Anomaly): boolean {
	return /-(?:realtime|process)$/.test(type);
}

/** The number of operations that prove an anomaly; the greatest number if there are none. */
export function sizeOf({ operations }: Anomaly): number {
	return operations.length || Number.MAX_SAFE_INTEGER;
}
