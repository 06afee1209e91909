import { zeros } from '../../../harness/model/history/growth.ts';
import type { JsonValue } from '../../../harness/model/index.ts';
import { atomOf, groupsOf, Integers } from '../history/columns.ts';
import { describeList, describeRead } from '../history/describe.ts';
import { FAIL, INFO, OK, type RecordedTransactions } from '../history/recorded.ts';
import type { IsolationLevel } from '../levels.ts';
import { ABSENT, COMMITTED, INITIAL, type IsolationProblem, type ReadAnomaly } from '../problem.ts';
import { type List, ListColumns } from './list-columns.ts';

/** The maximum number of read anomalies to report. Each read has at most one. */
const readAnomaliesMax = 50;

/**
 * Transactions over lists: `['append', key, element]` and `['r', key, list]`, each element appended once. A read returns every
 * append before it in order, so the longest read of a key shows the order of its versions (Kingsbury and Alvaro, *Elle*, VLDB
 * 2020). Linear in the size of the history.
 */
export function listProblem(recorded: RecordedTransactions): IsolationProblem {
	return new Lists(recorded, new ListColumns(recorded), 'read-committed').problem();
}

/**
 * Like `listProblem`, for read uncommitted: elements of transactions that may not have committed are ignored, and a
 * read may see a transaction partially.
 */
export function uncommittedListProblem(recorded: RecordedTransactions): IsolationProblem {
	const columns = new ListColumns(recorded, (transaction) => recorded.outcome[transaction] === OK);
	return new Lists(recorded, columns, 'read-uncommitted').problem();
}

class Lists {
	readonly #recorded: RecordedTransactions;
	readonly #columns: ListColumns;
	readonly #level: IsolationLevel;
	readonly #readAnomalies: ReadAnomaly[] = [];
	readonly #committed: Uint8Array;
	/** For each element of each list's longest read: its append, and its version, counted from the list's first version. */
	readonly #orderStart: Int32Array;
	readonly #order = new Integers();
	readonly #versions = new Integers();
	/** Writers in version order, list by list. */
	readonly #chainStart: Int32Array;
	readonly #chain = new Integers();
	/** Indexed by append: whether a read contained it. */
	readonly #isSeen: Uint8Array;

	constructor(recorded: RecordedTransactions, columns: ListColumns, level: IsolationLevel) {
		this.#recorded = recorded;
		this.#columns = columns;
		this.#level = level;
		this.#committed = Uint8Array.from(recorded.outcome, (one) => (one === OK ? COMMITTED : ABSENT));
		this.#orderStart = zeros(Int32Array, columns.lists.length + 1);
		this.#chainStart = zeros(Int32Array, columns.lists.length + 1);
		this.#isSeen = zeros(Uint8Array, columns.appends.transaction.length);
	}

	problem(): IsolationProblem {
		const { lists, reads } = this.#columns;
		for (const list of lists) {
			this.#orderOf(list);
			this.#orderStart[list.id + 1] = this.#order.length;
			this.#chainStart[list.id + 1] = this.#chain.length;
		}
		const { start, items, ordered } = this.#writers();
		const version = this.#readVersions(start);
		return {
			kind: 'list',
			recorded: this.#recorded,
			committed: this.#committed,
			keys: lists.map(({ name }) => name),
			writers: { start, items },
			ordered,
			restIsLater: true,
			reads: {
				count: version.length,
				start: this.#startOfReads(),
				transaction: reads.transaction.all,
				key: reads.list.all,
				version,
				choices: new Map(),
			},
			readAnomalies: this.#readAnomalies,
		};
	}

