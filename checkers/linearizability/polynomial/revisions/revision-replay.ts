import { canonical } from '../../../shared/canonical.ts';
import { inconsistent } from '../../model.ts';
import type { OperationTable } from '../../table/operations.ts';
import { illegal, type MonitorDecision, ok, undecided } from '../monitor.ts';
import { DeadStates } from './dead-states.ts';
import type { RevisionDomain } from './revision-domain.ts';
import { evidenceOf, type RevisionDeadEnd } from './revision-evidence.ts';
import type { StatedRows } from './stated-rows.ts';

/** The step budget per operation, and the minimum total budget. */
const stepsEach = 50;
const stepsMin = 2_000_000;

/** A revision that one of several operations can have created. */
interface Choice<State> {
	readonly revision: number;
	readonly before: State;
	/** The operation that was tried last. */
	readonly made: number;
	readonly others: Iterator<number>;
}

/** The next revision with its state. */
interface Advance<State> {
	readonly revision: number;
	readonly state: State;
}

/**
 * Executes the operations in the order of their revisions, and tries all crashed ones where no completed operation
 * created a revision.
 */
export class RevisionReplay<State> {
	readonly #table: OperationTable;
	readonly #rows: StatedRows;
	readonly #domain: RevisionDomain<State>;
	readonly #isPossible: (row: number, revision: number) => boolean;
	/** Crashed operations that created a revision. */
	readonly #used = new Set<number>();
	readonly #choices: Choice<State>[] = [];
	readonly #dead: DeadStates<State>;
	/** The first revision at which the search backtracked and tried another operation. */
	#firstChoice: RevisionDeadEnd<State> | undefined;
	#deepest: RevisionDeadEnd<State> | undefined;
	#steps = 0;

	constructor(table: OperationTable, rows: StatedRows, domain: RevisionDomain<State>) {
		this.#table = table;
		this.#rows = rows;
		this.#domain = domain;
		this.#isPossible = domain.possibleMakers?.(rows) ?? (() => true);
		this.#dead = new DeadStates((state) => domain.model.identify?.(state) ?? canonical(state));
	}

	decide(initial: State): MonitorDecision {
		const first = this.#revisionOf(initial);
		const { revisions } = this.#rows;
		const last = revisions.at(-1) ?? first;
		if ((revisions[0] ?? first) < first || !this.#areExplained(first, initial)) {
			return this.#refuse({ revision: Math.min(revisions[0]!, first), before: initial, used: new Set() });
		}
		const stepsMax = stepsMin + stepsEach * this.#table.length;
		let at: Advance<State> = { revision: first, state: initial };
		while (at.revision < last) {
			const next = this.#advance(at) ?? this.#chooseAgain(at);
			if (next === undefined) return this.#refuse(this.#deepest!);
			if (this.#steps > stepsMax) {
				return undecided('too many crashed operations can have made the revisions that no answer explains');
			}
			at = next;
		}
		return ok;
	}

	#refuse(deepest: RevisionDeadEnd<State>): MonitorDecision {
		return illegal(() =>
			evidenceOf(this.#table, this.#rows, this.#domain, { deepest, from: this.#firstChoice ?? deepest }),
		);
	}

