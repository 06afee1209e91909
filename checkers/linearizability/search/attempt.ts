import type { LeadsTo } from '../encoding/lookahead.ts';
import type { KernelProblem } from '../encoding/problem.ts';
import type { TransitionData } from '../encoding/transition-data.ts';
import {
	type Checkpoint,
	type Configuration,
	Kernel,
	type KernelSearch,
	type KernelStep,
	type SearchResult,
} from '../kernel/kernel.ts';
import { searchRelaxed } from './relaxation.ts';
import type { SolveLimits } from './solved-part.ts';

/** The search for a linearization of one part, in the kernel's format. */
export interface SearchTask {
	readonly problem: KernelProblem;
	readonly transitions: TransitionData;
	readonly initialState: number;
	/** For models without a table or native steps. */
	readonly step: KernelStep;
	readonly lookahead: LeadsTo | undefined;
}

/** The result of an attempt, as plain data. */
export interface SearchAttempt {
	/** Undefined if the budget or the time ran out. */
	outcome?: 'ok' | 'illegal' | 'out-of-memory';
	/** Configurations expanded. */
	steps: number;
	transitions: number;
	memoryBytes: number;
	/** A search exceeded its memory limit. With more memory, another attempt might decide. */
	wasShortOfMemory: boolean;
	/** If illegal: the rank of an operation whose return no order can explain. */
	failing?: number;
	/** If illegal: layers before that; see `Refutation`. States are the kernel's. */
	checkpoints?: readonly Checkpoint[];
	/** Indexed by state in `checkpoints`: the items of a queue. */
	queues?: ReadonlyMap<number, readonly number[]>;
}

/**
 * Runs a portfolio of searches. Each stops when its budget is spent, and continues later with a larger one.
 *
 * 1. Depth first: finds an order fastest if there is one, and stops when it makes no progress.
 * 2. From anywhere, shortly before the return at which the first one got stuck: proves in a small window that no order
 *    passes it, independently of earlier operations.
 * 3. Over all paths with unlimited crashed operations, and their use of these; see `searchRelaxed`.
 * 4. Breadth first, return by return: the cost is the same with or without an order, in little memory.
 */
export function attempt(task: SearchTask, budget: number, limits: SolveLimits): SearchAttempt {
	return new SearchPortfolio(task, budget, limits).run();
}

/** Runs only the depth-first search, which finds an order fastest if there is one. */
export function attemptDepthFirst(task: SearchTask, budget: number, limits: SolveLimits): SearchAttempt {
	return new SearchPortfolio(task, budget, limits).runDepthFirst();
}

class SearchPortfolio {
	readonly #task: SearchTask;
	readonly #budget: number;
	readonly #limits: SolveLimits;
	readonly #attempt: SearchAttempt = { steps: 0, transitions: 0, memoryBytes: 0, wasShortOfMemory: false };

	constructor(task: SearchTask, budget: number, limits: SolveLimits) {
		this.#task = task;
		this.#budget = budget;
		this.#limits = limits;
	}

	/** Runs one search after the other until one decides. */
	run(): SearchAttempt {
		const deep = this.#depthFirst();
		if (this.#isDecided || deep.outcome === 'out-of-time') return this.#attempt;
		if (this.#fromAnywhere(deep.frontMax)) return this.#attempt;
		if (this.#task.problem.crashedClass.length > 0 && this.#relaxed()) return this.#attempt;
		const broad = this.#breadthFirst();
		if (deep.outcome === 'out-of-memory' && broad.outcome === 'out-of-memory') this.#attempt.outcome = 'out-of-memory';
		return this.#attempt;
	}

	runDepthFirst(): SearchAttempt {
		this.#depthFirst();
		return this.#attempt;
	}

	get #isDecided(): boolean {
		return this.#attempt.outcome !== undefined;
	}

	#depthFirst(): SearchResult {
		const stallLimit = this.#steps();
		const search = this.#search(8 * this.#task.problem.length + stallLimit);
		const result = this.#note(Kernel.shared().searchDepthFirst(search, stallLimit));
		if (result.outcome === 'ok') this.#attempt.outcome = 'ok';
		else if (result.outcome === 'illegal') this.#refute(result.frontMax, []);
		return result;
	}

	#breadthFirst(): SearchResult {
		const steps = 32 * this.#task.problem.length + this.#steps();
		const result = this.#note(Kernel.shared().searchBreadthFirst(this.#search(steps)));
		if (result.outcome === 'ok') this.#attempt.outcome = 'ok';
		else if (result.outcome === 'illegal') this.#refute(result.frontMax, Kernel.shared().checkpoints());
		return result;
	}

	#relaxed(): boolean {
		// This search gets a larger budget, because it decides with a few dozen steps for each return.
		const relaxed = searchRelaxed(this.#search(8 * this.#steps()), (result) => this.#note(result));
		if (relaxed === 'ok') this.#attempt.outcome = 'ok';
		else if (relaxed !== undefined) this.#refute(relaxed.failing, relaxed.checkpoints);
		return this.#isDecided;
	}

	/**
	 * Windows that end at the return where the depth-first search got stuck. Each is four times as long as the
	 * previous one.
	 */
	#fromAnywhere(stuckAt: number): boolean {
		if (this.#task.transitions.stateCount === 0) return false;
		for (let length = 32; length < 4 * stuckAt; length *= 4) {
			const begin = Math.max(0, stuckAt - length);
			const result = this.#note(Kernel.shared().searchFromAnywhere(this.#search(this.#budget), begin, stuckAt + 1));
			if (result.outcome === 'illegal') {
				this.#refute(result.frontMax, Kernel.shared().checkpoints());
				return true;
			}
			if (result.outcome !== 'ok') return false;
		}
		return false;
	}

	#search(steps: number): KernelSearch {
		return { ...this.#task, limits: { ...this.#limits, steps } };
	}

	/** The budget in steps. A step that calls the model is many times slower than one with precomputed transitions. */
	#steps(): number {
		const { table, rows } = this.#task.transitions;
		return table === undefined && rows === undefined ? this.#budget : 16 * this.#budget;
	}

	#note(result: SearchResult): SearchResult {
		this.#attempt.steps += result.steps;
		this.#attempt.transitions += result.transitions;
		this.#attempt.memoryBytes = Math.max(this.#attempt.memoryBytes, result.memoryBytes);
		if (result.outcome === 'out-of-memory') this.#attempt.wasShortOfMemory = true;
		return result;
	}

	#refute(failing: number, checkpoints: readonly Checkpoint[]): void {
		const few = checkpoints.filter(({ configurations }) => configurations.length <= startsMax);
		Object.assign(this.#attempt, { outcome: 'illegal', failing, checkpoints: few });
		this.#attempt.queues = Kernel.shared().queues(few.flatMap(({ configurations }) => configurations.map(stateOf)));
	}
}

/** The maximum number of start configurations of an explanation. With more, the violation is not explained. */
export const startsMax = 64;

function stateOf({ state }: Configuration): number {
	return state;
}
