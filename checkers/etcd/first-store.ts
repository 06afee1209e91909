import type { History } from '../../harness/model/index.ts';
import { isWriting, type RangeAnswer, type Transaction, type TransactionAnswer } from './requests.ts';
import { SortedMap } from './sorted-map.ts';
import { type EtcdEntry, type EtcdStore, emptyStore } from './store.ts';

/**
 * The content of the store when the log begins. It is empty, unless answers state later revisions from the beginning,
 * and there are not enough unanswered requests to explain them. Then it contains what the answers show of it.
 */
export function firstStore(history: History): { readonly store: EtcdStore; readonly isGuessed: boolean } {
	let first = Number.POSITIVE_INFINITY;
	let unanswered = 0;
	for (const { f, type, input, output } of history.operations()) {
		const { revision } = (output ?? {}) as RangeAnswer;
		if (type === 'info') unanswered++;
		if (type !== 'ok' || revision === undefined) continue;
		const isChanged = f === 'event' || f === 'lease-revoke' || (f === 'txn' && isWriting(input as Transaction));
		first = Math.min(first, isChanged ? revision - 1 : revision);
	}
	if (first === Number.POSITIVE_INFINITY || first <= emptyStore.revision + unanswered) {
		return { store: emptyStore, isGuessed: false };
	}
	return { store: { revision: first, entries: entriesUntil(first, history) }, isGuessed: true };
}

function entriesUntil(revision: number, history: History): SortedMap<EtcdEntry> {
	let known = new SortedMap<EtcdEntry>();
	for (const { type, output } of history.operations()) {
		if (type !== 'ok') continue;
		const { entries = [], results = [] } = (output ?? {}) as RangeAnswer & TransactionAnswer;
		for (const { key, value = null, mod, version = 1, create } of [
			entries,
			...results.map((one) => one?.entries ?? []),
		].flat()) {
			if (mod === undefined || mod > revision) continue;
			known = known.with(key, { value, mod, version, create: create ?? mod - version + 1 });
		}
	}
	return known;
}
