/** What a run's size needs to know of the simulation. */
export interface WorkSource {
	/** The work since the first start, in the unit of the option `size`. */
	work(): number;
	/** Whether a fault that the user has asked for has had no effect so far. */
	lacksFault(): boolean;
}

/** The `size` of the smallest run of a Linux program: a few seconds of CPU time. */
export const smallestSize = 120_000;

/** The share of the size for the time with faults. The rest is for the recovery time. */
const faultShare = 2 / 3;

/** How much of its size a run has used. The start and the preparation do not count, because no run can do with less. */
export class RunSize {
	readonly #source: WorkSource;
	readonly #size: number;
	/** The work of starting one node. */
	readonly #start: number;
	#before: number | undefined;
	#restarts = 0;

	/** Create it when the nodes have started. */
	constructor(size: number, nodeCount: number, source: WorkSource) {
		this.#source = source;
		// Otherwise a campaign would mostly start nodes.
		this.#size = Math.max(size, source.work());
		this.#start = source.work() / nodeCount;
	}

	/** Call it when the preparation has ended. Further calls do nothing. */
	begin(): void {
		this.#before ??= this.#source.work();
	}

	/** Grows from 0, and is 1 when the faults have had their part. */
	get share(): number {
		return this.#used / (faultShare * this.#size);
	}

	/** Grows from 0, and is 1 when the size is used up. */
	get spent(): number {
		return this.#used / this.#size;
	}

	get endsFaults(): boolean {
		return this.share >= 1 && !this.#source.lacksFault();
	}

	get isUsedUp(): boolean {
		return this.#used >= this.#size;
	}

	/** Whether restarts would take at most half of the work so far, after one more. */
	get affordsRestart(): boolean {
		return (this.#restarts + 1) * this.#start <= (this.#used + this.#start) / 2;
	}

	countRestarts(nodes: number): void {
		this.#restarts += nodes;
	}

	get #used(): number {
		return this.#before === undefined ? 0 : this.#source.work() - this.#before;
	}
}
