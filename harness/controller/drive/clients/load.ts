import type { LoadFault, Random } from '../../../model/index.ts';
import { drawNanos } from '../../../runtimes/shared/distribution.ts';

/** The clients that a load fault changes. */
export interface LoadTarget {
	readonly concurrency: number;
	/** Whether the thread's process has a pending operation. */
	isBusy(thread: number): boolean;
	/** Crashes the process of a thread. Its pending operation ends in `info`, and a new process replaces it. */
	crash(thread: number): void;
}

/**
 * Faults of clients: bursts, slow clients, crashing clients. The rates of several bursts are multiplied. Several
 * delays are added.
 */
export class Load {
	readonly #random: Random;
	#slow: readonly { readonly fault: LoadFault; readonly threads: ReadonlySet<number> }[] = [];
	#factors: readonly { readonly fault: LoadFault; readonly factor: number }[] = [];
	#target: LoadTarget | undefined;

	constructor(random: Random) {
		this.#random = random;
	}

	/** Sets the clients, which exist only after the run has begun. */
	attach(target: LoadTarget): void {
		this.#target = target;
	}

	/** The factor by which the rate of operations is increased. */
	get rateFactor(): number {
		return this.#factors.reduce((product, { factor }) => product * factor, 1);
	}

	/** The additional delay of replies to the client of this thread, in nanoseconds. */
	answerDelay(thread: number): number {
		let nanos = 0;
		for (const { fault, threads } of this.#slow) {
			if (fault.kind === 'client-slow' && threads.has(thread)) nanos += drawNanos(fault.delay, this.#random);
		}
		return nanos;
	}

	inject(fault: LoadFault): void {
		if (fault.kind === 'burst') this.#factors = [...this.#factors, { fault, factor: fault.factor }];
		else if (fault.kind === 'client-slow') {
			this.#slow = [...this.#slow, { fault, threads: new Set(this.#share(fault.share)) }];
		} else this.#crash(fault.share);
	}

	/** Crashed clients have already been replaced. */
	heal(fault: LoadFault): void {
		this.#factors = this.#factors.filter((other) => other.fault !== fault);
		this.#slow = this.#slow.filter((other) => other.fault !== fault);
	}

	/** Random clients, at least one. */
	#share(share: number): readonly number[] {
		const threads = Array.from({ length: this.#target?.concurrency ?? 0 }, (_, thread) => thread);
		return this.#random.shuffle(threads).slice(0, Math.max(1, Math.round(share * threads.length)));
	}

	#crash(share: number): void {
		const target = this.#target;
		if (target === undefined) return;
		const count = this.#share(share).length;
		const threads = this.#share(1);
		const busyFirst = [
			...threads.filter((thread) => target.isBusy(thread)),
			...threads.filter((thread) => !target.isBusy(thread)),
		];
		for (const thread of busyFirst.slice(0, count)) target.crash(thread);
	}
}
