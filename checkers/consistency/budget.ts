import { nowUnlessInterrupted } from '../../harness/model/support/interruption.ts';

/** Thrown when a check exceeds its budget. The level is then undecided. */
export class OutOfBudget extends Error {
	override readonly name = 'OutOfBudget';
	/** The reason, for the verdict. */
	readonly reason: string;

	constructor(reason: string) {
		super(reason);
		this.reason = reason;
	}
}

/**
 * The maximum number of facts about the order of operations in memory. Each needs about 250 bytes, including derived
 * data.
 */
const factsMax = 3_000_000;
/** The first facts are all kept, for short proofs. Beyond this number, facts that follow from others are skipped. */
const keptInAnyCase = 100_000;
/** Calls of `spend` between two checks of the clock. */
const callsPerLook = 1024;

/**
 * The time and memory for deciding the levels of a history. Most of it grows with the number of operations times the
 * number of sessions, and a crash begins a new session.
 */
export class Budget {
	static readonly unlimited: Budget = new Budget(Number.POSITIVE_INFINITY, { facts: Number.POSITIVE_INFINITY });

	/** A `performance.now()` timestamp. */
	readonly deadline: number;
	/** Beyond this number, facts that follow from others are skipped. */
	readonly keptInAnyCase: number;
	readonly #factsMax: number;
	#calls = 0;

	constructor(deadline: number, { facts = factsMax, kept = keptInAnyCase }: { facts?: number; kept?: number } = {}) {
		this.deadline = deadline;
		this.keptInAnyCase = kept;
		this.#factsMax = facts;
	}

	/** Counts a small piece of work. Throws an `OutOfBudget` after the deadline. */
	spend(): void {
		if (this.#calls++ % callsPerLook === 0) this.look();
	}

	/** Checks the clock before a piece of work that cannot be interrupted. */
	look(): void {
		if (nowUnlessInterrupted() > this.deadline) throw new OutOfBudget('time ran out');
	}

	/** Reserves memory for facts. Throws an `OutOfBudget` above the limit. */
	keep(facts: number): void {
		if (facts > this.#factsMax) throw new OutOfBudget(`more than ${this.#factsMax} facts follow from what was read`);
	}
}
