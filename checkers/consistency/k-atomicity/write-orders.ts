import { nowUnlessInterrupted } from '../../../harness/model/support/interruption.ts';
import { initialWrite, noRead, type RegisterHistory } from '../register-history.ts';
import { momentsOf, type OrderMoment } from './moments.ts';
import { ageOf, type OrderPrefix, undominated } from './order-prefixes.ts';

/** The maximum number of prefixes that are explored in parallel. */
const frontierMax = 500;

/** Explores all orders of the writes to one key that may be optimal. */
export class WriteOrders {
	readonly #moments: readonly OrderMoment[];
	/** By value: the cas that found it. */
	readonly #casAfter = new Map<number, number>();
	/** By value: the number of future reads. */
	readonly #readsLeft = new Map<number, number>();
	readonly #pending = new Set<number>();
	readonly #allCas: ReadonlySet<number>;
	readonly #isSound: boolean;
	/** False if some prefixes were dropped. */
	#isComplete = true;

	constructor(operations: readonly number[], history: RegisterHistory) {
		const { readsFrom, writes } = history;
		let isSound = true;
		for (const operation of operations) {
			const returned = readsFrom[operation]!;
			if (returned === noRead) continue;
			if (writes[operation] === 0) this.#readsLeft.set(returned, (this.#readsLeft.get(returned) ?? 0) + 1);
			else if (this.#casAfter.has(returned)) isSound = false;
			else this.#casAfter.set(returned, operation);
		}
		this.#allCas = new Set(this.#casAfter.values());
		this.#isSound = isSound;
		this.#moments = momentsOf(operations, history);
	}

	search(deadline: number): { readonly worst: number; readonly isComplete: boolean } | 'unbounded' | 'out-of-time' {
		if (!this.#isSound) return 'unbounded';
		const stamps = new Map<number, number>(this.#readsLeft.has(initialWrite) ? [[initialWrite, 0]] : []);
		let front: OrderPrefix[] = [
			{ placed: new Set(), count: 0, stamps, next: this.#casAfter.get(initialWrite), worst: 0 },
		];
		for (const moment of this.#moments) {
			front = this.#cut(this.#after(moment, front));
			if (front.length === 0) return this.#isComplete ? 'unbounded' : 'out-of-time';
			if (nowUnlessInterrupted() > deadline) return 'out-of-time';
		}
		const worst = front.reduce((least, one) => Math.min(least, one.worst), Number.POSITIVE_INFINITY);
		return { worst, isComplete: this.#isComplete };
	}

	/** Keeps the most promising candidates if there are too many. */
	#cut(front: OrderPrefix[]): OrderPrefix[] {
		if (front.length <= frontierMax) return front;
		this.#isComplete = false;
		return front.sort((a, b) => a.worst - b.worst || ageOf(a) - ageOf(b)).slice(0, frontierMax);
	}

	#after(moment: OrderMoment, front: OrderPrefix[]): OrderPrefix[] {
		switch (moment.kind) {
			case 'invoke':
				this.#pending.add(moment.write);
				return front;
			case 'read':
				return this.#afterRead(moment.returned, front);
			case 'due': {
				// Its value was returned before it was invoked.
				if (!this.#pending.has(moment.write)) return [];
				const placed = this.#untilPlaced(moment.write, front);
				this.#pending.delete(moment.write);
				return undominated(placed.map((one) => ({ ...one, placed: withoutWrite(one.placed, moment.write) })));
			}
		}
	}

	/** A value that is not yet placed is read as soon as it is. */
	#afterRead(returned: number, front: OrderPrefix[]): OrderPrefix[] {
		const left = this.#readsLeft.get(returned)! - 1;
		this.#readsLeft.set(returned, left);
		const after = front.map((one) => {
			const stamp = one.stamps.get(returned);
			if (stamp === undefined) return one;
			const worst = Math.max(one.worst, one.count - stamp);
			return { ...one, worst, stamps: left === 0 ? withoutStamp(one.stamps, returned) : one.stamps };
		});
		return left === 0 ? undominated(after) : after;
	}

	/** All ways to place a write now, optionally after some of the pending ones. */
	#untilPlaced(write: number, front: OrderPrefix[]): OrderPrefix[] {
		const done: OrderPrefix[] = [];
		let open: OrderPrefix[] = [];
		for (const one of front) (one.placed.has(write) ? done : open).push(one);
		while (open.length > 0) {
			const further: OrderPrefix[] = [];
			for (const one of open) {
				for (const next of this.#choices(one, write)) {
					(next === write ? done : further).push(this.#place(next, one));
				}
			}
			open = this.#cut(undominated(further));
		}
		return done;
	}

	/** Placing a write before a value without readers has no benefit, unless a cas constrains its successor. */
	#choices({ placed, next }: OrderPrefix, write: number): readonly number[] {
		if (next !== undefined) return this.#pending.has(next) && !placed.has(next) ? [next] : [];
		if (!this.#isRead(write) && !this.#casAfter.has(write) && !this.#allCas.has(write)) return [write];
		// A cas must directly follow the value that it found.
		return [...this.#pending].filter((one) => !placed.has(one) && !this.#allCas.has(one));
	}

	#isRead(write: number): boolean {
		return (this.#readsLeft.get(write) ?? 0) > 0;
	}

	#place(write: number, { placed, count, stamps, worst }: OrderPrefix): OrderPrefix {
		const more = this.#isRead(write) ? new Map(stamps).set(write, count + 1) : stamps;
		return {
			placed: new Set(placed).add(write),
			count: count + 1,
			stamps: more,
			next: this.#casAfter.get(write),
			worst,
		};
	}
}

function withoutWrite(placed: ReadonlySet<number>, write: number): ReadonlySet<number> {
	const rest = new Set(placed);
	rest.delete(write);
	return rest;
}

function withoutStamp(stamps: ReadonlyMap<number, number>, value: number): ReadonlyMap<number, number> {
	const rest = new Map(stamps);
	rest.delete(value);
	return rest;
}
