/** Another tool's history has only names and texts. They may show that too little was tested, and never accuse a system. */
import type { HistoryEvent, OperationOutcome } from '../../model/index.ts';

/** Functions without a precondition: a working system has no reason to refuse them. */
const alwaysPossible = /^(?:write|put|set|append|push|enqueue|send|add|increment|echo|generate|broadcast)$/;
/** Functions that a working system refuses only if there is nothing to return. */
const reads = /^(?:read|get|peek|contains|snapshot)$/;

const isOutage =
	/\b(?:status|http)\W*5\d\d\b|\bE(?:CONN|PIPE|TIMEDOUT|HOST)|\bno connection\b|\btimed? ?out\b|\bno (?:leader|primary|quorum|majority)\b/i;
const isRedirect = /\b(?:status|http)\W*(?:30[1278]|421)\b|\bnot.(?:the.|a.)?(?:leader|primary|master)\b/i;
const isNotFound = /\b(?:status|http)\W*404\b|\bnot found\b|\bno such\b|\bthere is no\b|\bdoes not exist\b/i;

/** The likely outcome of a completion that has none. */
export function guessOutcome({ f, type, error }: HistoryEvent): OperationOutcome | undefined {
	const text = error ?? '';
	if (type !== 'fail' || isOutage.test(text)) return undefined;
	if (isRedirect.test(text)) return 'redirected';
	if (reads.test(f) ? isNotFound.test(text) : !alwaysPossible.test(f)) return 'refused';
	// Without a reason, the node may be a follower.
	return error === undefined ? 'redirected' : undefined;
}
