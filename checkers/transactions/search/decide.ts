import { knownOrder } from '../graph/known-order.ts';
import type { KnownOrder } from '../graph/points.ts';
import type { LevelDefinition } from '../levels.ts';
import { INITIAL, type IsolationProblem } from '../problem.ts';
import { type Alternative, CandidateExecution, type Constraint, type IsolationSearch, searchOf } from './candidate.ts';
import { addFromTimes } from './from-times.ts';
import { IncrementalOrder } from './incremental-order.ts';
import { saturate } from './saturate.ts';
import { schedule } from './schedule.ts';
import { execute } from './snapshots.ts';
import { Solver } from './solver.ts';
import { executeByVisibility } from './visibility.ts';

/** Called after each conflict with the memory of the search in bytes. It may throw to end a long search. */
export type OnConflict = (searchBytes: number) => void;

/** Whether a history satisfies a level. If the graph already has a cycle, `known` is the evidence. */
export type LevelDecision =
	| { readonly holds: true }
	| {
			readonly holds: false;
			readonly known: KnownOrder;
			readonly isCycle: boolean;
			/** Whether the cycle contains derived edges. */
			readonly isDerived: boolean;
	  };

/**
 * The maximum number of conflicts before an attempt is restarted from a better initial order. With real-time order, an
 * attempt has either few conflicts or far too many.
 */
const attemptMax = 2000;
const attemptInRealTimeMax = 300;

/**
 * Decides a level for any history. If the graph of certain constraints has a cycle, the level is violated. Otherwise
 * the transactions are executed in a topological order of the graph. If the result contradicts the history, the
 * contradiction becomes a clause, and a solver finds the next order, until one fits or none is left.
 */
export function decide(problem: IsolationProblem, definition: LevelDefinition, onConflict: OnConflict): LevelDecision {
	const known = knownOrder(problem, definition);
	const order = known.graph.topologicalOrder();
	if (order === undefined) return { holds: false, known, isCycle: true, isDerived: false };
	if (isDecidedByGraph(problem, definition)) return { holds: true };
	const search = searchOf(problem, definition, known);
	if (isExecution(search, order)) return { holds: true };
	if (!addFromTimes(search)) return { holds: false, known, isCycle: true, isDerived: true };
	if (strongerForms(definition).some((form) => isQuicklyFound(problem, form, onConflict))) return { holds: true };
	const found = findExecution(search, order, onConflict);
	if (found !== undefined) return found ? { holds: true } : { holds: false, known, isCycle: false, isDerived: false };
	const saturated = hasSnapshots(definition) ? saturate(search, () => onConflict(0)) : order;
	if (saturated === undefined) return { holds: false, known, isCycle: true, isDerived: true };
	const holds = new Executions(search, saturated).find(onConflict) === true;
	return holds ? { holds } : { holds, known, isCycle: false, isDerived: false };
}

function hasSnapshots({ visibility }: LevelDefinition): boolean {
	return visibility === 'serializable' || visibility === 'snapshot-isolation' || visibility === 'prefix';
}

/**
 * Whether the graph alone decides the level: every read identifies its version, and visibility does not depend on the
 * commit order.
 */
function isDecidedByGraph({ reads }: IsolationProblem, definition: LevelDefinition): boolean {
	if (definition.visibility === 'read-uncommitted') return true;
	return (
		reads.choices.size === 0 && !hasSnapshots(definition) && definition.visibility !== 'parallel-snapshot-isolation'
	);
}

/** Levels that imply this one. They have more constraints, so an execution is found faster if there is one. */
function strongerForms(definition: LevelDefinition): readonly LevelDefinition[] {
	const { visibility, keeps } = definition;
	if (visibility === 'parallel-snapshot-isolation') {
		const snapshots = { ...definition, visibility: 'snapshot-isolation' } as const;
		return [...strongerForms(snapshots), snapshots];
	}
	if (!hasSnapshots(definition) || keeps === 'real-time') return [];
	const orders = [
		...(visibility === 'prefix' ? [] : ['real-time' as const]),
		...(keeps === 'none' ? ['session' as const] : []),
	];
	return orders.map((order) => ({ ...definition, keeps: order }));
}

function isQuicklyFound(problem: IsolationProblem, definition: LevelDefinition, onConflict: OnConflict): boolean {
	const known = knownOrder(problem, definition);
	const order = known.graph.topologicalOrder();
	if (order === undefined) return false;
	const search = searchOf(problem, definition, known);
	return isExecution(search, order) || (addFromTimes(search) && findExecution(search, order, onConflict) === true);
}

