import { listProblem, uncommittedListProblem } from './datatypes/lists.ts';
import { registerProblem } from './datatypes/registers.ts';
import { setProblem } from './datatypes/sets.ts';
import type { Atom } from './history/columns.ts';
import type { RecordedTransactions } from './history/recorded.ts';
import { isRead, NotTransactions } from './history/steps.ts';
import { definitionOf, type IsolationLevel, impliedBy, isolationLevels } from './levels.ts';
import type { DatatypeKind, IsolationProblem } from './problem.ts';
import { decide, type LevelDecision, type OnConflict } from './search/decide.ts';

/** Checks one history for any number of levels, and skips levels that an earlier result already decides. */
export class IsolationJudge {
	readonly kind: DatatypeKind;
	readonly problem: IsolationProblem;
	readonly #recorded: RecordedTransactions;
	readonly #onConflict: OnConflict;
	readonly #holds = new Map<IsolationLevel, boolean>();
	#uncommitted: IsolationProblem | undefined;

	/** Throws a `NotTransactions` for a history that cannot be checked. */
	constructor(recorded: RecordedTransactions, initial: Atom, onConflict: OnConflict) {
		this.#recorded = recorded;
		this.#onConflict = onConflict;
		this.kind = kindOf(recorded);
		this.problem = problemOf(this.kind, recorded, initial);
	}

	holds(level: IsolationLevel): boolean {
		const known = this.#holds.get(level);
		if (known !== undefined) return known;
		const holds = this.#decide(level);
		if (holds) for (const weaker of impliedBy(level)) this.#holds.set(weaker, true);
		else for (const one of isolationLevels) if (impliedBy(one).includes(level)) this.#holds.set(one, false);
		return holds;
	}

	/** The decision with its reasons; undefined if single reads already violate the level. */
	decisionOf(level: IsolationLevel): LevelDecision | undefined {
		const problem = this.problemOf(level);
		return problem.readAnomalies.some((anomaly) => impliedBy(level).includes(anomaly.forbiddenBy))
			? undefined
			: decide(problem, definitionOf(level), this.#onConflict);
	}

	/** For lists, read uncommitted has weaker rules, so it uses other reads. */
	problemOf(level: IsolationLevel): IsolationProblem {
		if (level !== 'read-uncommitted' || this.kind !== 'list') return this.problem;
		this.#uncommitted ??= uncommittedListProblem(this.#recorded);
		return this.#uncommitted;
	}

	#decide(level: IsolationLevel): boolean {
		return this.decisionOf(level)?.holds === true;
	}
}

function problemOf(kind: DatatypeKind, recorded: RecordedTransactions, initial: Atom): IsolationProblem {
	switch (kind) {
		case 'list':
			return listProblem(recorded);
		case 'set':
			return setProblem(recorded);
		default:
			return registerProblem(recorded, initial);
	}
}

function kindOf({ steps }: RecordedTransactions): DatatypeKind {
	for (const transaction of steps) {
		for (const step of transaction) {
			if (isRead(step)) continue;
			if (step[0] === 'append') return 'list';
			if (step[0] === 'add') return 'set';
			if (step[0] === 'w' || step[0] === 'write') return 'register';
			throw new NotTransactions(`Expected the steps append, w, add or r, got ${JSON.stringify(step[0])}`);
		}
	}
	const isList = steps.some((transaction) => transaction.some((step) => isRead(step) && Array.isArray(step[2])));
	return isList ? 'list' : 'register';
}