	/**
	 * Determines the append of each element in the longest read. The elements of one transaction must be adjacent and
	 * in its order.
	 */
	#orderOf(list: List): void {
		const { appends } = this.#columns;
		const { outcome } = this.#recorded;
		let before = -1;
		for (const element of list.longest) {
			const append = this.#columns.appendOf(list, element);
			const anomaly = this.#anomalyOfElement(element, append, before);
			if (anomaly !== undefined) {
				this.#add(list.longestRead, ...anomaly);
				return;
			}
			const writer = appends.transaction.at(append);
			this.#isSeen[append] = 1;
			if (outcome[writer] === INFO) this.#committed[writer] = COMMITTED;
			if (appends.place.at(append) === 0) this.#chain.push(writer);
			this.#order.push(append);
			this.#versions.push(this.#chain.length - 1 - this.#chainStart[list.id]!);
			before = append;
		}
	}

	#anomalyOfElement(
		element: JsonValue,
		append: number,
		before: number,
	): readonly [type: string, why: string, writer?: number] | undefined {
		const { transaction, place, isLast } = this.#columns.appends;
		const shown = JSON.stringify(element);
		if (append === -1) return ['phantom', `no transaction appended ${shown}`];
		const writer = transaction.at(append);
		if (this.#recorded.outcome[writer] === FAIL) {
			return ['G1a', `the transaction that appended ${shown} was aborted (aborted read)`, writer];
		}
		if (this.#isSeen[append] === 1)
			return ['duplicate-elements', `it contains ${shown} twice, which was appended once`, writer];
		const isSameWriter = before !== -1 && transaction.at(before) === writer;
		if (place.at(append) !== (isSameWriter ? place.at(before) + 1 : 0)) {
			return [
				'elements-out-of-order',
				`the transaction that appended ${shown} appended other elements before it`,
				writer,
			];
		}
		if (before === -1 || isSameWriter || isLast.at(before) === 1) return undefined;
		const why = `${shown} is between elements that one transaction appended`;
		return ['elements-out-of-order', why, transaction.at(before)];
	}

	/** Writers by list: first those whose elements were read, in their order, then the others. */
	#writers(): { readonly start: Int32Array; readonly items: Int32Array; readonly ordered: Int32Array } {
		const { appends, lists } = this.#columns;
		const unseen: number[] = [];
		for (let append = 0; append < this.#isSeen.length; append++) {
			const isFirst = appends.place.at(append) === 0;
			const hasCommitted = this.#committed[appends.transaction.at(append)] === COMMITTED;
			if (isFirst && hasCommitted && this.#isSeen[append] === 0) unseen.push(append);
		}
		const listOfUnseen = Int32Array.from(unseen, (append) => appends.list.at(append));
		const rest = groupsOf(lists.length, listOfUnseen, (i) => appends.transaction.at(unseen[i]!));
		const start = zeros(Int32Array, lists.length + 1);
		const items = zeros(Int32Array, this.#chain.length + unseen.length);
		const ordered = zeros(Int32Array, lists.length);
		let count = 0;
		for (let list = 0; list < lists.length; list++) {
			const seen = this.#chain.all.subarray(this.#chainStart[list], this.#chainStart[list + 1]);
			const others = rest.items.subarray(rest.start[list], rest.start[list + 1]);
			items.set(seen, count);
			items.set(others, count + seen.length);
			count += seen.length + others.length;
			ordered[list] = seen.length;
			start[list + 1] = count;
		}
		return { start, items, ordered };
	}

	/** The version that each read returned, without the transaction's own appends. */
	#readVersions(start: Int32Array): Int32Array {
		const { reads } = this.#columns;
		const versions = zeros(Int32Array, reads.transaction.length).fill(INITIAL);
		for (let read = 0; read < versions.length; read++) {
			const list = reads.list.at(read);
			const others = this.#othersIn(read);
			if (others > 0) {
				const position = this.#orderStart[list]! + others - 1;
				versions[read] = start[list]! + this.#versions.at(position);
			}
		}
		return versions;
	}

	/** The number of elements in a read that come from other transactions; also 0 if the read is anomalous. */
	#othersIn(read: number): number {
		const { reads, lists, appends } = this.#columns;
		const list = lists[reads.list.at(read)]!;
		const value = reads.values[read]!;
		const reader = reads.transaction.at(read);
		const own = reads.own.at(read);
		const others = value.length - own;
		const first = this.#orderStart[list.id]!;
		// If the longest read has an anomaly, which is already reported, the known order ends before it.
		if (value.length > this.#orderStart[list.id + 1]! - first) return 0;
		if (!isBeginningOf(value, list.longest)) {
			this.#addDisorder(read, list);
			return 0;
		}
		const isOwn = own === 0 || (others >= 0 && appends.transaction.at(this.#order.at(first + others)) === reader);
		if (!isOwn) {
			this.#add(
				read,
				'internal',
				`it had appended ${own === 1 ? 'an element' : `${own} elements`} itself before, which must be the last`,
			);
			return 0;
		}
		if (others === 0) return 0;
		const last = this.#order.at(first + others - 1);
		const writer = appends.transaction.at(last);
		if (writer === reader) {
			this.#add(read, 'future-read', 'it appends the last element itself, but only later');
			return 0;
		}
		if (appends.isLast.at(last) === 0) {
			this.#add(read, 'G1b', 'the transaction that appended the last element appends more (intermediate read)', writer);
			return 0;
		}
		return others;
	}

	/** Reports a read that is not a prefix of the longest one, because of a wrong element or of the order. */
	#addDisorder(read: number, list: List): void {
		const value = this.#columns.reads.values[read]!;
		let before = -1;
		const seen = new Set<number>();
		for (const element of value) {
			const append = this.#columns.appendOf(list, element);
			const isKnown = append === -1 || this.#recorded.outcome[this.#columns.appends.transaction.at(append)] === FAIL;
			if (isKnown || seen.has(append)) {
				const anomaly = this.#anomalyOfElement(element, append, before);
				if (anomaly === undefined) break;
				this.#add(read, ...anomaly);
				return;
			}
			seen.add(append);
			before = append;
		}
		const other = this.#columns.reads.transaction.at(list.longestRead);
		const why = `another transaction read it as ${describeList(list.longest)}: neither is a prefix of the other, so the appends have no order`;
		this.#add(read, 'incompatible-order', why, other);
	}

	#add(read: number, type: string, why: string, other?: number): void {
		const isAllowed = this.#level === 'read-uncommitted' && ['internal', 'future-read', 'G1b'].includes(type);
		if (isAllowed || this.#readAnomalies.length >= readAnomaliesMax) return;
		const { reads, lists } = this.#columns;
		const reader = reads.transaction.at(read);
		const { name } = lists[reads.list.at(read)]!;
		const shown = describeList(reads.values[read]!);
		this.#readAnomalies.push({
			type,
			forbiddenBy: this.#level,
			transactions: other === undefined || other === reader ? [reader] : [other, reader],
			key: name,
			message: `${describeRead(this.#recorded, reader, name, shown)}, but ${why}.`,
		});
	}

	#startOfReads(): Int32Array {
		const { transaction } = this.#columns.reads;
		const start = zeros(Int32Array, this.#recorded.count + 1);
		for (const reader of transaction.all) start[reader + 1] = start[reader + 1]! + 1;
		for (let i = 0; i < this.#recorded.count; i++) start[i + 1] = start[i + 1]! + start[i]!;
		return start;
	}
}

function isBeginningOf(list: readonly JsonValue[], whole: readonly JsonValue[]): boolean {
	if (list === whole) return true;
	for (let i = 0; i < list.length; i++) {
		if (list[i] !== whole[i] && atomOf(list[i]) !== atomOf(whole[i])) return false;
	}
	return true;
}
