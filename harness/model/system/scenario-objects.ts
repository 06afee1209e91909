import type { Verdict } from '../checker/verdict.ts';
import type { GeneratorEvent } from '../generator.ts';
import type { History } from '../history/history.ts';
import type { Invocation, Operation } from '../history/operation.ts';

/**
 * Lets a scenario omit operations of a workload whose system assigns the ids of objects, and whose preparation learns rules. A
 * scenario names each object as the recorded run did.
 */
export interface ScenarioObjects {
	record(history: History, checkers: Verdict['checkers']): RecordedObjects;
	/** @param preparation a `RecordedObjects.recalled`, or a part of it */
	read(preparation: readonly Invocation[]): KnownObjects;
	/** Creates the resolver for one run of a scenario with this preparation. */
	resolver(preparation: readonly Invocation[]): ObjectResolver;
}

/** The preparation and the objects of a recorded run. */
export interface RecordedObjects {
	/** Repeats the operations at the start of the history that have learned or recalled the rules. */
	readonly learning: readonly Invocation[];
	/** Operations that return the same rules without learning them again. */
	readonly recalled: readonly Invocation[];
	/** The name of the object that an operation has created. */
	createdBy(operation: Operation): string | undefined;
}

/** What a preparation says about operations. */
export interface KnownObjects {
	/** The names of the objects that must exist before an operation. */
	usedBy(operation: Invocation): readonly string[];
	/** The part of the preparation that these operations need. */
	preparationFor(operations: readonly Invocation[]): readonly Invocation[];
}

/** Translates the names in a scenario to the ids that the system assigns in this run. */
export interface ObjectResolver {
	resolve(operation: Invocation): Invocation;
	/** @param creates the name of the object that the operation has created in the recorded run */
	completed(sent: Invocation, completion: GeneratorEvent, creates: string | undefined): void;
}
