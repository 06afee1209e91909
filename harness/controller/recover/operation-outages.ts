import type { Workload } from '../../model/index.ts';
import { groupBy, hasFailed, type RecoveryAttempt } from './attempts.ts';

/** While other kinds of operations work, this many consecutive failures rule out chance. */
const failuresMin = 10;
/** The same for a kind that has not worked once since the healing. */
const failuresSinceHealingMin = 3;
/** The number of failed operations of each kind that the probes repeat. */
export const repeatedMax = 3;

/** A kind of operation that still failed at every node at the end of a healed run. Times are in nanoseconds. */
export interface OperationOutage {
	/** See `RecoveryAttempt`. */
	readonly kind: string;
	/** Whether it had succeeded before. Otherwise a triggered fault has been injected before it could. */
	readonly hasWorked: boolean;
	/** When it was last served; 0 if it never was. */
	readonly servedAt: number;
	/** When it began to fail without an active fault. */
	readonly from: number;
	/** The attempts that failed since then. */
	readonly failed: readonly RecoveryAttempt[];
	/** Whether it failed often enough to count although other kinds work. */
	readonly isClear: boolean;
}

/**
 * @param healedAt when the last fault was healed, in nanoseconds
 * @param injectedAt when the first triggered fault was injected; `Infinity` if none did
 */
export function findOperationOutages(
	attempts: readonly RecoveryAttempt[],
	{ mayAlwaysFail = [] }: Pick<Workload, 'mayAlwaysFail'>,
	healedAt: number,
	injectedAt: number,
): readonly OperationOutage[] {
	const kinds = groupBy(attempts, ({ kind }) => kind).filter(([first]) => !mayAlwaysFail.includes(first.f));
	return kinds.flatMap((ofKind) => outageOfKind(ofKind, healedAt, injectedAt) ?? []);
}

function outageOfKind(
	attempts: readonly RecoveryAttempt[],
	healedAt: number,
	injectedAt: number,
): OperationOutage | undefined {
	const hasWorked = attempts.some(({ isOk }) => isOk);
	const isUntried = Number.isFinite(injectedAt) && attempts.every(({ to }) => to >= injectedAt);
	if (!(hasWorked || isUntried)) return undefined;
	const servedAt = attempts.reduce((latest, one) => (hasFailed(one) ? latest : Math.max(latest, one.to)), 0);
	const sinceServed = attempts.slice(attempts.findLastIndex((one) => !hasFailed(one)) + 1);
	const failed = sinceServed.filter(({ to }) => to > Math.max(healedAt, servedAt));
	const [first] = failed;
	if (first === undefined) return undefined;
	const count = failed.filter(({ from }) => from >= healedAt).length;
	const isClear = count >= (servedAt <= healedAt ? failuresSinceHealingMin : failuresMin);
	return { kind: first.kind, hasWorked, servedAt, from: Math.max(healedAt, servedAt, first.from), failed, isClear };
}

/**
 * The attempts to repeat as probes: the last successful one of every kind, because one kind may depend on another, and the last failed
 * ones of each outage.
 */
export function probesOf(
	attempts: readonly RecoveryAttempt[],
	outages: readonly OperationOutage[],
): readonly RecoveryAttempt[] {
	const succeeded = groupBy(attempts, ({ kind }) => kind).flatMap(
		(ofKind) => ofKind.findLast(({ isOk }) => isOk) ?? [],
	);
	return [...succeeded, ...outages.flatMap(({ failed }) => failed.slice(-repeatedMax))];
}
