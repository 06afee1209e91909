/** How a wait has ended. */
export interface Waited {
	readonly isMet: boolean;
	/** The longest time in which the condition was seen to be unmet and came no closer, in milliseconds. */
	readonly unmetMs: number;
	/** The same, up to the look that saw the progress. */
	readonly tookMs: number;
	/** When that time began, in nanoseconds. */
	readonly unmetSince: number;
}

export const notYetWaited: Waited = { isMet: false, unmetMs: 0, tookMs: 0, unmetSince: 0 };

const pauseMinNanos = 100e6;

/**
 * The schedule of every wait for a condition: a recovery, jobs, final checks, replicas and actions. The pauses between its looks
 * grow with the time that it has waited. The deadline counts from the last progress, so that a backlog is no failure.
 */
export class Eventually {
	waited: Waited = notYetWaited;
	readonly #deadlineNanos: number;
	#since: number;
	#leastMissing: number | undefined;

	/** @param since when the condition became due, in nanoseconds */
	constructor(deadlineMs: number, since: number) {
		this.#deadlineNanos = deadlineMs * 1e6;
		this.#since = since;
	}

	/**
	 * Returns the pause before the next look, or undefined if the wait is over. Only a look that began after the deadline shows that
	 * the deadline was missed. Times are in nanoseconds.
	 *
	 * @param missing how many things the look has missed: 0 if the condition is met, and `Infinity` if the look has failed
	 */
	afterLook(missing: number, beganAt: number, now: number): number | undefined {
		const tookMs = Math.max(this.waited.tookMs, (now - this.#since) / 1e6);
		if (missing === 0 || missing < (this.#leastMissing ?? missing)) this.#since = beganAt;
		this.#leastMissing = Math.min(missing, this.#leastMissing ?? missing);
		const unmetMs = Math.max(this.waited.unmetMs, (beganAt - this.#since) / 1e6);
		const unmetSince = unmetMs > this.waited.unmetMs ? this.#since : this.waited.unmetSince;
		this.waited = { isMet: missing === 0, unmetMs, tookMs, unmetSince };
		const deadline = this.#since + this.#deadlineNanos;
		if (missing === 0 || beganAt >= deadline) return undefined;
		const pause = Math.max(pauseMinNanos, (now - this.#since) / 4);
		return Math.ceil(Math.max(0, Math.min(pause, deadline - now)));
	}
}
