/** The percentile of sorted values, as in Jepsen: of n values, the one at ⌊n · share⌋. Undefined without values. */
export function percentile(sorted: readonly number[], share: number): number | undefined {
	return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))];
}
