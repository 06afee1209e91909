/**
 * The longest delay of `setTimeout` in milliseconds, 24.8 days: a longer timer fires at once. Only for libraries that
 * set their own timers; everything else uses `startTimer`.
 */
export const timerMsMax: number = 2 ** 31 - 1;

/** Calls a function once after a delay of any length in real time. Returns a function that cancels the timer. */
export function startTimer(delayMs: number, then: () => void): () => void {
	let timer: ReturnType<typeof setTimeout>;
	const wait = (leftMs: number): void => {
		timer = setTimeout(() => (leftMs > timerMsMax ? wait(leftMs - timerMsMax) : then()), Math.min(leftMs, timerMsMax));
	};
	wait(delayMs);
	return () => clearTimeout(timer);
}
