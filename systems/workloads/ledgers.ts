/** What the final reads of each workload wait for. */
import type { Completion, Invocation, JsonValue } from '../../harness/model/index.ts';
import type { FinalRead, Ledger } from './final-read.ts';

export const allAdditions: FinalRead = { f: 'read', subject: 'additions', createLedger: () => new CounterLedger() };
export const allElements: FinalRead = { f: 'read', subject: 'elements', createLedger: () => new SetLedger() };
export const allSales: FinalRead = { f: 'read', subject: 'sales', createLedger: () => new InventoryLedger() };
export const allMessages: FinalRead = { f: 'drain', subject: 'messages', createLedger: () => new QueueLedger() };

type Listener = (completion: Completion) => void;

function ifOk(listener: (result: JsonValue) => void): Listener {
	return (completion) => {
		if (completion.type === 'ok') listener(completion.value);
	};
}

class CounterLedger implements Ledger {
	/** The amount of each addition that has begun; 0 until it is acknowledged. */
	readonly #acknowledged: number[] = [];
	/** Each read has the number of additions that had begun when it ended. */
	readonly #reads: { readonly value: number; readonly begun: number }[] = [];

	note({ f, value }: Invocation): Listener {
		if (f !== 'add')
			return ifOk((result) => this.#reads.push({ value: Number(result), begun: this.#acknowledged.length }));
		const index = this.#acknowledged.push(0) - 1;
		return ifOk(() => {
			this.#acknowledged[index] = Number(value);
		});
	}

	/** The least total is the value of any read, plus the acknowledged additions that began after it. */
	expectation(): (result: JsonValue) => number {
		const sumFrom = [...this.#acknowledged, 0];
		for (let index = sumFrom.length - 2; index >= 0; index--) sumFrom[index]! += sumFrom[index + 1]!;
		const least = this.#reads.reduce((most, { value, begun }) => Math.max(most, value + sumFrom[begun]!), sumFrom[0]!);
		return (result) => Math.max(0, least - Number(result)) || 0;
	}
}

class SetLedger implements Ledger {
	/** The elements that were acknowledged or read, as JSON. */
	readonly #known = new Set<string>();
	readonly #acknowledged = new Set<string>();
	/** The elements with a deletion that has not failed, and whether they must be absent. */
	readonly #deleted = new Map<string, boolean>();

	note({ f, key, value }: Invocation): Listener {
		if (key !== undefined) return () => {};
		if (f === 'delete') return this.#noteDeletion(JSON.stringify(value));
		return ifOk((result) => {
			if (f === 'add') this.#acknowledged.add(JSON.stringify(value));
			for (const element of textsOf(f === 'add' ? [value] : result)) this.#known.add(element);
		});
	}

	expectation(): (result: JsonValue) => number {
		const known = [...this.#known].filter((element) => !this.#deleted.has(element));
		return (result) => {
			const present = new Set(textsOf(result));
			const resurrected = [...present].filter((element) => this.#deleted.get(element));
			return known.filter((element) => !present.has(element)).length + resurrected.length;
		};
	}

	#noteDeletion(element: string): Listener {
		const isAfterAddition = this.#acknowledged.has(element);
		this.#deleted.set(element, false);
		return ({ type }) => {
			if (type === 'fail') this.#deleted.delete(element);
			else this.#deleted.set(element, type === 'ok' && isAfterAddition);
		};
	}
}

/** A service may count a purchase late, and may cancel a refused one or release its reservation late. */
class InventoryLedger implements Ledger {
	#bought = 0;
	/** The sum of the purchases that have not failed. */
	#requested = 0;
	#soldBefore = Number.POSITIVE_INFINITY;
	/** The sum of stock and sales in the first read. */
	#total: number | undefined;

	note({ f, value }: Invocation): Listener {
		if (f !== 'buy')
			return ifOk((result) => {
				const { stock, sold } = amountsIn(result);
				this.#soldBefore = Math.min(this.#soldBefore, sold);
				this.#total ??= stock + sold;
			});
		this.#requested += Number(value);
		return ({ type }) => {
			if (type === 'ok') this.#bought += Number(value);
			if (type === 'fail') this.#requested -= Number(value);
		};
	}

	expectation(): (result: JsonValue) => number {
		const bought = this.#bought;
		return (result) => {
			const { stock, sold } = amountsIn(result);
			const unaccounted = Math.abs(stock + sold - this.#total!);
			return Math.max(bought - sold, sold - this.#soldBefore - this.#requested, unaccounted, -stock) || 0;
		};
	}
}

function amountsIn(result: JsonValue): { readonly stock: number; readonly sold: number } {
	const { stock, sold } = (result ?? {}) as { readonly stock?: JsonValue; readonly sold?: JsonValue };
	return { stock: Number(stock), sold: Number(sold) };
}

class QueueLedger implements Ledger {
	readonly #acknowledged = new Set<string>();
	readonly #taken = new Set<string>();
	/** How many messages operations with an unknown effect may have taken. */
	#perhapsTaken = 0;

	note({ f, value }: Invocation): Listener {
		if (f === 'enqueue') return ifOk(() => this.#acknowledged.add(JSON.stringify(value)));
		return (completion) => {
			if (completion.type === 'info') this.#perhapsTaken += f === 'drain' ? Number.POSITIVE_INFINITY : 1;
			if (completion.type !== 'ok') return;
			for (const message of textsOf(f === 'drain' ? completion.value : [completion.value])) this.#taken.add(message);
		};
	}

	/** Any client may get a message. */
	expectation(): () => number {
		return () => {
			const missing = [...this.#acknowledged].filter((message) => !this.#taken.has(message));
			return Math.max(0, missing.length - this.#perhapsTaken);
		};
	}
}

function textsOf(elements: JsonValue): readonly string[] {
	return Array.isArray(elements) ? elements.map((element) => JSON.stringify(element)) : [];
}
