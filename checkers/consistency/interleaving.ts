import { nowUnlessInterrupted } from '../../harness/model/support/interruption.ts';
import type { OperationGraph } from './order-graph.ts';
import { initialWrite, noRead, type RegisterHistory } from './register-history.ts';

export type InterleavingOutcome = 'found' | 'none' | 'out-of-budget';

export interface SearchBudget {
	/** A `performance.now()` timestamp. */
	readonly deadline: number;
	/** The maximum number of dead ends to remember. */
	readonly deadEnds: number;
}

/**
 * Searches for an order of all operations that keeps the order of each session, and in which each read returns the
 * last write before it. Depth first. A state is the progress of each session. It determines the relevant contents of
 * every register, because a write with unread readers must not be overwritten.
 *
 * Operations that cannot exclude any order are placed at once: reads, a cas (no other write may come between it and
 * its expected value), and writes without readers. The search branches only on the other writes. It first tries the
 * write that returned first, or whose value was returned first.
 *
 * @param graph an order that every solution keeps; a larger graph reduces the search
 */
export function findInterleaving(
	history: RegisterHistory,
	graph: OperationGraph,
	budget: SearchBudget,
): InterleavingOutcome {
	const state = new Interleaving(history, graph);
	const deadEnds = new Set<string>();
	/** The choice points. `tried` is the last choice. */
	const decisions: { readonly mark: number; tried: number | undefined }[] = [];
	state.advance();
	while (!state.isComplete) {
		decisions.push({ mark: state.mark, tried: undefined });
		if (deadEnds.size > 0 && deadEnds.has(state.name())) decisions.pop();
		while (!decideAnew(state, decisions.at(-1))) {
			if (decisions.length === 0) return 'none';
			deadEnds.add(state.name());
			decisions.pop();
		}
		state.advance();
		if (deadEnds.size > budget.deadEnds || nowUnlessInterrupted() > budget.deadline) return 'out-of-budget';
	}
	return 'found';
}

/** Undoes the last choice and makes the next one. Returns false if there is none left. */
function decideAnew(
	state: Interleaving,
	decision: { readonly mark: number; tried: number | undefined } | undefined,
): boolean {
	if (decision === undefined) return false;
	state.undoTo(decision.mark);
	const choice = state.choiceAfter(decision.tried);
	if (choice === undefined) return false;
	decision.tried = choice;
	state.place(choice);
	return true;
}

/** A partial order of the operations, with backtracking. */
class Interleaving {
	readonly #history: RegisterHistory;
	readonly #successors: OperationGraph['successors'];
	/** By operation: the number of unplaced predecessors. */
	readonly #waitingFor: Int32Array;
	/** By write: the number of unplaced readers. */
	readonly #unread: Int32Array;
	/** `#unread` for the initial value of each key. */
	readonly #unreadInitial: Int32Array;
	readonly #hasReaders: Uint8Array;
	/** By operation: when it returned, or when its value was first read, whichever was earlier. */
	readonly #due: Float64Array;
	/** By key: the last write, or `initialWrite`. */
	readonly #current: Int32Array;
	/** By key: the operations that wait only for the register's value. */
	readonly #ready: readonly Set<number>[];
	readonly #anyReady = new Set<number>();
	/** Keys that have changed since the last call of `advance`. */
	readonly #touched = new Set<number>();
	readonly #placed: { readonly operation: number; readonly before: number }[] = [];
	/** By session: the number of placed operations. */
	readonly #progress: Int32Array;