/** Looks for an execution within a conflict budget. */
function findExecution(search: IsolationSearch, order: Int32Array, onConflict: OnConflict): boolean | undefined {
	const likely = hasSnapshots(search.definition) ? schedule(search) : order;
	const conflictsMax = search.definition.keeps === 'real-time' ? attemptInRealTimeMax : attemptMax;
	return isExecution(search, likely) || new Executions(search, likely).find(onConflict, conflictsMax);
}

/** Whether a topological order of the graph is a valid execution at this level. With few ambiguous reads, it usually is. */
function isExecution(search: IsolationSearch, order: Int32Array): boolean {
	const { problem } = search;
	if (problem.reads.choices.size > 0) return false;
	return contradictionsOf(search, new CandidateExecution(problem, order, new Map())).length === 0;
}

/** The conditions that a candidate violates; none if it is an execution of the level. */
export function contradictionsOf(search: IsolationSearch, candidate: CandidateExecution): readonly Constraint[] {
	if (hasSnapshots(search.definition)) return execute(search, candidate);
	return search.definition.visibility === 'read-committed' ? [] : executeByVisibility(search, candidate);
}

class Executions {
	readonly #search: IsolationSearch;
	readonly #order: IncrementalOrder;
	readonly #solver: Solver;
	/** Indexed by pair of points: the variable for their order. */
	readonly #orders = new Map<number, number>();
	/** By read with a choice, and by version: its variable. */
	readonly #choices = new Map<number, ReadonlyMap<number, number>>();

	constructor(search: IsolationSearch, order: Int32Array) {
		this.#search = search;
		this.#order = new IncrementalOrder(search.known.graph, order);
		this.#solver = new Solver(this.#order);
		for (const [read, versions] of search.problem.reads.choices) this.#addChoice(read, versions);
	}

	/** Returns whether there is an execution; undefined after more than `conflictsMax` conflicts. */
	find(onConflict: OnConflict, conflictsMax: number = Number.POSITIVE_INFINITY): boolean | undefined {
		let conflicts = 0;
		const count = (): boolean => {
			onConflict(this.#solver.bytes);
			return ++conflicts <= conflictsMax;
		};
		for (;;) {
			const isPossible = this.#solver.solve(count);
			if (isPossible !== true) return isPossible;
			const candidate = new CandidateExecution(this.#search.problem, this.#order.order, this.#chosen());
			const broken = contradictionsOf(this.#search, candidate);
			if (broken.length === 0) return true;
			if (!count()) return undefined;
			for (const constraint of broken) this.#solver.addClause(constraint.map((way) => this.#literalOf(way)));
		}
	}

	#addChoice(read: number, versions: readonly number[]): void {
		const { problem, known } = this.#search;
		const { points } = known;
		const reader = points.start(problem.reads.transaction[read]!);
		const likely = this.#latestBefore(reader, versions);
		const variables = new Map<number, number>();
		for (const version of versions) {
			const writer = version === INITIAL ? undefined : points.commit(problem.writers.items[version]!);
			const ends = writer === undefined ? undefined : { from: writer, to: reader };
			variables.set(version, this.#solver.addVariable(ends, undefined, version === likely));
		}
		this.#choices.set(read, variables);
		this.#solver.addClause([...variables.values()].map((variable) => 2 * variable));
	}

	/** The most likely version according to the first order. */
	#latestBefore(reader: number, versions: readonly number[]): number {
		const { rank } = this.#order;
		const { problem, known } = this.#search;
		let latest = versions[0]!;
		let latestRank = -1;
		for (const version of versions) {
			if (version === INITIAL) continue;
			const commit = rank[known.points.commit(problem.writers.items[version]!)]!;
			if (commit > latestRank && commit < rank[reader]!) {
				latest = version;
				latestRank = commit;
			}
		}
		return latest;
	}

	#chosen(): ReadonlyMap<number, number> {
		const chosen = new Map<number, number>();
		for (const [read, variables] of this.#choices) {
			for (const [version, variable] of variables) {
				if (this.#solver.isTrue(2 * variable)) chosen.set(read, version);
			}
		}
		return chosen;
	}

	#literalOf(way: Alternative): number {
		if ('isNot' in way) return 2 * (this.#choices.get(way.read)?.get(way.isNot) as number) + 1;
		const { before, after } = way;
		const [low, high] = before < after ? [before, after] : [after, before];
		const pair = low * this.#order.rank.length + high;
		let variable = this.#orders.get(pair);
		if (variable === undefined) {
			variable = this.#solver.addVariable({ from: low, to: high }, { from: high, to: low }, undefined);
			this.#orders.set(pair, variable);
		}
		return 2 * variable + (before < after ? 0 : 1);
	}
}
