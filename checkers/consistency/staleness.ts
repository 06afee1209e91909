import type { History } from '../../harness/model/index.ts';
import { nowUnlessInterrupted } from '../../harness/model/support/interruption.ts';
import type { RegisterHistory } from './register-history.ts';
import { blocksOf, isLinearizable, type Spans } from './zones.ts';

/** The staleness of reads: the smallest Δ, in nanoseconds; or the reason why there is none. */
export type Staleness =
	| { readonly kind: 'bound'; readonly nanoseconds: number }
	/**
	 * Writes and cas alone have no order, or a read returned a value that was written after it. No Δ is large enough.
	 */
	| { readonly kind: 'unbounded' }
	| { readonly kind: 'not-decided'; readonly reason: string };

/**
 * Δ-atomicity (Golab, Li and Shah, PODC 2011): the smallest Δ such that the history is linearizable if every read may
 * take effect up to Δ before its invocation. 0 for a linearizable history. A cas must find the latest value. Times
 * below the resolution of the clock count as one nanosecond. O(n log n log time).
 *
 * @param times when each event of the history was recorded, in nanoseconds
 */
export function stalenessOf(history: RegisterHistory, times: Float64Array, deadline: number): Staleness {
	if (!isAscending(times)) return { kind: 'not-decided', reason: 'the times in the history do not increase' };
	let nanoseconds = 0;
	for (const operations of history.keys) {
		if (nowUnlessInterrupted() > deadline) return { kind: 'not-decided', reason: 'time ran out' };
		const blocks = blocksOf(operations, history);
		if (blocks === undefined) return { kind: 'unbounded' };
		const holdsWith = (shift: number) => isLinearizable(blocks, shifted(history, times, shift));
		if (holdsWith(nanoseconds)) continue;
		if (!holdsWith(Number.POSITIVE_INFINITY)) return { kind: 'unbounded' };
		nanoseconds = smallestAbove(nanoseconds, times.at(-1)!, holdsWith);
	}
	return { kind: 'bound', nanoseconds };
}

/** The time of each event. */
export function timesOf(history: History): Float64Array {
	const times = new Float64Array(history.length);
	for (const { index, time } of history.events()) times[index] = time;
	return times;
}

function isAscending(times: Float64Array): boolean {
	for (let i = 1; i < times.length; i++) if (times[i]! < times[i - 1]!) return false;
	return times.length > 0 && times.at(-1)! > times[0]!;
}

/**
 * Moves the invocations of reads to an earlier time. The result consists of positions, because events with equal
 * times have an order.
 */
function shifted({ operations, writes }: RegisterHistory, times: Float64Array, nanoseconds: number): Spans {
	const source = (operation: number) => operations[operation]!;
	return {
		completed: (operation) => source(operation).completed,
		invoked(operation) {
			const { invoked, invokedAt } = source(operation);
			if (nanoseconds === 0 || writes[operation] === 1) return invoked;
			return Math.min(invoked, firstAt(times, invokedAt - nanoseconds));
		},
	};
}

/** The first event that was recorded at or after this time. */
function firstAt(times: Float64Array, time: number): number {
	let low = 0;
	let high = times.length;
	while (low < high) {
		const middle = (low + high) >> 1;
		if (times[middle]! < time) low = middle + 1;
		else high = middle;
	}
	return low;
}

/** The smallest integer in (`low`, `high`] for which `holds` is true. It must be true for all greater ones. */
function smallestAbove(low: number, high: number, holds: (value: number) => boolean): number {
	let fails = low;
	let enough = Math.ceil(high) + 1;
	while (enough - fails > 1) {
		const middle = fails + Math.floor((enough - fails) / 2);
		if (holds(middle)) enough = middle;
		else fails = middle;
	}
	return enough;
}
