import { type FaultEvent, faultTraits } from '../../model/index.ts';
import type { Clock } from '../../runtimes/cluster.ts';
import type { ClientEvent } from '../plan/pace/progress.ts';

/**
 * A client that cannot cancel a request gets its answer however late it is, and the answer must be checked. So while a fault delays a
 * running node, only the thread moves on at the operation timeout. The request stays open until that much time after the healing.
 */
export class LateAnswers {
	readonly #clock: Clock;
	readonly #timeoutNanos: number;
	readonly #moveOn: (invocation: ClientEvent) => void;
	/** The invocations for which a thread waits, by process. */
	readonly #awaited = new Map<number, ClientEvent>();
	readonly #activeFaults = new Set<number>();
	#healedAt = Number.NEGATIVE_INFINITY;

	/** @param moveOn gives the thread of an operation a new process */
	constructor(clock: Clock, timeoutNanos: number, moveOn: (invocation: ClientEvent) => void) {
		this.#clock = clock;
		this.#timeoutNanos = timeoutNanos;
		this.#moveOn = moveOn;
	}

	onEvent(event: ClientEvent): void {
		if (event.type === 'invoke') this.#awaited.set(event.process, event);
		else this.#awaited.delete(event.process);
	}

	onFault({ type, id, fault, time }: FaultEvent): void {
		if (faultTraits[fault.kind].restart !== 'never') return;
		if (type === 'inject') this.#activeFaults.add(id);
		else if (this.#activeFaults.delete(id)) this.#healedAt = time;
	}

	/** Call it when the operation of a process times out. Returns whether its request stays open for another timeout. */
	keepsOpen(process: number): boolean {
		if (this.#activeFaults.size === 0 && this.#clock.now() >= this.#healedAt + this.#timeoutNanos) return false;
		const invocation = this.#awaited.get(process);
		if (invocation !== undefined) this.#moveOn(invocation);
		return true;
	}
}
