import { shareAcrossCopies } from '../support/copies.ts';
import { UsageError } from '../support/errors.ts';

/** An answer whose form a checker does not know. */
export interface FormProblem {
	/** The index of the event in the history. */
	readonly index: number;
	readonly f: string;
	readonly expected: string;
	/** The value of the event, or the name of its function. */
	readonly found: string;
}

/**
 * An event of a history has a form that a checker cannot read, such as an answer that cannot be compared with what was written. It
 * proves nothing about the system.
 */
export class UnknownFormError extends UsageError {
	readonly index: number;
	readonly expected: string;
	readonly found: string;

	constructor({ index, f, expected, found }: FormProblem) {
		super(`Expected ${expected}, got ${shorten(found)} (${f} at index ${index} of the history)`);
		this.index = index;
		this.expected = expected;
		this.found = found;
	}
}
shareAcrossCopies(UnknownFormError, 'UnknownFormError');

function shorten(text: string): string {
	return text.length <= 200 ? text : `${text.slice(0, 197)}…`;
}
