import type { Model, SequentialOperation } from '../../model.ts';
import type { MonitorEvidence } from '../monitor.ts';
import type { StatedRows } from './stated-rows.ts';

/** A model whose replies contain revisions. */
export interface RevisionDomain<State> {
	/** Each change must increment the revision by one. */
	readonly model: Model<State>;
	/** Whether a completed operation changed the state. Undefined if its answer does not show it. */
	readonly hasChanged: (operation: SequentialOperation) => boolean | undefined;
	/**
	 * Returns a function that is false if the replies show that a crashed operation cannot have created a revision. It
	 * prunes wrong choices. By default nothing is pruned.
	 */
	readonly possibleMakers?: (rows: StatedRows) => (row: number, revision: number) => boolean;
	/** Describes an operation in a message: `read of a`. Default: its function, argument and result. */
	readonly describe?: (operation: SequentialOperation) => string;
	/** Describes why an operation is impossible in this state: `failed, although …`. Default: a general sentence. */
	readonly explain?: (
		operation: SequentialOperation,
		state: State,
	) => (Pick<MonitorEvidence, 'kind'> & { readonly because: string }) | undefined;
}
