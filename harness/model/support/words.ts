/** `1 run`, `3 runs`. */
export function countOf(number: number, what: string): string {
	return `${number} ${what}${number === 1 ? '' : 's'}`;
}

/** `n1, n2 and n3` */
export function listOf(words: readonly string[]): string {
	return words.length < 2 ? words.join() : `${words.slice(0, -1).join(', ')} and ${words.at(-1)}`;
}

/** A share of 1, to a tenth of a percent: `12.5%`. */
export function percentOf(share: number): string {
	return `${Math.round(share * 1000) / 10}%`;
}

/** A span of time, given in nanoseconds, with about three significant digits: `850 µs`, `12.3 ms`, `4.56 s`. */
export function formatDuration(nanoseconds: number): string {
	const size = Math.abs(nanoseconds);
	if (size < 1e3) return `${nanoseconds} ns`;
	if (size < 1e6) return `${round(nanoseconds / 1e3)} µs`;
	if (size < 1e9) return `${round(nanoseconds / 1e6)} ms`;
	return `${round(nanoseconds / 1e9)} s`;
}

function round(value: number): string {
	const digits = Math.abs(value) >= 100 ? 0 : Math.abs(value) >= 10 ? 1 : 2;
	return String(Number(value.toFixed(digits)));
}
