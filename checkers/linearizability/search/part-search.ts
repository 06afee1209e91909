import { ModelError } from '../../shared/model-error.ts';
import { TooManyStates } from '../encoding/interned-model.ts';
import { layOut } from '../encoding/problem.ts';
import { dataOf } from '../encoding/transition-data.ts';
import type { Checkpoint, Configuration } from '../kernel/kernel.ts';
import { attempt, attemptDepthFirst, type SearchAttempt, type SearchTask } from './attempt.ts';
import type { HistoryPart } from './parts.ts';
import { findRevisions, tryRevisions } from './revisions/find-revisions.ts';
import { RevisionGuard } from './revisions/revision-guard.ts';
import type { ThreadTask } from './search-threads.ts';
import type { PartOutcome, SolvedPart, SolveLimits } from './solved-part.ts';

/** The result if revisions contradict real time: no search is necessary. */
const refutedAtOnce: SearchAttempt = {
	outcome: 'illegal',
	steps: 0,
	transitions: 0,
	memoryBytes: 0,
	wasShortOfMemory: false,
	failing: 0,
};

/** The search for a linearization of one part, in this thread or in another one. */
export class PartSearch {
	readonly part: HistoryPart;
	outcome: PartOutcome | undefined;
	wasTried = false;
	#task: SearchTask | undefined;
	#stepsMade = 0;
	#transitions = 0;
	#memoryBytes = 0;
	#refuting: SearchAttempt | undefined;
	#guard: RevisionGuard | undefined;

	constructor(part: HistoryPart) {
		this.part = part;
	}

	get isDecided(): boolean {
		return this.outcome !== undefined;
	}

	result(): SolvedPart {
		const { part, outcome = 'out-of-time' } = this;
		return {
			part,
			outcome,
			steps: this.#stepsMade,
			transitions: this.#transitions,
			memoryBytes: this.#memoryBytes,
			...(this.#refuting && { refutation: this.#refutationBy(this.#refuting) }),
			...(this.#guard?.overtaken && { overtaken: this.#guard.overtaken }),
		};
	}

	/** Runs all searches with this budget until one decides. */
	attempt(budget: number, limits: SolveLimits): void {
		try {
			const task = this.#ownTask();
			this.note(this.#guard?.overtaken ? refutedAtOnce : attempt(task, budget, limits));
			if (this.outcome === 'illegal') this.#confirm(budget, limits);
		} catch (error) {
			if (error instanceof ModelError && this.#isGuardFound()) {
				this.#searchUnguarded();
				this.attempt(budget, limits);
				return;
			}
			if (!(error instanceof TooManyStates)) throw error;
			this.wasTried = true;
			this.outcome = 'too-many-states';
		}
	}

	/**
	 * Verifies a violation that was found with revisions: they are wrong if there is a valid order without them, or
	 * if a trial fails.
	 */
	#confirm(budget: number, limits: SolveLimits): void {
		const declared = this.part.model.model.revisions;
		if (this.#guard === undefined) return;
		const found = attemptDepthFirst(this.#taskWith(undefined), budget, limits);
		if (found.outcome === 'illegal' && this.#guard.overtaken !== undefined) return;
		if (found.outcome !== undefined) {
			this.#searchUnguarded();
			this.note(found);
			return;
		}
		const broken = declared && tryRevisions(this.part, declared).broken;
		if (broken !== undefined) throw new ModelError(broken);
	}

	#isGuardFound(): boolean {
		return this.#guard !== undefined && this.part.model.model.revisions === undefined;
	}

	#searchUnguarded(): void {
		this.#guard = undefined;
		this.#task = this.#taskWith(undefined);
	}

	/** The task for another thread. Returns undefined if the model must be called, because functions cannot be sent. */
	taskForThread(): ThreadTask | undefined {
		const { part } = this;
		const { transitions } = part;
		const isAsked = transitions.table === undefined && transitions.rows === undefined;
		if (isAsked || this.#lookahead() !== undefined) return undefined;
		const { length, operationClass, invoked, completed } = part;
		return {
			intervals: { length, operationClass, invoked, completed },
			transitions: dataOf(transitions),
			initialState: this.#initialState(),
		};
	}

	/** Adds the result of an attempt, from this thread or another one. */
	note({ outcome, steps, transitions, memoryBytes, ...rest }: SearchAttempt): void {
		this.wasTried = true;
		this.#stepsMade += steps;
		this.#transitions += transitions;
		this.#memoryBytes = Math.max(this.#memoryBytes, memoryBytes);
		this.outcome = outcome;
		if (outcome === 'illegal') this.#refuting = { outcome, steps, transitions, memoryBytes, ...rest };
	}

	#ownTask(): SearchTask {
		if (this.#task !== undefined) return this.#task;
		const { part } = this;
		const rules = part.model.model.revisions ?? findRevisions(part);
		this.#guard = rules && new RevisionGuard(part, rules);
		this.#task = this.#taskWith(this.#guard);
		return this.#task;
	}

	#taskWith(guard: RevisionGuard | undefined): SearchTask {
		const { model, transitions } = this.part;
		return {
			problem: layOut(guard?.intervals ?? this.part, transitions),
			transitions,
			initialState: this.#initialState(),
			step: guard ? (state, id) => guard.step(state, id) : (state, id) => model.answer(state, id),
			lookahead: this.#lookahead(),
		};
	}

	#initialState(): number {
		const { model, transitions } = this.part;
		return transitions.states?.initial ?? model.stateId(model.model.initial);
	}

	#lookahead() {
		return this.part.transitions.appended ? undefined : this.part.model.prepareLookahead();
	}

	#refutationBy({ failing, checkpoints = [], queues }: SearchAttempt) {
		const { problem } = this.#ownTask();
		return { problem, failing: failing!, checkpoints: this.#inStatesOfModel(checkpoints, queues) };
	}

	/** Converts checkpoints to states of the model, from which an explanation can start. */
	#inStatesOfModel(checkpoints: readonly Checkpoint[], queues: SearchAttempt['queues']): readonly Checkpoint[] {
		const { model, transitions } = this.part;
		const { states } = transitions;
		if (states === undefined) return checkpoints;
		const translate = (configuration: Configuration) => {
			const state = states.state(configuration.state, queues?.get(configuration.state) ?? []);
			return state === undefined ? [] : [{ ...configuration, state: model.stateId(state) }];
		};
		try {
			return checkpoints.flatMap(({ front, configurations }) => {
				const translated = configurations.flatMap(translate);
				return translated.length === configurations.length ? [{ front, configurations: translated }] : [];
			});
		} catch (error) {
			// Checkpoints are only needed for the explanation.
			if (error instanceof TooManyStates) return [];
			throw error;
		}
	}
}
