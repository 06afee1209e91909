import type { IncrementalOrder } from './incremental-order.ts';

const FALSE = -1;
const UNKNOWN = 0;
const TRUE = 1;

/** The number of conflicts before the first restart; later intervals are longer. */
const restartAfter = 100;
const restartGrowth = 1.5;
const activityMax = 1e100;

/** Measured with V8: an array for each clause and its two watches, and the columns of a variable. */
const bytesOfLiteral = 8;
const bytesOfClause = 100;
const bytesOfVariable = 320;

/** The meaning of a literal for the order: `from` comes before `to`. */
interface Ends {
	readonly from: number;
	readonly to: number;
}

/** A literal is `2 * variable` for true and `2 * variable + 1` for false. */
const negated = (literal: number): number => literal ^ 1;

/**
 * A SAT solver with an acyclicity constraint: some variables order two points, and the resulting graph must have no
 * cycle. Uses conflict-driven clause learning (Marques-Silva and Sakallah 1996; Eén and Sörensson, *MiniSat*, 2003)
 * with an incremental topological order. Clauses can be added between calls of `solve`.
 */
export class Solver {
	readonly #order: IncrementalOrder;
	readonly #ends: (Ends | undefined)[] = [];
	readonly #value: number[] = [];
	readonly #levelOf: number[] = [];
	/** The clause that forced a variable. */
	readonly #reason: (readonly number[] | undefined)[] = [];
	readonly #phase: number[] = [];
	readonly #activity: number[] = [];
	/** Indexed by literal: the clauses that watch it. */
	readonly #watches: number[][][] = [];
	readonly #trail: number[] = [];
	readonly #hasEdge: boolean[] = [];
	readonly #levels: number[] = [];
	#next = 0;
	#increment = 1;
	readonly #queue: VariableQueue;
	#isContradictory = false;
	#literals = 0;
	#clauses = 0;

	constructor(order: IncrementalOrder) {
		this.#order = order;
		this.#queue = new VariableQueue(this.#activity);
	}

	/** Adds a variable. `whenTrue` is the order of two points if it is true, `whenFalse` if it is false. */
	addVariable(whenTrue: Ends | undefined, whenFalse: Ends | undefined, phase: boolean | undefined): number {
		const variable = this.#value.push(UNKNOWN) - 1;
		this.#ends.push(whenTrue, whenFalse);
		this.#levelOf.push(0);
		this.#reason.push(undefined);
		this.#phase.push(phase === undefined ? UNKNOWN : phase ? TRUE : FALSE);
		this.#activity.push(0);
		this.#watches.push([], []);
		this.#queue.add(variable);
		return variable;
	}

	/** The approximate memory usage of clauses and variables. */
	get bytes(): number {
		return bytesOfLiteral * this.#literals + bytesOfClause * this.#clauses + bytesOfVariable * this.#value.length;
	}

	isTrue(literal: number): boolean {
		return this.#valueOf(literal) === TRUE;
	}

