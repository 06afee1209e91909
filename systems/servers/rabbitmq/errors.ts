import { type Completion, type Invocation, type OperationOutcome, textOfError } from '../../../harness/model/index.ts';
import { UnroutableError } from './queue.ts';

/** Classifies the error of an operation that was sent as `fail` or `info`. */
export function completionOf(error: Error, { f }: Pick<Invocation, 'f'>): Exclude<Completion, { readonly type: 'ok' }> {
	// Only an acknowledgement takes a message out of the queue, and an operation succeeds when it has sent one.
	const hasNoEffect = f !== 'enqueue' || error instanceof UnroutableError;
	return { type: hasNoEffect ? 'fail' : 'info', outcome: outcomeOf(error), error: textOfError(error) };
}

/** AMQP's reply codes from 400 are exceptions of a channel or a connection. */
function outcomeOf(error: Error): OperationOutcome {
	const { code } = error as { readonly code?: unknown };
	return error instanceof UnroutableError || (typeof code === 'number' && code >= 400) ? 'error' : 'unavailable';
}
