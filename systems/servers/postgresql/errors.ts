import { type Completion, type OperationOutcome, textOfError } from '../../../harness/model/index.ts';
import { causeOf, NotCommitted } from '../shared/not-committed.ts';

/**
 * The SQLSTATE codes that mean a COMMIT or a single statement was rolled back: class 40 except 40003 (completion unknown), and
 * class 23 (constraint violations).
 */
const rolledBack = /^(40(?!003)|23)/;

/** Whether the server refused a statement because of another transaction: a serialization failure or a deadlock. */
export function isConflict(error: Error): boolean {
	const { code } = causeOf(error) as { readonly code?: string };
	return code === '40001' || code === '40P01';
}

/** Whether a COMMIT, or a single statement, that failed with this error may have taken effect. Unlisted errors give `info`. */
export function completionOf(error: Error): Exclude<Completion, { readonly type: 'ok' }> {
	const { code } = error as { readonly code?: string };
	const isRolledBack = error instanceof NotCommitted || (code !== undefined && rolledBack.test(code));
	return { type: isRolledBack ? 'fail' : 'info', outcome: outcomeOf(causeOf(error)), error: describe(causeOf(error)) };
}

function describe(error: Error): string {
	const { code } = error as { readonly code?: string };
	const text = textOfError(error);
	return code === undefined || text === code ? text : `${code} ${text}`;
}

/** Only an error of the server has a severity. Class 08 is a lost connection, 57P a shutdown or a start, and 25006 a write to a standby. */
function outcomeOf(error: Error): OperationOutcome {
	const { code = '', severity } = error as { readonly code?: string; readonly severity?: string };
	if (rolledBack.test(code)) return 'refused';
	if (severity === undefined || /^(08|57P)/.test(code)) return 'unavailable';
	return code === '25006' ? 'redirected' : 'error';
}
