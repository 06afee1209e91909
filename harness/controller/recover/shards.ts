/** A node may answer 503 for the keys of another node. Such a status means what a redirection means. */
import type { FaultEvent } from '../../model/index.ts';
import {
	type AttemptEnd,
	betweenAnswers,
	codeOf,
	groupBy,
	hasFailed,
	isAnswered,
	kindOnKey,
	kindOnKeyAtNode,
	type RecoveryAttempt,
} from './attempts.ts';
import { firstFaultAt } from './calm-periods.ts';

/** Fewer errors may miss all the keys that their nodes serve by chance: 0.5⁷ is below 1%. */
const errorsMin = 7;

/** Marks the failures as `redirected` whose status has depended only on the node and the key before the first fault. */
export function withShardRedirects(
	attempts: readonly RecoveryAttempt[],
	faults: readonly FaultEvent[],
): readonly RecoveryAttempt[] {
	if (!attempts.some(isErrorStatus)) return attempts;
	const firstFault = firstFaultAt(faults);
	const undisturbed = attempts.filter(({ key, to }) => key !== undefined && to < firstFault);
	const codes = shardCodesIn(undisturbed);
	const redirects = undisturbed.filter((one) => isErrorStatus(one) && codes.has(codeOf(one)));
	const statuses = new Set(redirects.map(({ status }) => status));
	return attempts.map((one) => withRedirect(one, statuses));
}

/** The statuses of the redirections among these attempts. */
export function redirectStatusesIn(attempts: readonly RecoveryAttempt[]): ReadonlySet<number | undefined> {
	return new Set(attempts.flatMap(({ outcome, status }) => (outcome === 'redirected' ? (status ?? []) : [])));
}

export function withRedirect<End extends AttemptEnd>(end: End, statuses: ReadonlySet<number | undefined>): End {
	return statuses.has(end.status) ? { ...end, outcome: 'redirected' } : end;
}

/** Whether a node may have failed it because another node has its key. */
export function mayBeRedirect(end: AttemptEnd): boolean {
	return isErrorStatus(end) || (end.type === 'fail' && !isAnswered(end) && end.outcome !== 'redirected');
}

/** The codes of the failures that depend only on the node and the key, in a run without faults. See `codeOf`. */
export function shardCodesIn(attempts: readonly RecoveryAttempt[]): ReadonlySet<string> {
	const answers = attempts.filter(isAnswered);
	const byCode = groupBy(betweenAnswers(attempts).filter(hasFailed), codeOf);
	return new Set(byCode.filter((failed) => followShards(failed, answers)).map(([first]) => codeOf(first)));
}

function isErrorStatus({ outcome, status }: AttemptEnd): boolean {
	return status !== undefined && (outcome === 'unavailable' || outcome === 'error');
}

/** Whether several nodes fail keys that another one answers, and none fails a key that it has answered. */
function followShards(failed: readonly RecoveryAttempt[], answers: readonly RecoveryAttempt[]): boolean {
	const answeredAt = new Map(answers.toReversed().map((one) => [kindOnKeyAtNode(one), one.to]));
	if (failed.some((one) => (answeredAt.get(kindOnKeyAtNode(one)) ?? Number.POSITIVE_INFINITY) < one.from)) return false;
	const working = new Set(answers.map(kindOnKey));
	const foreign = failed.filter((one) => working.has(kindOnKey(one)) && !answeredAt.has(kindOnKeyAtNode(one)));
	return foreign.length >= errorsMin && groupBy(foreign, ({ node }) => node).length > 1;
}
