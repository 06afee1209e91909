export { formatDuration } from '../harness/model/support/words.ts';

/** Formats a time of a run in nanoseconds, to the millisecond: `12.345 s`. */
export function formatSeconds(nanoseconds: number): string {
	return `${(nanoseconds / 1e9).toFixed(3)} s`;
}

/** Like `formatSeconds`, to a tenth of a millisecond, for times that are close together: `12.3456 s`. */
export function formatMoment(nanoseconds: number): string {
	return `${(nanoseconds / 1e9).toFixed(4)} s`;
}

/** `1,234,567` */
export function formatCount(number: number): string {
	return String(number).replace(/\B(?=(\d{3})+$)/g, ',');
}
