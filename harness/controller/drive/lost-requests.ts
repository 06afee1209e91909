import type { FaultEvent } from '../../model/index.ts';
import type { Clock } from '../../runtimes/cluster.ts';
import type { ClientEvent } from '../plan/pace/progress.ts';

/**
 * A request that a fault has lost blocks its thread until the operation timeout, which can outlast the run. So after a healing, the
 * thread moves on when the system has been silent for longer than such an operation has ever needed. The request stays open. Times are
 * in nanoseconds.
 */
export class LostRequests {
	readonly #clock: Clock;
	readonly #margin: number;
	readonly #moveOn: (process: number) => void;
	/** The invocations that have not ended, by process. */
	readonly #pending = new Map<number, ClientEvent>();
	/** By function: the longest time from the invocation, or from a later healing, to a success. */
	readonly #latencies = new Map<string, number>();
	#healedAt = 0;
	#succeededAt = 0;
	#cancelWait = (): void => {};

	/**
	 * @param margin is added to the longest latency
	 * @param moveOn gives the thread of an operation a new process
	 */
	constructor(clock: Clock, margin: number, moveOn: (process: number) => void) {
		this.#clock = clock;
		this.#margin = margin;
		this.#moveOn = moveOn;
	}

	onEvent(event: ClientEvent): void {
		const { type, process, f, time } = event;
		if (type === 'invoke') {
			this.#pending.set(process, event);
			return;
		}
		const since = Math.max(this.#pending.get(process)!.time, this.#healedAt);
		this.#pending.delete(process);
		if (type !== 'ok') return;
		this.#succeededAt = time;
		this.#latencies.set(f, Math.max(this.#latencies.get(f) ?? 0, time - since));
	}

	onFault({ type, time }: FaultEvent): void {
		if (type !== 'heal') return;
		this.#healedAt = time;
		this.#wait();
	}

	#wait(): void {
		this.#cancelWait();
		const at = Math.min(...[...this.#pending.values()].map((invocation) => this.#deadlineOf(invocation)));
		if (at === Number.POSITIVE_INFINITY) return;
		this.#cancelWait = this.#clock.setTimer(Math.max(0, Math.ceil(at - this.#clock.now())), () => {
			const lost = [...this.#pending.values()].filter((one) => this.#deadlineOf(one) <= this.#clock.now());
			for (const invocation of lost) {
				this.#moveOn(invocation.process);
				// A driver that has stopped reports no event.
				this.#pending.delete(invocation.process);
			}
			this.#wait();
		});
	}

	/** An operation of a kind that has never succeeded may be slow by design. */
	#deadlineOf({ f, time }: ClientEvent): number {
		const latency = time < this.#healedAt ? this.#latencies.get(f) : undefined;
		return Math.max(this.#healedAt, this.#succeededAt) + this.#margin + (latency ?? Number.POSITIVE_INFINITY);
	}
}
