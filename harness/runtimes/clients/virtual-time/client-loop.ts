import { performance } from 'node:perf_hooks';
import { UsageError } from '../../../model/index.ts';
import { realTime } from './real-time.ts';

/** A condition that must hold before virtual time may advance. */
export interface Expectation {
	isMet(): boolean;
	/** The message of the `UsageError` that aborts the run if the client stays idle in real time. */
	readonly otherwise: string;
}

/** The clients count as stuck once this thread has been idle for this many milliseconds. */
const idleMsMax = 3_000;
const pollMs = 1;
/** An immediate of Node.js's C++ part runs in the next turn of the event loop, and may schedule another one unnoticed. */
const quietTurnsMin = 2;

/** Runs the promises, ticks and immediates of clients between two events of the simulation. */
export class ClientLoop {
	#isTouched = false;
	#expectations: Expectation[] = [];
	#immediates: (() => void)[] = [];
	/** The number of client tasks running in other threads, such as those of `crypto.subtle`. */
	#workCount = 0;
	#eventLoopWatch: Disposable | undefined;
	/** The turns of the real event loop that must still pass before virtual time advances. */
	#turnsDue = 0;
	#wake: () => void = () => {};
	/** Milliseconds since 1970, in virtual time. */
	readonly wallMs: () => number;

	#failure: Error | undefined;
	#equipment: Disposable | undefined;

	constructor(wallMs: () => number) {
		this.wallMs = wallMs;
	}

	/** Creates a resource that clients need, before the first client runs. */
	equip(make: () => Disposable): void {
		this.#equipment ??= make();
	}

	/** Disposes of the resources from `equip` and `followEventLoop`. */
	end(): void {
		this.#equipment?.[Symbol.dispose]();
		this.#equipment = undefined;
		this.#eventLoopWatch?.[Symbol.dispose]();
		this.#eventLoopWatch = undefined;
	}

	/** Call this after anything that may have resolved a client's promise. */
	touch(): void {
		this.#isTouched = true;
		if (this.#eventLoopWatch !== undefined) this.#turnsDue = quietTurnsMin + 1;
	}

	/** From now on, virtual time advances only after the real event loop has run without touching a client. */
	followEventLoop(watch: () => Disposable): void {
		this.#eventLoopWatch ??= watch();
		this.touch();
	}

	/** Virtual time does not advance until the expectation is met. */
	expect(expectation: Expectation): void {
		this.touch();
		this.#expectations.push(expectation);
	}

	/** Aborts the run with an error. */
	fail(error: Error): void {
		this.touch();
		this.#failure ??= error;
	}

	get isAtRest(): boolean {
		return !this.#isTouched;
	}

	setImmediate(task: () => void): void {
		this.#immediates.push(task);
	}

	/**
	 * Marks the start of real-time work that virtual time must wait for. Returns the function to call when it is done.
	 */
	beginWork(): () => void {
		let isOver = false;
		this.#workCount++;
		return () => {
			if (isOver) return;
			isOver = true;
			this.touch();
			if (--this.#workCount === 0) this.#wake();
		};
	}

	/**
	 * Lets clients run until all of them wait for time, a message, or something outside the simulation. Returns false in
	 * the last case; `untilProgress` waits for that. Must not be called from a promise handler, because microtasks do not
	 * nest.
	 */
	settle(): boolean {
		runPromises();
		while (this.#immediates.length > 0) {
			for (const task of this.#immediates.splice(0)) {
				task();
				runPromises();
			}
		}
		const failure = this.#failure;
		this.#failure = undefined;
		if (failure !== undefined) throw failure;
		this.#expectations = this.#expectations.filter((expectation) => !expectation.isMet());
		if (this.#turnsDue > 0) this.#turnsDue--;
		this.#isTouched = this.#turnsDue > 0 || this.#workCount > 0 || this.#expectations.length > 0;
		return !this.#isTouched;
	}

	/** Waits in real time. Rejects with a `UsageError` if nothing happens. */
	async untilProgress(): Promise<void> {
		const start = performance.eventLoopUtilization().idle;
		while (this.#workCount > 0 || this.#expectations.length > 0) {
			await new Promise<void>((resolve) => {
				this.#wake = resolve;
				if (this.#workCount === 0) realTime.setTimeout(resolve, pollMs);
			});
			this.#expectations = this.#expectations.filter((expectation) => !expectation.isMet());
			const [unmet] = this.#expectations;
			if (unmet !== undefined && performance.eventLoopUtilization().idle - start > idleMsMax) {
				throw new UsageError(unmet.otherwise);
			}
		}
	}
}

/**
 * Runs all ticks and promises, as Node.js does after each callback. `process._tickCallback` is undocumented, but exists
 * in every version. The documented way, a callback of `setImmediate`, takes as long as a whole operation.
 */
const runPromises = (process as NodeJS.Process & { _tickCallback(): void })._tickCallback;
