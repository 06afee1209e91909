/** Whether a sum that is too high can come from additions that took effect a few times, as retries do. */
export function isDoubled(sum: number, most: number): boolean {
	return sum > most && sum <= 4 * most;
}