	#advance({ revision: from, state: before }: Advance<State>): Advance<State> | undefined {
		const revision = from + 1;
		const known = this.#knownMaker(revision);
		if (known === undefined) {
			return this.#dead.choose(before, this.#used) ? this.#make(revision, before, this.#makersOf(revision)) : undefined;
		}
		const state = this.#stateAfter(known, revision, before);
		return state !== undefined && this.#dead.pass(state) ? { revision, state } : undefined;
	}

	/** Takes the first of these operations that can have created the revision. */
	#make(revision: number, before: State, others: Iterator<number>): Advance<State> | undefined {
		for (let next = others.next(); next.done !== true; next = others.next()) {
			const made = next.value;
			const state = this.#stateAfter(made, revision, before);
			if (state === undefined) continue;
			this.#used.add(made);
			this.#choices.push({ revision, before, made, others });
			return { revision, state };
		}
		return undefined;
	}

	/** Backtracks to the last revision that another operation can have created. */
	#chooseAgain({ revision, state }: Advance<State>): Advance<State> | undefined {
		this.#dead.fail();
		if (this.#deepest === undefined || revision >= this.#deepest.revision) {
			this.#deepest = { revision: revision + 1, before: state, used: new Set(this.#used) };
		}
		if (this.#lacksMakers(revision + 1)) {
			const [first] = this.#choices;
			if (first !== undefined) this.#firstChoice = { revision: first.revision, before: first.before, used: new Set() };
			return undefined;
		}
		for (let choice = this.#choices.pop(); choice !== undefined; choice = this.#choices.pop()) {
			const { made, before, others } = choice;
			this.#used.delete(made);
			const used = new Set(this.#used);
			const next = this.#make(choice.revision, before, others);
			if (next === undefined) {
				this.#dead.failChoice(before, used);
				continue;
			}
			if (this.#firstChoice === undefined || choice.revision < this.#firstChoice.revision) {
				this.#firstChoice = { revision: choice.revision, before, used };
			}
			return next;
		}
		return undefined;
	}

	/**
	 * Whether the revisions up to this one need more crashed operations than had been invoked by then. No other choice can help then,
	 * and trying them all would take factorial time.
	 */
	#lacksMakers(revision: number): boolean {
		const needed = [...this.#choices, { revision }].filter((one) => this.#statedMakersOf(one.revision).length === 0);
		const last = this.#rows.crashed[needed.length - 1];
		return needed.length > 0 && (last === undefined || this.#table.invoked[last]! > this.#seenAt(revision));
	}

	/** The operations that returned this revision, and may have changed the state. */
	#statedMakersOf(revision: number): readonly number[] {
		const stating = this.#rows.at.get(revision) ?? [];
		return stating.filter((row) => this.#domain.hasChanged(this.#rows.operation(row)) !== false);
	}

	/** The first return of this revision or a higher one. */
	#seenAt(revision: number): number {
		return this.#rows.returnAbove(revision - 1);
	}

	/** The operation that returned this revision and certainly changed the state. */
	#knownMaker(revision: number): number | undefined {
		return this.#rows.at.get(revision)?.find((row) => this.#domain.hasChanged(this.#rows.operation(row)) === true);
	}

	/** The operations that can have created a revision whose creator is unknown: those that returned it, then crashed ones. */
	*#makersOf(revision: number): Generator<number, undefined> {
		const { invoked } = this.#table;
		yield* this.#statedMakersOf(revision);
		const end = this.#seenAt(revision);
		for (const row of this.#rows.crashed) {
			if (invoked[row]! > end) return undefined;
			if (!this.#used.has(row) && this.#isPossible(row, revision)) yield row;
		}
		return undefined;
	}

	/** The state at this revision, if this operation can have created it and all others that returned it are possible. */
	#stateAfter(row: number, revision: number, before: State): State | undefined {
		this.#steps++;
		const next = this.#domain.model.step(before, this.#rows.operation(row));
		if (next === inconsistent || this.#revisionOf(next) !== revision) return undefined;
		return this.#areExplained(revision, next, row) ? next : undefined;
	}

	/** Whether all operations that returned this revision are possible in its state, and did not complete before it. */
	#areExplained(revision: number, state: State, maker?: number): boolean {
		const { invoked, completed } = this.#table;
		const made = maker === undefined ? -1 : invoked[maker]!;
		return (this.#rows.at.get(revision) ?? []).every((row) => {
			if (row === maker) return true;
			if (completed[row]! < made) return false;
			this.#steps++;
			const next = this.#domain.model.step(state, this.#rows.operation(row));
			return next !== inconsistent && this.#revisionOf(next) === revision;
		});
	}

	#revisionOf(state: State): number {
		return this.#domain.model.revisions?.of(state) as number;
	}
}
