import { isAnswer, isRequest, outcomeOf, type TestOptions, type Workload } from '../../../model/index.ts';
import type { ClientEvent } from './progress.ts';
import type { PaceScale } from './scale.ts';

/** The evidence needs at least this many bursts without an error. */
const burstsMin = 2;
/** A kind of operation or a client that the workload has not used in this many bursts is no longer waited for. */
const burstsMax = 10;
/** With the evidence, the operations of this many bursts are spread over the recovery time. */
const watchingBursts = 3;

/**
 * Decides when clients work during the recovery time. They keep the full rate until each client has been served and each kind of
 * operation has succeeded again, without an error in between. Then single operations watch the system, and the first error brings
 * the full rate back for good. The time itself is not cut short: replicas converge in it, background work ends, and programs crash late.
 */
export class RecoveryEvidence {
	/** In the recovery time, in nanoseconds. */
	firstAnswerAt: number | undefined;
	readonly #options: TestOptions;
	readonly #scale: PaceScale;
	readonly #workload: Workload;
	/** The kinds of operations, and the threads of clients, that have had a success in this run. */
	readonly #worked = new Set<string | number>();
	/** Those of them that have not worked since the last error, and whether they have been tried. */
	#missing = new Map<string | number, boolean>();
	/** The clients whose operation began in the recovery time. */
	readonly #asked = new Set<number>();
	#state: 'faults' | 'collecting' | 'watching' | 'refuted' = 'faults';
	#served = 0;
	#invokedAt = 0;
	#hasJustSucceeded = false;

	constructor(options: TestOptions, scale: PaceScale, workload: Workload) {
		this.#options = options;
		this.#scale = scale;
		this.#workload = workload;
	}

	get hasBegun(): boolean {
		return this.#state !== 'faults';
	}

	/** Call it when the recovery time begins. Further calls do nothing. */
	begin(): void {
		if (!this.hasBegun) this.#collectAgain();
	}

	/**
	 * The earliest time of the next operation, in nanoseconds.
	 *
	 * @param isSizeUsedUp a system that serves then gets single operations, also while a slow kind of operation is still missing
	 */
	restsUntil(isSizeUsedUp: boolean): number {
		const serves = this.#state === 'collecting' && this.#served >= burstsMin * this.#scale.burst;
		const isWatching = this.#state === 'watching' || (serves && isSizeUsedUp);
		return isWatching && this.#hasJustSucceeded ? this.watchesAt : 0;
	}

	/** The time of the next single operation, in nanoseconds. */
	get watchesAt(): number {
		return this.#invokedAt + (this.#options.recoveryMs * 1e6) / (watchingBursts * this.#scale.burst);
	}

	onEvent(event: ClientEvent): void {
		const { type, process, time } = event;
		const kind = kindOf(event);
		const thread = process % this.#options.concurrency;
		if (type === 'invoke') {
			this.#invokedAt = time;
			if (this.hasBegun) this.#asked.add(process);
			for (const one of [kind, thread]) if (this.#missing.has(one)) this.#missing.set(one, true);
			return;
		}
		this.#hasJustSucceeded = type === 'ok';
		if (type === 'ok') this.#worked.add(kind).add(thread);
		if (!this.#asked.has(process) || this.#state === 'refuted') return;
		if (isAnswer(outcomeOf(event, this.#workload))) this.#count(event, kind, thread);
		else if (this.#state === 'watching') this.#state = 'refuted';
		else this.#collectAgain();
	}

	#count({ type, f, time }: ClientEvent, kind: string, thread: number): void {
		this.firstAnswerAt ??= time;
		this.#served++;
		this.#missing.delete(thread);
		if (type === 'ok' || this.#workload.mayAlwaysFail?.includes(f)) this.#missing.delete(kind);
		const bursts = this.#served / this.#scale.burst;
		if (bursts < burstsMin || this.#worked.size === 0) return;
		if ([...this.#missing.values()].every((isTried) => !isTried && bursts >= burstsMax)) this.#state = 'watching';
	}

	#collectAgain(): void {
		this.#state = 'collecting';
		this.#served = 0;
		this.#missing = new Map([...this.#worked].map((one) => [one, this.#missing.get(one) ?? false]));
	}
}

/** The function, or a request without its ids: `GET /orders/*`. */
function kindOf({ f, key }: ClientEvent): string {
	return isRequest(f, key)
		? `${f} ${String(key)
				.replace(/\?.*/, '')
				.replace(/[^/]*\d[^/]*/g, '*')}`
		: f;
}
