import type { Process, Thread } from './process.ts';

/** The threads of a program: those that can run, in order, those that wait, and those of stopped processes. */
export class ThreadScheduler {
	#ready: Thread[] = [];
	#waiting: Thread[] = [];
	#held: Thread[] = [];

	get waiting(): readonly Thread[] {
		return this.#waiting;
	}

	get hasReady(): boolean {
		return this.#ready.length > 0;
	}

	get hasOthers(): boolean {
		return this.#ready.length + this.#waiting.length > 0;
	}

	/** When the first waiting thread continues at the latest. */
	get wakesAt(): number {
		let first = Number.POSITIVE_INFINITY;
		for (const { waiting } of this.#waiting) first = Math.min(first, waiting!.until);
		return first;
	}

	makeReady(thread: Thread): void {
		this.#ready.push(thread);
	}

	/** Lets a thread that is ready or waits run before all others. Returns false for any other thread. */
	runFirst(thread: Thread): boolean {
		if (!this.#ready.includes(thread) && !this.#waiting.includes(thread)) return false;
		this.remove(thread);
		thread.waiting = undefined;
		this.#ready.unshift(thread);
		return true;
	}

	makeWait(thread: Thread): void {
		this.#waiting.push(thread);
	}

	remove(thread: Thread): void {
		this.#ready = this.#ready.filter((other) => other !== thread);
		this.#waiting = this.#waiting.filter((other) => other !== thread);
		this.#held = this.#held.filter((other) => other !== thread);
	}

	clear(): void {
		this.#ready = [];
		this.#waiting = [];
		this.#held = [];
	}

	/** The process is not stopped any more. */
	release(process: Process): void {
		this.#ready.push(...this.#held.filter((thread) => thread.process === process));
		this.#held = this.#held.filter((thread) => thread.process !== process);
	}

	/** The thread that runs next; none if all wait. */
	next(now: number): Thread | undefined {
		if (this.#ready.length === 0 && this.#waiting.length > 0) this.wake(now);
		let thread = this.#ready.shift();
		while (thread?.process.isStopped) {
			this.#held.push(thread);
			thread = this.#ready.shift();
		}
		return thread;
	}

	/** Wakes all threads whose condition holds. */
	wake(now: number): void {
		const still: Thread[] = [];
		for (const thread of this.#waiting) {
			const { until, isReady, isDelayedWakeup } = thread.waiting!;
			if ((thread.isWoken && !isDelayedWakeup) || thread.isInterrupted || until <= now || isReady?.()) {
				thread.waiting = undefined;
				this.#ready.push(thread);
			} else still.push(thread);
		}
		this.#waiting = still;
	}
}
