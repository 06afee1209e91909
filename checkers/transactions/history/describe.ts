import type { JsonValue } from '../../../harness/model/index.ts';
import { type Atom, textOf } from './columns.ts';
import type { RecordedTransactions } from './recorded.ts';

/** The maximum number of list elements to show. A longer list shows its tail, where histories differ. */
const elementsMax = 8;

/** `A transaction of client 3 read x as [1, 2]`. */
export function describeRead({ process }: RecordedTransactions, transaction: number, key: Atom, shown: string): string {
	return `A transaction of client ${process[transaction]} read ${textOf(key)} as ${shown}`;
}

/** A list, or its end: `[… 7 more, 8, 9]`. */
export function describeList(list: readonly JsonValue[]): string {
	const hidden = list.length > elementsMax ? list.length - elementsMax : 0;
	const end = list.slice(hidden).map((element) => JSON.stringify(element));
	return `[${[...(hidden > 0 ? [`… ${hidden} more`] : []), ...end].join(', ')}]`;
}
