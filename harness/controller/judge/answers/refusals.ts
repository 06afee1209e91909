import { isNotUnderstood } from '../../../model/client/rpc-client.ts';
import { errorCodes, type GeneratorEvent, type Workload } from '../../../model/index.ts';

/** Functions without a precondition: a working system has no reason to refuse them. */
const alwaysPossible: readonly string[] = [
	'write',
	'put',
	'set',
	'append',
	'push',
	'enqueue',
	'send',
	'add',
	'increment',
	'echo',
	'generate',
	'broadcast',
];
/** Functions that a working system refuses only if there is nothing to return. */
const reads: readonly string[] = ['read', 'get', 'peek', 'contains', 'snapshot'];

const { nodeNotFound, temporarilyUnavailable, keyDoesNotExist } = errorCodes;
const isOutage = new RegExp(
	`^(?:${nodeNotFound}|${temporarilyUnavailable}): |\\b(?:status|http)\\W*5\\d\\d\\b|\\bE(?:CONN|PIPE|TIMEDOUT|HOST)|\\bno connection\\b|\\btimed? ?out\\b|\\b(?:not.|no )(?:leader|primary|quorum|majority)\\b`,
	'i',
);
const isRedirect = /\b(?:status|http)\W*(?:30[1278]|421)\b|\bnot.(?:the.|a.)?(?:leader|primary|master)\b/i;
const isNotFound = new RegExp(
	`^${keyDoesNotExist}: |\\b(?:status|http)\\W*404\\b|\\bnot found\\b|\\bno such\\b|\\bthere is no\\b|\\bdoes not exist\\b`,
	'i',
);

/**
 * Whether a failed operation is an ordinary answer of a working system: a `cas` that found another value, an `acquire`
 * of a taken lock, a `dequeue` from an empty queue. Everything else is an error, such as status 500.
 *
 * @param error absent in many histories of other tools
 */
export function isRefusal(f: string, error: string, { mayAlwaysFail = [] }: Pick<Workload, 'mayAlwaysFail'>): boolean {
	if (isNotUnderstood(error)) return false;
	if (mayAlwaysFail.includes(f)) return true;
	if (isOutage.test(error) || isRedirect.test(error) || alwaysPossible.includes(f)) return false;
	return !reads.includes(f) || isNotFound.test(error);
}

/** Whether a completion is an answer of a working server: a success, a refusal, or an HTTP status from 400 to 499. */
export function isServed(
	f: string,
	{ type, error = '' }: { readonly type: GeneratorEvent['type']; readonly error?: string | undefined },
	workload: Pick<Workload, 'mayAlwaysFail'>,
): boolean {
	return type === 'ok' || isClientError(error) || (type === 'fail' && isRefusal(f, error, workload));
}

export function isClientError(error: string): boolean {
	return /\b(?:status|http)\W*4(?!21)\d\d\b/i.test(error);
}

/** Whether a healthy node redirects the client because it is not the leader. */
export function isReferral(error: string): boolean {
	return isRedirect.test(error);
}

/** Whether an error says that the system is down or broken. Any other error may be a rule of the application. */
export function isServerError(error: string): boolean {
	return isOutage.test(error) || isUnreachable(error);
}

/** Whether the client got no answer, or lost its connection. */
export function isUnreachable(error: string): boolean {
	return /\bno (?:answer|connection)\b|\btimed? ?out\b|\bE(?:CONN|PIPE|TIMEDOUT|HOST)|\bhang up\b|\bother side closed\b|\bconnection (?:was |is )?(?:closed|ended|lost|reset|terminated)/i.test(
		error,
	);
}

/** Whether a node says that the cluster is changing its leader. */
export function isElection(error: string): boolean {
	return (
		isRedirect.test(error) ||
		/\b(?:no (?:leader|primary)|leader(?:ship)? (?:changed|lost)|read.only replica)\b/i.test(error)
	);
}
