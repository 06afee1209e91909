import type { FaultEvent, TestOptions } from '../../model/index.ts';
import type { Clock } from '../../runtimes/cluster.ts';

interface OpenRequest {
	/** The ids of the faults that were active at its timeout, and still are. */
	readonly faults: Set<number>;
	readonly giveUp: () => void;
	cancelTimeout?: () => void;
}

/**
 * A program's own timeout may be longer than that of an operation, and the answer that follows it must be checked. So a request that
 * times out during a fault stays open until one timeout after the healing, while its thread moves on. Each thread keeps only one such
 * request, so that connections do not pile up, and programs also meet clients that give up.
 */
export class LateAnswers {
	readonly #clock: Clock;
	readonly #timeoutNanos: number;
	readonly #concurrency: number;
	readonly #moveOn: (process: number) => void;
	readonly #activeFaults = new Set<number>();
	/** By thread. */
	readonly #requests = new Map<number, OpenRequest>();

	/** @param moveOn gives the thread of an operation a new process */
	constructor(
		clock: Clock,
		{ concurrency, operationTimeoutMs }: Pick<TestOptions, 'concurrency' | 'operationTimeoutMs'>,
		moveOn: (process: number) => void,
	) {
		this.#clock = clock;
		this.#timeoutNanos = operationTimeoutMs * 1e6;
		this.#concurrency = concurrency;
		this.#moveOn = moveOn;
	}

	onFault({ type, id }: FaultEvent): void {
		if (type === 'inject') this.#activeFaults.add(id);
		else this.#endFault(id);
	}

	/** Call it when the operation of a process times out. Returns the function to call when it has ended, or undefined if it must end now. */
	keepOpen(process: number, giveUp: () => void): (() => void) | undefined {
		const thread = process % this.#concurrency;
		if (this.#activeFaults.size === 0 || this.#requests.has(thread)) return undefined;
		const request: OpenRequest = { faults: new Set(this.#activeFaults), giveUp };
		this.#requests.set(thread, request);
		this.#moveOn(process);
		return () => {
			request.cancelTimeout?.();
			if (this.#requests.get(thread) === request) this.#requests.delete(thread);
		};
	}

	#endFault(id: number): void {
		this.#activeFaults.delete(id);
		for (const request of this.#requests.values())
			if (request.faults.delete(id) && request.faults.size === 0)
				request.cancelTimeout = this.#clock.setTimer(this.#timeoutNanos, request.giveUp);
	}
}