	constructor(history: RegisterHistory, graph: OperationGraph) {
		const count = history.operations.length;
		this.#history = history;
		this.#successors = graph.successors;
		this.#waitingFor = new Int32Array(count);
		this.#unread = new Int32Array(count);
		this.#unreadInitial = new Int32Array(history.keys.length);
		this.#current = new Int32Array(history.keys.length).fill(initialWrite);
		this.#ready = history.keys.map(() => new Set());
		this.#progress = new Int32Array(history.sessions.length);
		for (const { to } of graph.edges) add(this.#waitingFor, to, 1);
		for (let operation = 0; operation < count; operation++) {
			this.#countReader(operation, 1);
			if (this.#waitingFor[operation] === 0) this.#setReady(operation, true);
		}
		this.#hasReaders = Uint8Array.from(this.#unread, (readers) => (readers > 0 ? 1 : 0));
		this.#due = Float64Array.from(history.operations, ({ completed }) => completed);
		for (const [read, from] of history.readsFrom.entries()) {
			const { completed } = history.operations[read] as { completed: number };
			if (from >= 0) this.#due[from] = Math.min(this.#due[from]!, completed);
		}
	}

	get isComplete(): boolean {
		return this.#placed.length === this.#history.operations.length;
	}

	/** The current position, for backtracking. */
	get mark(): number {
		return this.#placed.length;
	}

	name(): string {
		return this.#progress.join();
	}

	/** Places all operations that cannot exclude any order. */
	advance(): void {
		for (const key of this.#touched) {
			this.#touched.delete(key);
			for (const operation of this.#ready[key]!) {
				if (!this.#isHarmless(operation) || !this.#isPossible(operation)) continue;
				this.place(operation);
				// The key has changed again, so the loop will visit it again.
				break;
			}
		}
	}

	/** The write to try next: the earliest due one after `tried`. */
	choiceAfter(tried: number | undefined): number | undefined {
		let best: number | undefined;
		for (const operation of this.#anyReady) {
			if (tried !== undefined && this.#compare(operation, tried) <= 0) continue;
			if (best !== undefined && this.#compare(operation, best) >= 0) continue;
			if (this.#isPossible(operation)) best = operation;
		}
		return best;
	}

	#compare(one: number, other: number): number {
		const a = this.#due[one]!;
		const b = this.#due[other]!;
		return a === b ? one - other : a - b;
	}

	place(operation: number): void {
		const key = this.#history.key[operation]!;
		this.#placed.push({ operation, before: this.#current[key]! });
		this.#setReady(operation, false);
		this.#countReader(operation, -1);
		if (this.#history.writes[operation] === 1) this.#current[key] = operation;
		add(this.#progress, this.#history.session[operation]!, 1);
		for (const { to } of this.#successors[operation] as readonly { to: number }[]) {
			if (add(this.#waitingFor, to, -1) === 0) this.#setReady(to, true);
		}
	}

	undoTo(mark: number): void {
		while (this.#placed.length > mark) {
			const { operation, before } = this.#placed.pop() as { operation: number; before: number };
			for (const { to } of this.#successors[operation] as readonly { to: number }[]) {
				if (add(this.#waitingFor, to, 1) === 1) this.#setReady(to, false);
			}
			add(this.#progress, this.#history.session[operation]!, -1);
			this.#current[this.#history.key[operation]!] = before;
			this.#countReader(operation, 1);
			this.#setReady(operation, true);
		}
		this.#touched.clear();
	}

	#isPossible(operation: number): boolean {
		const { key, readsFrom, writes } = this.#history;
		const current = this.#current[key[operation]!]!;
		const reads = readsFrom[operation]!;
		if (reads !== noRead && reads !== current) return false;
		if (writes[operation] === 0) return true;
		const unread = current === initialWrite ? this.#unreadInitial[key[operation]!] : this.#unread[current];
		return unread === (reads === noRead ? 0 : 1);
	}

	#isHarmless(operation: number): boolean {
		return this.#history.readsFrom[operation] !== noRead || this.#hasReaders[operation] === 0;
	}

	#countReader(operation: number, by: number): void {
		const reads = this.#history.readsFrom[operation]!;
		if (reads >= 0) add(this.#unread, reads, by);
		else if (reads === initialWrite) add(this.#unreadInitial, this.#history.key[operation]!, by);
	}

	#setReady(operation: number, isReady: boolean): void {
		const key = this.#history.key[operation]!;
		const ready = this.#ready[key]!;
		if (isReady) ready.add(operation);
		else ready.delete(operation);
		if (isReady) this.#anyReady.add(operation);
		else this.#anyReady.delete(operation);
		this.#touched.add(key);
	}
}

function add(counts: Int32Array, at: number, by: number): number {
	const sum = counts[at]! + by;
	counts[at] = sum;
	return sum;
}
