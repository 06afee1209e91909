import type { ViolationKind } from '../diagnosis/diagnosis.ts';
import type { OperationTable } from '../table/operations.ts';

/**
 * Decides linearizability for one type of object in polynomial time, if the history qualifies, for example if no
 * value is written twice. Otherwise it returns `undecided`, and the search decides.
 */
export interface Monitor {
	/**
	 * @param table the operations on one object
	 * @param initial the model's initial state
	 */
	decide(table: OperationTable, initial: unknown): MonitorDecision;
}

export type MonitorDecision =
	| { readonly outcome: 'ok' }
	/** No order explains the operations. The evidence is computed on demand. */
	| { readonly outcome: 'illegal'; readonly evidence: () => MonitorEvidence }
	/** The history does not qualify, or lies between the lower and the upper bound. */
	| { readonly outcome: 'undecided'; readonly because: string };

/** A few operations that prove that a history is not linearizable. */
export interface MonitorEvidence {
	/** Rows of the table, in any order and possibly with duplicates. No order explains them. */
	readonly rows: readonly number[];
	/**
	 * The state before these operations, if it is not the initial one. Any order of the whole history passes through
	 * it before any of the rows, or through a state that explains them no better.
	 */
	readonly before?: { readonly state: unknown };
	/** One sentence that describes the contradiction. */
	readonly sentence: string;
	/** The kind of violation, if the evidence proves it. */
	readonly kind?: ViolationKind;
}

export const ok: MonitorDecision = { outcome: 'ok' };

export function illegal(evidence: () => MonitorEvidence): MonitorDecision {
	return { outcome: 'illegal', evidence };
}

export function undecided(because: string): MonitorDecision {
	return { outcome: 'undecided', because };
}

/** The sentinel for a missing row or value. */
export const NONE = -1;
