/** A run starts with a credit of stops, and earns some in each time slice of a thread. After it has run out, it saves up again. */
const credit = { first: 30_000, perSlice: 8, resumed: 4_000 } as const;

/**
 * Limits the ptrace stops that the stalls of a run cost, over all its nodes and starts, to a multiple of the programs' own work.
 * It counts only stops that are the same on each host, with and without the fast path.
 */
export class StallWork {
	/** Whether the host has hardware breakpoints, and a program of the run has used them. */
	usesBreakpoints = false;
	/** The stops so far. */
	stops = 0;
	#credit: number = credit.first;
	#isSaving = false;

	/** Call it when a thread gets the CPU. Returns whether it may have breakpoints. */
	startSlice(): boolean {
		this.#credit += credit.perSlice;
		this.#isSaving = this.#credit < (this.#isSaving ? credit.resumed : 0);
		return !this.#isSaving;
	}

	charge(stops: number): void {
		this.stops += stops;
		this.#credit -= stops;
	}
}
