import { type History, type Invocation, learn, type Workload } from '../../model/index.ts';
import { type Attempts, attemptsOf } from '../answers/attempts.ts';
import { errorOf } from '../answers/frequent-errors.ts';
import { isClientError } from '../answers/refusals.ts';

/** While other kinds of operations work, this many consecutive failures rule out chance. */
const failuresMin = 10;
/** The same for a kind that has not worked once since the healing. */
const failuresSinceHealingMin = 3;
/** The number of failed operations of each kind that the probes repeat. */
const repeatedMax = 3;

/** A kind of operation that still failed at the end of a healed run. Times are in nanoseconds. */
export interface Stall {
	readonly f: string;
	/** Whether it had succeeded before. Otherwise a fault at a place has struck before it could. */
	readonly hasWorked: boolean;
	/** When it was last served; 0 if it never was. */
	readonly servedAt: number;
	/** When it began to fail without an active fault. */
	readonly from: number;
	/** The invocations that failed since then. */
	readonly failed: readonly number[];
	/** Whether it failed often enough to count although other kinds work. */
	readonly isClear: boolean;
}

type Refusals = Pick<Workload, 'mayAlwaysFail'>;

/**
 * @param healedAt when the last fault was healed, in nanoseconds
 * @param struckAt when the first fault at a place struck; `Infinity` if none did
 */
export function findStalls(history: History, workload: Refusals, healedAt: number, struckAt: number): readonly Stall[] {
	return attemptsOf(history, workload).flatMap((kind) => stallOf(kind, history, workload, healedAt, struckAt) ?? []);
}

function stallOf(
	{ f, invoked, outcomes }: Attempts,
	history: History,
	workload: Refusals,
	healedAt: number,
	struckAt: number,
): Stall | undefined {
	const { times, partners } = history.columns;
	const beginOf = (index: number): number => times[index]!;
	const endOf = (index: number): number => times[partners[index]!] ?? Number.POSITIVE_INFINITY;
	const hasWorked = outcomes.includes('success');
	const isUntried = Number.isFinite(struckAt) && invoked.every((index) => endOf(index) >= struckAt);
	if (!(hasWorked || isUntried) || workload.mayAlwaysFail?.includes(f)) return undefined;
	const served = invoked.filter((index, i) => {
		return outcomes[i] === 'success' || outcomes[i] === 'refusal' || isClientError(errorOf(history, index) ?? '');
	});
	const servedAt = served.reduce((latest, index) => Math.max(latest, endOf(index)), 0);
	const lastServed = served.at(-1) ?? -1;
	const failed = invoked.filter((index) => index > lastServed && endOf(index) > Math.max(healedAt, servedAt));
	if (failed.length === 0) return undefined;
	const count = failed.filter((index) => beginOf(index) >= healedAt).length;
	const isClear = count >= (servedAt <= healedAt ? failuresSinceHealingMin : failuresMin);
	return { f, hasWorked, servedAt, from: Math.max(healedAt, servedAt, beginOf(failed[0]!)), failed, isClear };
}

/** The time of the last successful operation, in nanoseconds; 0 if there was none. */
export function lastSuccessOf(history: History): number {
	for (let index = history.length - 1; index >= 0; index--) {
		const { type, time } = history.event(index);
		if (type === 'ok') return time;
	}
	return 0;
}

/**
 * The operations to repeat as probes: the last successful one of every kind, because one kind may depend on another, and the last failed
 * ones of each stall.
 */
export function probesOf(history: History, stalls: readonly Stall[]): readonly Invocation[] {
	// Learning is no request, and it ends the run if the service is down.
	const kinds = attemptsOf(history, {}).filter(({ f }) => f !== learn);
	const succeeded = kinds.flatMap(({ invoked, outcomes }) => invoked[outcomes.lastIndexOf('success')] ?? []);
	return [...succeeded, ...stalls.flatMap(({ failed }) => failed.slice(-repeatedMax))].map((index) => {
		const { f, key, value } = history.event(index);
		return key === undefined ? { f, value } : { f, key, value };
	});
}
