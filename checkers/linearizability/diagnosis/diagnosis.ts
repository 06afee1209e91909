import type { Anomaly, History, Operation, Witness } from '../../../harness/model/index.ts';
import { formatDuration } from '../../../harness/model/support/words.ts';
import { describeOperation } from '../../shared/describe-operation.ts';
import { plain } from '../../shared/plain.ts';
import type { Model } from '../model.ts';
import type { ObjectTable, OperationTable } from '../table/operations.ts';

/**
 * The kinds of violations: the `kind` of a `nonlinearizable` anomaly, if the history proves one.
 */
export const violationKinds = [
	'stale-read',
	'lost-write',
	'lost-update',
	'invented-value',
	'doubled-effect',
	'duplicate',
	'revision-went-back',
] as const;
export type ViolationKind = (typeof violationKinds)[number];

/** A violation, described in domain terms, such as a stale read or a lost write. */
export interface Diagnosis {
	readonly kind: ViolationKind;
	/** A sentence without the key. */
	readonly message: string;
	/** The rows of the object's table that prove it. */
	readonly rows: readonly number[];
	/** The row of the operation that no order explains. */
	readonly failing: number;
	/** The row of the change that the failing operation missed, if there is one. */
	readonly missed?: number;
	/** Whether these operations are a complete proof, so that their possible orders are worth showing. */
	readonly isComplete?: boolean;
}

/** Describes operations of one object in messages. */
export class OperationNarrator {
	readonly #history: History;
	readonly #object: ObjectTable;

	constructor(history: History, object: ObjectTable) {
		this.#history = history;
		this.#object = object;
	}

	operation(row: number): Operation {
		return this.#history.operation(this.#object.table.invoked[row]!);
	}

	process(row: number): string {
		return `client ${this.operation(row).process}`;
	}

	/** `client 3's read → 1` */
	action(row: number): string {
		return `${this.process(row)}'s ${describeOperation(this.operation(row))}`;
	}

	/**
	 * `, 1.2 s after`, or ` after` for a history without times: the time from one operation's return to another one's
	 * invocation.
	 */
	after(earlier: number, later: number): string {
		const nanoseconds = this.operation(later).invokedAt - this.operation(earlier).completedAt;
		return nanoseconds > 0 ? `, ${formatDuration(nanoseconds)} after` : ' after';
	}

	/** ` from k11`; empty if there is only one object. */
	key(preposition: string): string {
		const { key } = this.#object;
		return key === undefined ? '' : ` ${preposition} ${plain(key)}`;
	}
}

/**
 * An anomaly that the message explains completely. It has no states, because these exist only in orders of the whole
 * history.
 */
export function anomalyOf(
	diagnosis: Diagnosis,
	object: ObjectTable,
	model: Model,
	narrator: OperationNarrator,
): Anomaly {
	const operations = [...new Set(diagnosis.rows)].map((row) => narrator.operation(row).invoked).sort((a, b) => a - b);
	const failing = narrator.operation(diagnosis.failing);
	const witness: Witness = {
		key: object.key ?? null,
		model: model.name,
		window: [Math.min(...operations), failing.completed],
		failing: failing.invoked,
		failingText: describeOperation(failing),
		before: [],
		states: [],
		finalPaths: [],
		minimized: true,
	};
	const { kind, message, missed } = diagnosis;
	return {
		type: 'nonlinearizable',
		kind,
		message,
		operations,
		witness,
		...(missed !== undefined && { missed: { change: narrator.operation(missed).invoked, by: failing.invoked } }),
	};
}

/**
 * Searches all operations of an object for a violation that can be described in domain terms. Returns undefined if there
 * is none.
 *
 * @param suspects rows that are known to contradict each other
 */
export type Diagnose = (
	table: OperationTable,
	initial: unknown,
	narrator: OperationNarrator,
	suspects: readonly number[],
) => Diagnosis | undefined;
