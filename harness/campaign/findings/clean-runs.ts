import type { ReproductionRate } from '../shrink/trials/reproduction-rate.ts';

/** The accepted probability of a false "fixed": 95% confidence. */
export const errorMax = 0.05;

/**
 * The number of runs without a failure after which it is gone with 95% confidence, if `shown` of `runs` earlier runs had it.
 *
 * If nothing had changed, all failures would lie among the earlier runs with the probability
 * `C(runs, shown) / C(runs + clean, shown)`. This is Fisher's exact test for two proportions (Fisher, "The Design of Experiments",
 * 1935). It accounts for the uncertainty of a rate estimated from few failures: `ln 0.05 / ln(1 - rate)` runs would be too few
 * then. Whatever the true rate is, at most 5% of all campaigns find a failure and then call it fixed while it is still there.
 *
 * ```ts
 * cleanRunsNeeded({ shown: 10, runs: 20 }); // 6
 * cleanRunsNeeded({ shown: 3, runs: 200 }); // 342
 * ```
 */
export function cleanRunsNeeded({ shown, runs }: ReproductionRate, error: number = errorMax): number {
	if (shown === 0) return Number.POSITIVE_INFINITY;
	let low = 0;
	let high = 1;
	while (chanceOfNone({ shown, runs }, high) > error) {
		low = high;
		high = 2 * high;
	}
	while (high - low > 1) {
		const middle = Math.floor((low + high) / 2);
		if (chanceOfNone({ shown, runs }, middle) > error) low = middle;
		else high = middle;
	}
	return high;
}

/** The probability that `clean` further runs show nothing although nothing has changed. */
export function chanceOfNone({ shown, runs }: ReproductionRate, clean: number): number {
	let chance = 1;
	for (let i = 0; i < shown; i++) chance *= (runs - i) / (runs + clean - i);
	return chance;
}
