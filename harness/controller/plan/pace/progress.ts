import { type FaultEvent, type HistoryEvent, isAimed, type NodeId } from '../../../model/index.ts';

export type ClientEvent = Omit<HistoryEvent, 'index'>;

/** What the clients have seen since the last fault. Times are in nanoseconds. */
export class ClientProgress {
	/** When the first operation after the last success began; undefined if there was none. */
	unansweredSince: number | undefined;
	/** The number of operations that have ended since the last success. */
	failures = 0;
	/** The number of successes in the whole run. */
	successes = 0;
	/** When a fault was last injected or healed. */
	changedAt = 0;
	/** The time from the last healing to the first success after it. */
	lastRecovery = 0;
	readonly #homeOf: (process: number) => NodeId;
	/** The clients whose operation began after the last fault. */
	readonly #askedSince = new Set<number>();
	readonly #nodesThatServed = new Set<NodeId>();
	/** The nodes whose clients have had no success since a triggered fault was healed. */
	readonly #unchecked = new Set<NodeId>();
	#hasSuccess = false;
	#healedAt: number | undefined;

	constructor(homeOf: (process: number) => NodeId) {
		this.#homeOf = homeOf;
	}

	/** Whether an operation that began after the last fault has succeeded, and each node that was hit at a fault point serves again. */
	get isMade(): boolean {
		return this.#hasSuccess && this.#unchecked.size === 0;
	}

	onEvent({ type, process, time }: ClientEvent): void {
		if (type === 'invoke') {
			this.unansweredSince ??= time;
			this.#askedSince.add(process);
		} else if (type === 'ok') this.#succeeded(process, time);
		else this.failures++;
	}

	/** The system need not recover from an action. Many block all clients, so a fault that waited for a success could never hit them. */
	onFault({ type, fault, time }: FaultEvent): void {
		if (fault.kind === 'action') return;
		this.changedAt = time;
		if (type === 'heal') this.#healedAt = time;
		if (type === 'heal' && !isAimed(fault)) return;
		this.#hasSuccess = false;
		this.#askedSince.clear();
		this.#unchecked.clear();
		if (type === 'heal' && isAimed(fault))
			for (const node of fault.nodes) if (this.#nodesThatServed.has(node)) this.#unchecked.add(node);
	}

	#succeeded(process: number, time: number): void {
		const node = this.#homeOf(process);
		this.unansweredSince = undefined;
		this.failures = 0;
		this.successes++;
		this.#nodesThatServed.add(node);
		if (this.#healedAt !== undefined) this.lastRecovery = time - this.#healedAt;
		this.#healedAt = undefined;
		if (!this.#askedSince.has(process)) return;
		this.#hasSuccess = true;
		this.#unchecked.delete(node);
	}
}
