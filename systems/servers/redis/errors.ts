import { type Completion, type Invocation, type OperationOutcome, textOfError } from '../../../harness/model/index.ts';

/**
 * Errors with which Redis refuses a command before executing it, by the first word of the message. README.md says when
 * each of them occurs.
 */
const refusals: readonly string[] = [
	'READONLY',
	'MASTERDOWN',
	'NOREPLICAS',
	'OOM',
	'NOAUTH',
	'NOPERM',
	'WRONGTYPE',
	'CLUSTERDOWN',
	'MOVED',
	'ASK',
];

/** Classifies the error of a command that was sent as `fail` or `info`. Unlisted errors are indeterminate. */
export function completionOf(error: Error, { f }: Pick<Invocation, 'f'>): Exclude<Completion, { readonly type: 'ok' }> {
	const isRefused = error.name === 'ReplyError' && refusals.some((word) => error.message.startsWith(`${word} `));
	// A read changes nothing.
	return {
		type: isRefused || f === 'read' || f === 'get' ? 'fail' : 'info',
		outcome: outcomeOf(error),
		error: textOfError(error),
	};
}

/** The first word of an error reply is its code. */
function outcomeOf({ name, message }: Error): OperationOutcome {
	const [code = ''] = message.split(' ', 1);
	if (name !== 'ReplyError' || ['LOADING', 'MASTERDOWN', 'CLUSTERDOWN', 'NOREPLICAS', 'TRYAGAIN'].includes(code))
		return 'unavailable';
	return ['READONLY', 'MOVED', 'ASK'].includes(code) ? 'redirected' : 'error';
}
