import { watchInterruption } from '../../model/support/interruption.ts';
import { AbortedError } from '../../runtimes/runtime-error.ts';
import { measureProcess, measureThread, nameThread, type Stopwatch } from '../../runtimes/shared/host/cpu-time.ts';
import {
	createTerminationLock,
	lockForTermination,
	type TerminationLock,
	useTerminationLock,
} from '../../runtimes/shared/linux-abi/termination-lock.ts';

/** The memory that a worker's thread shares with the `RunLimit` of its task. */
export interface ThreadLink {
	readonly name: Uint8Array;
	readonly lock: TerminationLock;
	/** Its only element is 1 once the campaign is interrupted. */
	readonly isInterrupted: Uint8Array;
}

/** Enough for names like `4711/task/4712`. */
const nameLengthMax = 64;
/** The interval at which the limits are checked, in milliseconds. */
const checkMs = 50;

/** Called by a worker at the beginning of a task. Until then, the CPU time of all threads counts. */
export function linkThread(thread: ThreadLink | undefined): void {
	useTerminationLock(thread?.lock);
	thread?.name.set(new TextEncoder().encode(nameThread() ?? ''));
}

/** Runs a task of a worker with a signal that aborts when the campaign is interrupted. */
export async function withInterruption<Result>(
	thread: ThreadLink | undefined,
	task: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
	const controller = new AbortController();
	const poll = (): void => {
		if (thread !== undefined && Atomics.load(thread.isInterrupted, 0) === 1)
			controller.abort(new AbortedError('Interrupted'));
	};
	const timer = setInterval(poll, checkMs);
	using _ = watchInterruption(controller.signal, poll);
	try {
		return await task(controller.signal);
	} finally {
		clearInterval(timer);
	}
}

/** Aborts a run after some CPU time, at the end of the campaign's budget of real time, and when the campaign is interrupted. */
export class RunLimit implements Disposable {
	readonly thread: ThreadLink = {
		name: new Uint8Array(new SharedArrayBuffer(nameLengthMax)),
		lock: createTerminationLock(),
		isInterrupted: new Uint8Array(new SharedArrayBuffer(1)),
	};
	/** Undefined while the run may continue, and after an interruption. */
	reached: 'budget' | 'cpu' | undefined;
	readonly #controller = new AbortController();
	readonly #timer: NodeJS.Timeout;
	readonly #source: AbortSignal;
	readonly #ofProcess = measureProcess();
	#ofThread: Stopwatch | undefined;
	readonly #graceMs: number;
	#graceTimer: NodeJS.Timeout | undefined;
	readonly #abort = (): void => {
		Atomics.store(this.thread.isInterrupted, 0, 1);
		if (this.#graceMs === 0) this.#terminate(this.#source.reason);
		else this.#graceTimer = setTimeout(() => this.#terminate(this.#source.reason), this.#graceMs);
	};

	/** @param graceMs the time in which an interrupted task may still return what it has */
	constructor(cpuMs: number, isOverBudget: () => boolean, signal: AbortSignal, graceMs = 0) {
		this.#graceMs = graceMs;
		this.#timer = setInterval(() => {
			if (isOverBudget()) this.#end('budget');
			else if (this.#usedMs() > cpuMs) this.#end('cpu');
		}, checkMs);
		this.#source = signal;
		// `AbortSignal.any` leaks memory if a source signal is long-lived, like a campaign's.
		if (signal.aborted) this.#abort();
		else signal.addEventListener('abort', this.#abort);
	}

	get signal(): AbortSignal {
		return this.#controller.signal;
	}

	[Symbol.dispose](): void {
		clearInterval(this.#timer);
		clearTimeout(this.#graceTimer);
		this.#source.removeEventListener('abort', this.#abort);
	}

	#usedMs(): number {
		const name = Buffer.from(this.thread.name).toString().replace(/\0+$/, '');
		if (name !== '') this.#ofThread ??= measureThread(name);
		return (this.#ofThread ?? this.#ofProcess)();
	}

	#end(reason: 'budget' | 'cpu'): void {
		if (this.reached !== undefined) return;
		this.reached = reason;
		if (reason === 'budget') this.#abort();
		else this.#terminate();
	}

	/** The pool terminates the thread as soon as the signal aborts. */
	#terminate(reason?: unknown): void {
		lockForTermination(this.thread.lock);
		this.#controller.abort(reason);
	}
}
