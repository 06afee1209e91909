import { type JsonValue, truncate } from '../../../harness/model/index.ts';
import { type Atom, atomOf, Integers, textOf } from '../history/columns.ts';
import { FAIL, OK, type RecordedTransactions } from '../history/recorded.ts';
import { isRead, NotTransactions } from '../history/steps.ts';
import { AppendIndex } from './append-index.ts';

/** What the history shows about one list. */
export interface List {
	readonly id: number;
	readonly name: Atom;
	/** The longest state that any transaction read, and the number of that read. */
	longest: readonly JsonValue[];
	longestRead: number;
	/** Used while the columns are built: the transaction that appended last, and the index of that append. */
	appender: number;
	append: number;
}

class Appends {
	readonly transaction: Integers = new Integers();
	readonly list: Integers = new Integers();
	/** Indexed by append: its position among the transaction's appends to the list, and 1 if it is the last of them. */
	readonly place: Integers = new Integers();
	readonly isLast: Integers = new Integers();
}

/** The reads of committed transactions. */
class ListReads {
	readonly transaction: Integers = new Integers();
	readonly list: Integers = new Integers();
	/** Indexed by read: the number of elements that the transaction itself had appended before it. */
	readonly own: Integers = new Integers();
	readonly values: (readonly JsonValue[])[] = [];
}

/** List appends and list reads in columnar form, ordered by transaction and then by step. */
export class ListColumns {
	readonly lists: List[] = [];
	readonly #byName = new Map<Atom, List>();
	readonly #index = new AppendIndex();
	readonly appends: Appends = new Appends();
	readonly reads: ListReads = new ListReads();

	/**
	 * Elements that `isCounted` rejects are removed from the results of reads. Throws a `NotTransactions` for an
	 * ambiguous element.
	 */
	constructor({ count, steps, outcome }: RecordedTransactions, isCounted?: (transaction: number) => boolean) {
		for (let transaction = 0; transaction < count; transaction++) {
			for (const step of steps[transaction] ?? []) {
				if (!isRead(step)) this.#addAppend(transaction, this.#listOf(atomOf(step[1])), atomOf(step[2]), outcome);
			}
		}
		for (const list of this.lists) list.appender = -1;
		let append = 0;
		for (let transaction = 0; transaction < count; transaction++) {
			for (const step of steps[transaction] ?? []) {
				const list = this.#listOf(atomOf(step[1]));
				if (!isRead(step)) {
					list.appender = transaction;
					list.append = append++;
				} else if (outcome[transaction] === OK && step.length === 3) {
					this.#addRead(transaction, list, this.#counted(step[2] as JsonValue, list, isCounted));
				}
			}
		}
	}

	/** Returns the number of the append of an element; -1 if it was never appended. */
	appendOf(list: List, element: JsonValue): number {
		return this.#index.find(list.id, atomOf(element));
	}

	#addAppend(transaction: number, list: List, element: Atom, outcome: Uint8Array): void {
		const { appends } = this;
		const isAgain = list.appender === transaction;
		const place = isAgain ? appends.place.at(list.append) + 1 : 0;
		if (isAgain) appends.isLast.values[list.append] = 0;
		const append = appends.transaction.push(transaction);
		appends.list.push(list.id);
		appends.place.push(place);
		appends.isLast.push(1);
		list.appender = transaction;
		list.append = append;
		const other = this.#index.find(list.id, element);
		// A retry after a definite failure is not ambiguous.
		const isRetry = other === -1 || outcome[appends.transaction.at(other)] === FAIL;
		if (!isRetry && outcome[transaction] !== FAIL) {
			throw new NotTransactions(
				`Expected every element of a list to be appended once, got ${textOf(element)} to ${textOf(list.name)} twice: a read does not show which append it was`,
			);
		}
		this.#index.add(list.id, element, !isRetry);
	}

	#addRead(transaction: number, list: List, elements: readonly JsonValue[]): void {
		const { reads, appends } = this;
		const read = reads.transaction.push(transaction);
		reads.list.push(list.id);
		reads.own.push(list.appender === transaction ? appends.place.at(list.append) + 1 : 0);
		reads.values.push(elements);
		if (elements.length <= list.longest.length) return;
		list.longest = elements;
		list.longestRead = read;
	}

	#counted(
		value: JsonValue,
		list: List,
		isCounted: ((transaction: number) => boolean) | undefined,
	): readonly JsonValue[] {
		if (value === null) return [];
		if (!Array.isArray(value)) {
			throw new NotTransactions(
				`Expected a read of a list to return a list, got ${truncate(JSON.stringify(value), 200)}`,
			);
		}
		if (isCounted === undefined) return value;
		return value.filter((element: JsonValue) => {
			const append = this.appendOf(list, element);
			if (append === -1 || isCounted(this.appends.transaction.at(append))) return true;
			// A list never contains an element twice, whichever transaction appended it.
			return value.indexOf(element) !== value.lastIndexOf(element);
		});
	}

	#listOf(name: Atom): List {
		let list = this.#byName.get(name);
		if (list === undefined) {
			const id = this.lists.length;
			list = { id, name, longest: [], longestRead: -1, appender: -1, append: -1 };
			this.lists.push(list);
			this.#byName.set(name, list);
		}
		return list;
	}
}
