import { type FaultEvent, type HistoryEvent, type Nemesis, type Random, takesNodesDown } from '../../../model/index.ts';

/** The share of kills that do not wait: many bugs need a second fault before the system has recovered. */
const immediateShare = 1 / 2;
/** A kill waits at most this many times as long as the system's slowest recovery so far. */
const waitFactorMax = 3;

export interface RecoveryOptions {
	/** The nemeses that wait for recovery. */
	readonly nemeses: readonly Nemesis[];
	/** The duration of the fault phase. */
	readonly timeMs: number;
	readonly random: Random;
}

/**
 * Measures how long a system takes to serve clients after its start, and again after each kill. Half of the kills wait
 * until the system has recovered from the last one, and then as long again. Otherwise a server that starts slowly keeps
 * getting killed before it has served a client, and nothing is tested. Other faults never wait: they only delay a
 * start.
 */
export class RecoveryTimer {
	readonly #options: RecoveryOptions;
	/** The last kill or restart, in nanoseconds. */
	#changedAt = 0;
	/** The clients whose operation began after it. */
	readonly #askedSince = new Set<number>();
	/** The end of the kill-free period. */
	#calmUntil: number | undefined;
	/** The longest time from a kill or restart to an answer; 0 if there was none yet. */
	#slowest = 0;
	/** Nemeses that have injected a fault, and whether their next one waits. */
	readonly #waits = new Map<string, boolean>();

	constructor(options: RecoveryOptions) {
		this.#options = options;
	}

	onEvent({ type, process, time }: Pick<HistoryEvent, 'type' | 'process' | 'time'>): void {
		if (this.#calmUntil !== undefined) return;
		if (type === 'invoke') this.#askedSince.add(process);
		else if (type === 'ok' && this.#askedSince.has(process)) {
			const duration = time - this.#changedAt;
			this.#calmUntil = time + duration;
			if (this.#changedAt > 0) this.#slowest = Math.max(this.#slowest, duration);
		}
	}

	onFault({ fault, time }: Pick<FaultEvent, 'fault' | 'time'>): void {
		if (!takesNodesDown(fault.kind)) return;
		this.#changedAt = time;
		this.#askedSince.clear();
		this.#calmUntil = undefined;
	}

	/** Whether a nemesis may inject a fault now. */
	permits({ name, kinds }: Nemesis, time: number): boolean {
		const { nemeses, timeMs } = this.#options;
		if (!kinds.some(takesNodesDown) || !nemeses.some((nemesis) => nemesis.name === name)) return true;
		// A system that never serves a client is killed too.
		if (!this.#waits.has(name) && time >= (timeMs * 1e6) / 2) return true;
		if (this.#waits.get(name) === false) return true;
		const isOverdue = this.#slowest > 0 && time >= this.#changedAt + waitFactorMax * this.#slowest;
		return isOverdue || (this.#calmUntil !== undefined && time >= this.#calmUntil);
	}

	onInjected(nemesis: string): void {
		if (this.#options.nemeses.length > 0) this.#waits.set(nemesis, !this.#options.random.chance(immediateShare));
	}
}
