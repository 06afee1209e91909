import type { KnownOrder, Points } from '../graph/points.ts';
import { Writes } from '../graph/writes.ts';
import type { LevelDefinition } from '../levels.ts';
import { CHOICE, COMMITTED, type IsolationProblem, OPTIONAL } from '../problem.ts';

/** A way to avoid a contradiction: one point comes before another, or a read returned a different version. */
export type Alternative = Earlier | { readonly read: number; readonly isNot: number };

/** One point comes before another: an edge as in the graph, with its type and its subject. */
export interface Earlier {
	readonly before: number;
	readonly after: number;
	readonly type: number;
	readonly about: number;
}

/** A clause that every execution at this level satisfies: at least one alternative is true. */
export type Constraint = readonly Alternative[];

/** The data that stays constant during a search. */
export interface IsolationSearch {
	readonly problem: IsolationProblem;
	readonly definition: LevelDefinition;
	readonly known: KnownOrder;
	readonly writes: Writes;
}

export function searchOf(problem: IsolationProblem, definition: LevelDefinition, known: KnownOrder): IsolationSearch {
	return { problem, definition, known, writes: new Writes(problem) };
}

/**
 * A complete execution that may satisfy the level: all points in an order, and a version for each read with a choice.
 */
export class CandidateExecution {
	readonly order: Int32Array;
	/** Indexed by point: its position in `order`. */
	readonly rank: Int32Array;
	readonly #problem: IsolationProblem;
	readonly #chosen: ReadonlyMap<number, number>;
	/** By transaction with an unknown outcome that took effect: a read that proves it. */
	readonly #shownBy = new Map<number, number>();

	constructor(problem: IsolationProblem, order: Int32Array, chosen: ReadonlyMap<number, number>) {
		this.#problem = problem;
		this.#chosen = chosen;
		this.order = order;
		this.rank = new Int32Array(order.length);
		for (let place = 0; place < order.length; place++) this.rank[order[place]!] = place;
		const { writers, committed } = problem;
		for (const [read, version] of chosen) {
			const writer = version < 0 ? -1 : writers.items[version]!;
			if (writer !== -1 && committed[writer] === OPTIONAL) this.#shownBy.set(writer, read);
		}
	}

	versionOf(read: number): number {
		const version = this.#problem.reads.version[read]!;
		return version === CHOICE ? this.#chosen.get(read)! : version;
	}

	hasCommitted(transaction: number): boolean {
		return this.#problem.committed[transaction] === COMMITTED || this.#shownBy.has(transaction);
	}

	/** The condition that a read returned a different version; empty if it has no choice. */
	unless(read: number): Constraint {
		return this.#chosen.has(read) ? [{ read, isNot: this.versionOf(read) }] : [];
	}

	/** The condition that a transaction did not commit; empty if it certainly did. */
	unlessCommitted(transaction: number): Constraint {
		const read = this.#shownBy.get(transaction);
		return read === undefined ? [] : this.unless(read);
	}
}

/** Calls `each` for transactions in commit order, with their positions. */
export function commitsOf(points: Points, { order }: CandidateExecution, each: (transaction: number) => void): void {
	for (const point of order) {
		const transaction = points.transactionOf(point);
		if (transaction !== -1 && points.commit(transaction) === point) each(transaction);
	}
}
