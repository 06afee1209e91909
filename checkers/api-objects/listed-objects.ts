import type { Fields, Operation } from '../../harness/model/index.ts';
import { listOf } from './lists.ts';
import type { ObjectRequest, RequestOf } from './object-requests.ts';
import type { ResourceHistory } from './resource-history.ts';

/** An object of the last list, and its final read. No write to it has begun since the first list. */
export interface ListedObject {
	/** The request for the list, with only this object as its output. */
	readonly list: Operation;
	readonly listed: Fields;
	readonly read: RequestOf<'read'>;
	readonly writes: readonly ObjectRequest[];
}

/** The list of an eventually consistent resource may differ from its reads, so it has none. */
export function listedObjectsOf(history: ResourceHistory): readonly ListedObject[] {
	const { resource, lists, requests } = history;
	const list = lists.length === 0 || resource.requirements?.eventual ? undefined : listOf(lists.at(-1)!, history);
	if (list === undefined) return [];
	const beganAt = lists[0]!.invoked;
	return list.items.flatMap(([id, listed]) => {
		const own = requests.filter((one) => one.id === id);
		const read = own.at(-1);
		const writes = own.filter(({ kind }) => kind !== 'read');
		if (read?.kind !== 'read' || read.operation.invoked < beganAt) return [];
		if (writes.some(({ operation }) => operation.invoked > beganAt)) return [];
		return { list: { ...list.operation, output: listed }, listed, read, writes };
	});
}
