import type { RegisterHistory } from '../register-history.ts';
import { forcedAge } from './forced-age.ts';
import { WriteOrders } from './write-orders.ts';

/** The smallest k of k-atomicity. */
export type AtomicityBound =
	/** `atLeast` and `atMost` are equal if the search was complete. */
	| { readonly kind: 'bound'; readonly atLeast: number; readonly atMost: number }
	/** No order of writes and cas agrees with time, or a read returned a value that was written after it. */
	| { readonly kind: 'unbounded' }
	| { readonly kind: 'not-decided'; readonly reason: string };

/**
 * k-atomicity (Aiyer, Alvisi and Bazzi 2005; Golab et al. 2013): the smallest k such that the writes have an order
 * that agrees with time, and every read returns one of the last k values. 1 for a linearizable history. A cas must
 * find the last value.
 *
 * For a read the earliest instant is always best. A write is best delayed until it returns or its value is returned.
 * The only choice is which pending writes precede it, to make its value younger. Partial orders with the same placed
 * writes are compared by the ages of the values that are still to be read, and dominated ones are dropped. If there
 * are too many, the youngest are kept, and the result is an upper bound.
 */
export function versionsOf(history: RegisterHistory, deadline: number): AtomicityBound {
	let atLeast = 1;
	let atMost = 1;
	for (const operations of history.keys) {
		const found = new WriteOrders(operations, history).search(deadline);
		if (found === 'unbounded') return { kind: 'unbounded' };
		if (found === 'out-of-time') return { kind: 'not-decided', reason: 'time ran out' };
		atMost = Math.max(atMost, found.worst + 1);
		const exact = found.isComplete ? found.worst : Math.min(found.worst, forcedAge(operations, history));
		atLeast = Math.max(atLeast, exact + 1);
	}
	return { kind: 'bound', atLeast, atMost };
}
