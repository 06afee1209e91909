import { exhausted, pending } from '../../../generator/next.ts';
import type { Generator } from '../../../model/index.ts';

/** An operation of the nemesis at a given time. */
export interface Order {
	/** Nanoseconds since the start of the run. */
	readonly at: number;
	readonly f: 'inject' | 'heal';
	/** Nemesis names, one per line. */
	readonly value: string;
	/** After an `inject`, the time until its `heal`, in nanoseconds. */
	readonly lasts?: number | undefined;
	/** Whether to retry an `inject` until it finds a target. */
	readonly insists?: boolean;
	/** The same order one period later; undefined after the last one. */
	next?(): Order | undefined;
}

/** An order with its priority among simultaneous orders: lowest first, with ties in insertion order. */
type Waiting = Order & { readonly place: number };

const retryNanos = 10e6;

/**
 * Starts every order at its time. Orders with the same time keep their order. An order waits only for earlier ones of the
 * same statement, because an injection can take long: a `stop` has a grace period.
 */
export function scheduleOrders(orders: readonly Order[]): Generator {
	const waiting = orders.map((order, place) => ({ ...order, place }));
	return from(
		waiting.sort((a, b) => a.at - b.at),
		[],
	);
}

/** Starts nothing, and ends at this time (milliseconds since the start of the run). */
export function silenceUntilMs(ms: number): Generator {
	const end = ms * 1e6;
	const self: Generator = {
		next: ({ time }) => (time >= end ? exhausted : pending(self, end)),
		update: () => self,
	};
	return self;
}

function from(waiting: readonly Waiting[], underWay: readonly Order[]): Generator {
	const busy = new Set(underWay.flatMap(namesOf));
	const freeNamesOf = (order: Order): readonly string[] => namesOf(order).filter((name) => !busy.has(name));
	const self: Generator = {
		next(context) {
			if (waiting.length === 0 && underWay.length === 0) return exhausted;
			const first = waiting.find((order) => freeNamesOf(order).length > 0 || order.value === '');
			if (first === undefined || !context.freeProcesses.includes('nemesis')) return pending(self);
			const order = { ...first, value: freeNamesOf(first).join('\n') };
			// A `heal` of several faults does not wait for the one that is still being injected.
			const postponed = namesOf(first).filter((name) => busy.has(name));
			const later = waiting.flatMap((other) => {
				if (other !== first) return [other];
				return postponed.length === 0
					? []
					: [{ at: first.at, f: first.f, value: postponed.join('\n'), place: first.place }];
			});
			const { f, value } = order;
			return {
				type: 'operation',
				operation: { process: 'nemesis', time: Math.max(context.time, order.at), invocation: { f, value } },
				rest: from(insert(later, first.next?.(), first.place), [...underWay, order]),
			};
		},
		update(_, { process, type, f, value, time }) {
			const isCompletion = process === 'nemesis' && type !== 'invoke';
			const ended = isCompletion ? underWay.find((order) => order.f === f && order.value === value) : undefined;
			if (ended === undefined) return self;
			const others = underWay.filter((order) => order !== ended);
			return from(insert(waiting, orderAfter(ended, type === 'ok', time), Number.POSITIVE_INFINITY), others);
		},
	};
	return self;
}

function namesOf({ value }: Order): readonly string[] {
	return value === '' ? [] : value.split('\n');
}

function orderAfter(order: Order, isDone: boolean, time: number): Order | undefined {
	if (order.f !== 'inject') return undefined;
	if (!isDone) return order.insists ? { ...order, at: time + retryNanos } : undefined;
	return order.lasts === undefined ? undefined : { at: time + order.lasts, f: 'heal', value: order.value };
}

function insert(waiting: readonly Waiting[], order: Order | undefined, place: number): readonly Waiting[] {
	if (order === undefined) return waiting;
	const position = waiting.findIndex((other) => other.at > order.at || (other.at === order.at && other.place > place));
	return waiting.toSpliced(position === -1 ? waiting.length : position, 0, { ...order, place });
}
