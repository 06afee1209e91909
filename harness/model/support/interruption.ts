/*
 * A signal aborts from the event loop, which gets no turn while a simulated program computes or a checker searches. Such loops call
 * `throwIfInterrupted`, which asks without the event loop.
 */

interface Watch {
	readonly signal: AbortSignal;
	poll(): void;
}

let watches: readonly Watch[] = [];

/**
 * Lets a signal end the simulations and checkers of this thread, also within an event, until the result is disposed.
 *
 * @param signal its reason should be an `AbortedError`
 * @param poll aborts the signal if another thread has asked for that. It is called very often, so it should only read shared memory
 */
export function watchInterruption(signal: AbortSignal, poll: () => void): Disposable {
	const watch = { signal, poll };
	watches = [...watches, watch];
	return {
		[Symbol.dispose]() {
			watches = watches.filter((other) => other !== watch);
		},
	};
}

/** Throws the reason of a signal of `watchInterruption` that has aborted. */
export function throwIfInterrupted(): void {
	for (const { signal, poll } of watches) {
		poll();
		signal.throwIfAborted();
	}
}

const ticks = new Set<() => void>();
const tickMs = 200;
let tickedAt = 0;

/** Calls a function a few times a second while a checker keeps timers from firing, until the returned function is called. */
export function onCheckerTick(tick: () => void): () => void {
	ticks.add(tick);
	return () => void ticks.delete(tick);
}

/** The clock of the deadlines of checkers: `performance.now()`. Throws like `throwIfInterrupted`. */
export function nowUnlessInterrupted(): number {
	throwIfInterrupted();
	const now = performance.now();
	if (Math.abs(now - tickedAt) >= tickMs) {
		tickedAt = now;
		for (const tick of ticks) tick();
	}
	return now;
}

/** Settles like a promise, but rejects as soon as a signal of `watchInterruption` aborts. The work behind the promise goes on. */
export function unlessInterrupted<T>(promise: Promise<T>): Promise<T> {
	const signals = watches.map(({ signal }) => signal);
	return new Promise<T>((resolve, reject) => {
		const abort = (): void => reject(signals.find(({ aborted }) => aborted)?.reason);
		for (const signal of signals) signal.addEventListener('abort', abort);
		promise.then(resolve, reject).finally(() => {
			for (const signal of signals) signal.removeEventListener('abort', abort);
		});
	});
}