	/**
	 * Call this only between calls of `solve`. Literals with an order that is already excluded are removed. Most
	 * clauses then have one literal left and need no search.
	 */
	addClause(literals: readonly number[]): void {
		this.#backtrack(0);
		const clause = [...new Set(literals)];
		if (clause.some((literal) => clause.includes(negated(literal)) || this.#valueOf(literal) === TRUE)) return;
		const open = clause.filter((literal) => this.#valueOf(literal) !== FALSE && !this.#isExcluded(literal));
		if (open.length === 0) this.#isContradictory = true;
		else if (open.length > 1) this.#watch(open);
		else {
			this.#assign(open[0]!, undefined);
			if (this.#propagate() !== undefined) this.#isContradictory = true;
		}
	}

	#isExcluded(literal: number): boolean {
		const ends = this.#ends[literal];
		return ends !== undefined && this.#order.closesCycle(ends.from, ends.to);
	}

	/**
	 * Returns whether all clauses can be satisfied. Every variable then has a value, and the order agrees with all of
	 * them. Returns undefined if `mayContinue`, which is called after each conflict, returns false.
	 */
	solve(mayContinue: () => boolean): boolean | undefined {
		let limit = restartAfter;
		let conflicts = 0;
		for (;;) {
			if (this.#isContradictory) return false;
			const conflict = this.#propagate();
			if (conflict !== undefined) {
				if (this.#levels.length === 0) {
					this.#isContradictory = true;
					return false;
				}
				if (!mayContinue()) return undefined;
				this.#learn(conflict);
				if (++conflicts > limit) {
					conflicts = 0;
					limit *= restartGrowth;
					this.#backtrack(0);
				}
				continue;
			}
			const variable = this.#choose();
			if (variable === undefined) return true;
			this.#levels.push(this.#trail.length);
			this.#assign(2 * variable + (this.#prefersTrue(variable) ? 0 : 1), undefined);
		}
	}

	#valueOf(literal: number): number {
		const value = this.#value[literal >> 1]!;
		return (literal & 1) === 0 ? value : -value;
	}

	/** Prefers the current order, so that no point has to move. */
	#prefersTrue(variable: number): boolean {
		const phase = this.#phase[variable]!;
		const ends = this.#ends[2 * variable];
		if (phase !== UNKNOWN || ends === undefined) return phase === TRUE;
		return this.#order.rank[ends.from]! < this.#order.rank[ends.to]!;
	}

	#choose(): number | undefined {
		for (;;) {
			const variable = this.#queue.take();
			if (variable === undefined || this.#value[variable] === UNKNOWN) return variable;
		}
	}

	#assign(literal: number, reason: readonly number[] | undefined): void {
		const variable = literal >> 1;
		this.#value[variable] = (literal & 1) === 0 ? TRUE : FALSE;
		this.#levelOf[variable] = this.#levels.length;
		this.#reason[variable] = reason;
		this.#trail.push(literal);
		this.#hasEdge.push(false);
	}

	/** Performs unit propagation. Returns the conflicting clause, if there is one. */
	#propagate(): readonly number[] | undefined {
		while (this.#next < this.#trail.length) {
			const literal = this.#trail[this.#next]!;
			const ends = this.#ends[literal];
			if (ends !== undefined) {
				const cycle = this.#order.add(ends.from, ends.to, literal);
				if (cycle !== undefined) return [...new Set([literal, ...cycle])].map(negated);
				this.#hasEdge[this.#next] = true;
			}
			this.#next++;
			const conflict = this.#visitWatches(negated(literal));
			if (conflict !== undefined) return conflict;
		}
		return undefined;
	}

	/** `literal` has become false, so each clause that watches it must watch another one. */
	#visitWatches(literal: number): readonly number[] | undefined {
		const watching = this.#watches[literal]!;
		let kept = 0;
		for (let i = 0; i < watching.length; i++) {
			const clause = watching[i]!;
			if (clause[0] === literal) {
				clause[0] = clause[1]!;
				clause[1] = literal;
			}
			const other = clause[0]!;
			if (this.#valueOf(other) !== TRUE && this.#moveWatch(clause)) continue;
			watching[kept++] = clause;
			if (this.#valueOf(other) === TRUE) continue;
			if (this.#valueOf(other) === FALSE) {
				while (++i < watching.length) watching[kept++] = watching[i]!;
				watching.length = kept;
				return clause;
			}
			this.#assign(other, clause);
		}
		watching.length = kept;
		return undefined;
	}

	#moveWatch(clause: number[]): boolean {
		for (let i = 2; i < clause.length; i++) {
			const candidate = clause[i]!;
			if (this.#valueOf(candidate) === FALSE) continue;
			clause[i] = clause[1]!;
			clause[1] = candidate;
			this.#watches[candidate]!.push(clause);
			return true;
		}
		return false;
	}

	#watch(clause: number[]): void {
		this.#clauses++;
		this.#literals += clause.length;
		this.#watches[clause[0]!]!.push(clause);
		this.#watches[clause[1]!]!.push(clause);
	}

