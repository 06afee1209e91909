import type { FaultEvent, TestOptions } from '../../../model/index.ts';
import type { Clock } from '../../../runtimes/cluster.ts';
import type { ClientEvent } from '../../plan/pace/progress.ts';

/** During a pause with `underLoad`, a thread moves on when its next operation is due. Its request stays open. */
export class SteadyLoad {
	readonly #clock: Clock;
	/** The time between two operations of one thread, in nanoseconds. */
	readonly #interval: number;
	readonly #moveOn: (invocation: ClientEvent) => void;
	/** Cancels the timer of each pending operation, by process. */
	readonly #timers = new Map<number, () => void>();
	#pauses = 0;

	constructor(clock: Clock, { concurrency, rate }: TestOptions, moveOn: (invocation: ClientEvent) => void) {
		this.#clock = clock;
		this.#interval = Math.floor((1e9 * concurrency) / rate);
		this.#moveOn = moveOn;
	}

	onFault({ type, fault }: FaultEvent): void {
		if ('underLoad' in fault) this.#pauses += type === 'inject' ? 1 : -1;
	}

	onEvent(event: ClientEvent): void {
		const { type, process } = event;
		this.#timers.get(process)?.();
		this.#timers.delete(process);
		if (type === 'invoke' && this.#pauses > 0)
			this.#timers.set(
				process,
				this.#clock.setTimer(this.#interval, () => this.#moveOn(event)),
			);
	}
}
