import type { JsonValue } from '../support/json.ts';
import type { Completion } from './operation.ts';

/** An operation as logged. Undefined fields are missing in the log. */
export interface LoggedOperation {
	readonly f: string;
	readonly type: Completion['type'];
	readonly input: JsonValue | undefined;
	/** The value of the completion. Many clients repeat the argument here. */
	readonly output: JsonValue | undefined;
	/** Other operations of this function returned a value other than null and false. */
	readonly isAnsweredElsewhere: boolean;
}

/**
 * The meaning of a logged operation. `fail`: it did not take effect. `info`: its outcome is unknown. `refused`: the
 * log lacks required information; the text names it.
 */
export type Reading =
	| { readonly input?: JsonValue; readonly output?: JsonValue; readonly type?: 'fail' | 'info' }
	| { readonly refused: string };

/**
 * Interprets logs of other tools' clients for a model. For example, a failed try-lock returns false, and a missing
 * key nil or "". Returns undefined if the operation needs no interpretation. Called if a result is missing, null,
 * false, 0 or not a number.
 */
export interface OperationReader {
	(operation: LoggedOperation): Reading | undefined;
	/**
	 * The model checks versions and revisions, or another one may replace it that does. If a log states them, its operations
	 * keep them, and `History.extra` names the model that checks them.
	 */
	readonly keepsVersions?: true;
}
