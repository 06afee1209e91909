import { type InternedModel, TooManyStates } from '../encoding/interned-model.ts';
import { type Intervals, type KernelProblem, layOut } from '../encoding/problem.ts';
import type { Transitions } from '../encoding/transition-data.ts';
import { type Configuration, Kernel, type KernelSearch, PASS, type SearchLimits } from '../kernel/kernel.ts';
import type { PlacedOperation } from '../search/parts.ts';

/** Operations that no order explains, from any of their start configurations. */
export interface SearchWitness {
	/** In invocation order. Operations that returned after the last return of the witness count as crashed. */
	readonly operations: readonly PlacedOperation[];
	readonly starts: readonly WitnessStart[];
}

/** A start configuration of a witness: a state, and the operations of the witness that have already taken effect. */
export interface WitnessStart {
	/** The state's id in `InternedModel`. */
	readonly state: number;
	readonly applied: ReadonlySet<PlacedOperation>;
}

/** The parameters of all searches for a witness. */
export interface ReplaySearch {
	readonly model: InternedModel;
	readonly transitions: Transitions;
	readonly limits: SearchLimits;
	/** Whether to use the model's lookahead. It makes the search fast, but its dead ends explain less. */
	readonly lookahead: boolean;
}

/** The number of configurations that a depth-first search may expand without making progress. */
const stallLimit = 20_000;
/**
 * The maximum number of configurations in a search without a lookahead. A search that needs more would take too long.
 */
const exactSteps = 30_000;

export function withoutLookahead(search: ReplaySearch): ReplaySearch {
	if (!search.lookahead || !search.model.prepareLookahead()) return search;
	return { ...search, lookahead: false, limits: { ...search.limits, steps: exactSteps } };
}

/** The proof that a set of operations is a witness. */
export interface WitnessProof {
	/**
	 * An operation whose return no order can explain. If the start configurations fail at different operations, it is the
	 * last of them.
	 */
	readonly failing: PlacedOperation;
	/** The operations that the searches linearized in some order, without read-only ones. */
	readonly placed: ReadonlySet<PlacedOperation>;
}

/** Returns a judgement if no order explains the operations. Returns undefined if some order does, or if a limit was reached. */
export function judge({ operations, starts }: SearchWitness, search: ReplaySearch): WitnessProof | undefined {
	let failing: PlacedOperation | undefined;
	const placed = new Set<PlacedOperation>();
	for (const start of starts) {
		const dead = searchFrom(operations, start, search);
		if (dead === undefined) return undefined;
		if (failing === undefined || dead.failing.completed > failing.completed) failing = dead.failing;
		for (const operation of dead.placed()) placed.add(operation);
	}
	return failing && { failing, placed };
}

/** A search that found no order, with all configurations that it visited. Valid until the next search. */
export interface SearchDeadEnd {
	readonly problem: KernelProblem;
	readonly failing: PlacedOperation;
	readonly frontMax: number;
	/**
	 * Whether `configurations` contains all configurations of the search, with their parents. Otherwise it contains
	 * those of the last layer, or those of a search with unlimited crashed operations.
	 */
	readonly isWhole: boolean;
	/** The operation with this rank. */
	completing(rank: number): PlacedOperation;
	/** The operations of a crashed class, the earliest first. */
	crashed(crashedClass: number): readonly PlacedOperation[];
	configurations(): Iterable<Configuration>;
	configuration(id: number): Configuration;
	placed(): Iterable<PlacedOperation>;
}

/**
 * Searches from one start configuration: depth first, then with unlimited crashed operations, then breadth first.
 * Returns undefined unless there is no order.
 */
export function searchFrom(
	operations: readonly PlacedOperation[],
	start: WitnessStart,
	{ model, transitions, limits, lookahead }: ReplaySearch,
): SearchDeadEnd | undefined {
	const rest = operations.filter((operation) => !start.applied.has(operation));
	const search: KernelSearch = {
		problem: layOut(intervalsOf(rest), transitions),
		transitions,
		initialState: start.state,
		step: (state, id) => model.answer(state, id),
		limits,
		lookahead: lookahead ? model.prepareLookahead() : undefined,
	};
	try {
		const kernel = Kernel.shared();
		const deep = kernel.searchDepthFirst(search, stallLimit);
		if (deep.outcome === 'illegal') return deadEnd(rest, search.problem, kernel, deep.frontMax, true);
		if (deep.outcome !== 'out-of-steps') return undefined;
		const relaxed = kernel.searchDepthFirst({ ...search, counted: new Set() }, stallLimit);
		if (relaxed.outcome === 'illegal') return deadEnd(rest, search.problem, kernel, relaxed.frontMax, false);
		const broad = kernel.searchBreadthFirst(search);
		return broad.outcome === 'illegal' ? deadEnd(rest, search.problem, kernel, broad.frontMax, false) : undefined;
	} catch (error) {
		if (error instanceof TooManyStates) return undefined;
		throw error;
	}
}

function deadEnd(
	operations: readonly PlacedOperation[],
	problem: KernelProblem,
	kernel: Kernel,
	frontMax: number,
	isWhole: boolean,
): SearchDeadEnd {
	const completing = (rank: number) => operations[problem.rowOf[rank]!]!;
	const crashed = (crashedClass: number) => {
		const { crashedStart, crashedRow } = problem;
		const rows = crashedRow.subarray(crashedStart[crashedClass], crashedStart[crashedClass + 1]);
		return Array.from(rows, (row) => operations[row]!);
	};
	return {
		problem,
		failing: completing(frontMax),
		frontMax,
		isWhole,
		completing,
		crashed,
		configurations: () => kernel.configurations(),
		configuration: (id) => kernel.configuration(id),
		*placed() {
			if (!isWhole) return yield* operations;
			for (const { parent, move, crashed: used } of kernel.configurations()) {
				if (parent !== 0 && move >= 0 && move !== PASS) yield completing(move);
				for (const [crashedClass, count] of used) yield* crashed(crashedClass).slice(0, count);
			}
		},
	};
}

function intervalsOf(operations: readonly PlacedOperation[]): Intervals {
	return {
		length: operations.length,
		operationClass: Int32Array.from(operations, ({ operationClass }) => operationClass),
		invoked: Float64Array.from(operations, ({ invoked }) => invoked),
		completed: Float64Array.from(operations, ({ completed }) => completed),
	};
}

/** Indexed by slot: the rank of the pending operation, in the window of a configuration. */
function pendingRanks(front: number, { invocationOrder, invokedBefore, slotOf }: KernelProblem): Map<number, number> {
	const ranks = new Map<number, number>();
	for (const rank of invocationOrder.subarray(0, invokedBefore[front])) {
		if (rank >= front) ranks.set(slotOf[rank]!, rank);
	}
	return ranks;
}

/**
 * The sets of pending operations that a configuration may have linearized, by rank: one for each choice of the
 * absorbed operations. Returns undefined if there are more than `limit`.
 */
export function linearizedSets(
	{ front, slots, absorbed }: Configuration,
	problem: KernelProblem,
	limit: number,
): number[][] | undefined {
	if (2 ** absorbed.length > limit) return undefined;
	const ranks = pendingRanks(front, problem);
	const rankIn = (slot: number) => ranks.get(slot)!;
	let sets = [slots.filter((slot) => ranks.has(slot)).map(rankIn)];
	for (const slot of absorbed) sets = sets.flatMap((set) => [set, [...set, rankIn(slot)]]);
	return sets;
}
