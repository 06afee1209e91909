/** A quiet run: its clients stop with the faults, and background work must finish without a new request. */
import { phases, sleepMs } from '../../generator/index.ts';
import type { Generator } from '../../model/index.ts';

/** The driver needs a time at which to ask again. It is woken long before. */
const holdNanos = 3600e9;

/** Holds back the final operations of a quiet run, until the final checks have seen what was done without a request. */
export class Silence {
	/** Runs before the final operations. */
	readonly generator: Generator;
	#onOver: (() => void) | undefined;
	#isReleased = false;

	/** @param furtherMs how long it lasts after the recovery time */
	constructor(furtherMs: number) {
		const hold: Generator = {
			next: ({ time }) => {
				if (this.#isReleased) return { type: 'exhausted' };
				this.#onOver?.();
				this.#onOver = undefined;
				return { type: 'pending', rest: hold, until: time + holdNanos };
			},
			update: () => hold,
		};
		this.generator = phases(sleepMs(furtherMs), hold);
	}

	whenOver(listener: () => void): void {
		this.#onOver = listener;
	}

	release(): void {
		this.#isReleased = true;
	}
}