	/** Learns a clause from a conflict: the first unique implication point. */
	#learn(conflict: readonly number[]): void {
		const level = this.#levels.length;
		const seen = new Set<number>();
		const learned: number[] = [];
		let open = 0;
		let clause: readonly number[] = conflict;
		let at = this.#trail.length - 1;
		for (;;) {
			for (const literal of clause) {
				const variable = literal >> 1;
				if (seen.has(variable) || this.#levelOf[variable] === 0) continue;
				if (this.#valueOf(literal) !== FALSE) continue;
				seen.add(variable);
				this.#bump(variable);
				if (this.#levelOf[variable] === level) open++;
				else learned.push(literal);
			}
			while (!seen.has(this.#trail[at]! >> 1)) at--;
			const literal = this.#trail[at--]!;
			open--;
			if (open === 0) {
				learned.unshift(negated(literal));
				break;
			}
			clause = this.#reason[literal >> 1]!;
		}
		this.#increment /= 0.95;
		this.#assert(learned);
	}

	/** Backjumps to the level at which the learned clause implies its first literal. */
	#assert(learned: number[]): void {
		const levelOf = (literal: number): number => this.#levelOf[literal >> 1]!;
		let second = 1;
		for (let i = 2; i < learned.length; i++) {
			if (levelOf(learned[i]!) > levelOf(learned[second]!)) second = i;
		}
		if (learned.length === 1) {
			this.#backtrack(0);
			this.#assign(learned[0]!, undefined);
			return;
		}
		[learned[1], learned[second]] = [learned[second]!, learned[1]!];
		this.#backtrack(levelOf(learned[1] as number));
		this.#watch(learned);
		this.#assign(learned[0]!, learned);
	}

	#backtrack(level: number): void {
		if (this.#levels.length <= level) return;
		const length = this.#levels[level]!;
		while (this.#trail.length > length) {
			const literal = this.#trail.pop()!;
			if (this.#hasEdge.pop()) this.#order.removeLast();
			const variable = literal >> 1;
			this.#phase[variable] = this.#value[variable]!;
			this.#value[variable] = UNKNOWN;
			this.#queue.add(variable);
		}
		this.#levels.length = level;
		this.#next = Math.min(this.#next, length);
	}

	#bump(variable: number): void {
		const activity = this.#activity[variable]! + this.#increment;
		this.#activity[variable] = activity;
		this.#queue.rise(variable);
		if (activity < activityMax) return;
		for (let i = 0; i < this.#activity.length; i++) {
			this.#activity[i] = this.#activity[i]! / activityMax;
		}
		this.#increment /= activityMax;
	}
}

/** A binary heap of variables, most active first. */
class VariableQueue {
	readonly #activity: readonly number[];
	readonly #heap: number[] = [];
	readonly #places: number[] = [];

	constructor(activity: readonly number[]) {
		this.#activity = activity;
	}

	add(variable: number): void {
		if ((this.#places[variable] ?? -1) !== -1) return;
		this.#places[variable] = this.#heap.push(variable) - 1;
		this.rise(variable);
	}

	take(): number | undefined {
		const first = this.#heap[0];
		const last = this.#heap.pop();
		if (first === undefined || last === undefined) return undefined;
		this.#places[first] = -1;
		if (this.#heap.length > 0) this.#sink(last);
		return first;
	}

	rise(variable: number): void {
		let at = this.#places[variable] ?? -1;
		if (at === -1) return;
		while (at > 0) {
			const parent = (at - 1) >> 1;
			const above = this.#heap[parent]!;
			if (this.#activity[above]! >= this.#activity[variable]!) break;
			this.#put(at, above);
			at = parent;
		}
		this.#put(at, variable);
	}

	#sink(variable: number): void {
		let at = 0;
		for (;;) {
			let child = 2 * at + 1;
			if (child >= this.#heap.length) break;
			if (child + 1 < this.#heap.length && this.#activityAt(child + 1) > this.#activityAt(child)) child++;
			if (this.#activityAt(child) <= this.#activity[variable]!) break;
			this.#put(at, this.#heap[child]!);
			at = child;
		}
		this.#put(at, variable);
	}

	#activityAt(place: number): number {
		return this.#activity[this.#heap[place]!]!;
	}

	#put(place: number, variable: number): void {
		this.#heap[place] = variable;
		this.#places[variable] = place;
	}
}
