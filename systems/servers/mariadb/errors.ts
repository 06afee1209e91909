import { type Completion, type OperationOutcome, textOfError } from '../../../harness/model/index.ts';
import { causeOf, NotCommitted } from '../shared/not-committed.ts';

/**
 * Error numbers with which the server rejects a statement or rolls it back. README.md says when each of them occurs,
 * and a test triggers it.
 */
const rolledBack: readonly number[] = [1_047, 1_062, 1_205, 1_213];

/** Classifies the error of a COMMIT or a single statement as `fail` or `info`. Unlisted errors are indeterminate. */
export function completionOf(error: Error): Exclude<Completion, { readonly type: 'ok' }> {
	const { errno } = error as { readonly errno?: number };
	const isRolledBack = error instanceof NotCommitted || (errno !== undefined && rolledBack.includes(errno));
	return { type: isRolledBack ? 'fail' : 'info', outcome: outcomeOf(causeOf(error)), error: describe(causeOf(error)) };
}

function describe(error: Error): string {
	const { errno } = error as { readonly errno?: number };
	return errno === undefined || errno < 0 ? textOfError(error) : `${errno} ${textOfError(error)}`;
}

/** A duplicate key, a record that has changed, a lock wait timeout and a deadlock. */
const conflicts: readonly number[] = [1_062, 1_020, 1_205, 1_213];
/** The node is not in a primary component, is shutting down, or has killed the connection. */
const outages: readonly number[] = [1_047, 1_053, 1_927];

function outcomeOf(error: Error): OperationOutcome {
	const { errno = -1 } = error as { readonly errno?: number };
	if (errno < 0 || outages.includes(errno)) return 'unavailable';
	return conflicts.includes(errno) ? 'refused' : 'error';
}
