import type { JsonValue } from '../../../harness/model/index.ts';

/**
 * Compares two timestamps: numbers, numbers as text (databases have more digits than a double), or dates in the format of ISO
 * 8601.
 */
export function compareTimes(a: JsonValue, b: JsonValue): number {
	const one = textOf(a);
	const other = textOf(b);
	if (isWhole(one) && isWhole(other)) {
		const difference = BigInt(one) - BigInt(other);
		return difference < 0n ? -1 : difference > 0n ? 1 : 0;
	}
	if (typeof a === 'number' && typeof b === 'number') return a - b;
	return one < other ? -1 : one > other ? 1 : 0;
}

/** Without the mark of Clojure's large numbers, and without the zone, which would follow the digits of a fraction. */
function textOf(time: JsonValue): string {
	return String(time).replace(/[NMZ]$/, '');
}

function isWhole(text: string): boolean {
	return /^-?\d+$/.test(text);
}
