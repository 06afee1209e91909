import { partsOf } from '../../../controller/prepare/prepare-test.ts';
import type { Invocation, KnownObjects, Registry, RunRecord, ScenarioOperation } from '../../../model/index.ts';
import { type Candidate, outcomesOf, withScenario } from './candidate.ts';
import { candidateOf } from './repeat.ts';

/** The objects that the operations of a run concern. Without the `objects` of a workload, each key is an object. */
export class RunObjects {
	/** The scenario that repeats the run, including its learning. */
	readonly whole: Candidate;
	readonly #recalled: readonly Invocation[] = [];
	readonly #known: KnownObjects | undefined;

	constructor(run: RunRecord, registry: Registry) {
		const { objects } = partsOf(run.options, registry).workload;
		this.whole = candidateOf(run);
		if (objects === undefined) return;
		const { learning, recalled, createdBy } = objects.record(run.history, run.verdict.checkers);
		const { preparation, endMs } = this.whole.scenario;
		this.#recalled = preparation ?? recalled;
		this.#known = objects.read(this.#recalled);
		if (preparation !== undefined) return;
		// A long preparation delays the final phase, so the operations keep their own times instead.
		const operations = outcomesOf(this.whole, run).map((outcome): ScenarioOperation => {
			const creates = createdBy(outcome);
			return { ...outcome.planned, atMs: outcome.invokedAt / 1e6, ...(creates !== undefined && { creates }) };
		});
		this.whole = withScenario(this.whole, {
			preparation: learning,
			operations: operations.slice(learning.length),
			finalOperations: [],
			endMs: Math.max(endMs, operations.at(-1)?.atMs ?? 0),
		});
	}

	/** The names of the objects that an operation creates, reads or changes. */
	of(operation: ScenarioOperation): readonly string[] {
		const { key = null, creates } = operation;
		return [JSON.stringify(key), ...this.usedBy(operation), ...(creates === undefined ? [] : [creates])];
	}

	/** The names of the objects that earlier operations must have created. */
	usedBy(operation: ScenarioOperation): readonly string[] {
		return this.#known?.usedBy(operation).filter((name) => name !== operation.creates) ?? [];
	}

	/** Returns the candidate with a preparation that recalls only the rules for its operations, and learns nothing. */
	recalling(candidate: Candidate): Candidate {
		const { operations, finalOperations } = candidate.scenario;
		const preparation = this.#known?.preparationFor([...operations, ...finalOperations]);
		return preparation === undefined || this.#recalled.length === 0
			? candidate
			: withScenario(candidate, { preparation });
	}

	/** Removes the operations on objects that no earlier operation creates. */
	withoutOrphans(candidate: Candidate): Candidate {
		const created = new Set<string>();
		const isPossible = (operation: ScenarioOperation): boolean => {
			if (!this.usedBy(operation).every((name) => created.has(name))) return false;
			if (operation.creates !== undefined) created.add(operation.creates);
			return true;
		};
		const { operations, finalOperations } = candidate.scenario;
		return withScenario(candidate, {
			operations: operations.filter(isPossible),
			finalOperations: finalOperations.filter(isPossible),
		});
	}
}
