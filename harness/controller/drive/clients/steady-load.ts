import type { FaultEvent, TestOptions } from '../../../model/index.ts';
import type { Clock } from '../../../runtimes/cluster.ts';
import type { ClientEvent } from '../../plan/pace/progress.ts';

/** During a pause with `underLoad`, a thread moves on when its next operation is due. Its request stays open. */
export class SteadyLoad {
	readonly #clock: Clock;
	/** The time between two operations of one thread, in nanoseconds. */
	readonly #interval: number;
	readonly #moveOn: (process: number) => void;
	/** The invocations that have not ended, by process. */
	readonly #pending = new Map<number, ClientEvent>();
	#pauses = 0;

	constructor(clock: Clock, { concurrency, rate }: TestOptions, moveOn: (process: number) => void) {
		this.#clock = clock;
		this.#interval = Math.floor((1e9 * concurrency) / rate);
		this.#moveOn = moveOn;
	}

	onFault({ type, fault }: FaultEvent): void {
		if (!('underLoad' in fault)) return;
		this.#pauses += type === 'inject' ? 1 : -1;
		for (const invocation of this.#pending.values()) this.#watch(invocation);
	}

	onEvent(event: ClientEvent): void {
		if (event.type === 'invoke') {
			this.#pending.set(event.process, event);
			this.#watch(event);
		} else this.#pending.delete(event.process);
	}

	#watch(invocation: ClientEvent): void {
		if (this.#pauses === 0) return;
		this.#clock.setTimer(this.#interval, () => {
			if (this.#pauses > 0 && this.#pending.get(invocation.process) === invocation) this.#moveOn(invocation.process);
		});
	}
}
