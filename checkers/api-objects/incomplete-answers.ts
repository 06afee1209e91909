/** Successful responses that lack data which the service had returned. No rule can check them, so they are to review. */
import {
	type Fields,
	idInPath,
	isSameJson,
	itemsIn,
	type Operation,
	type ReviewItem,
	responseIn,
	truncate,
} from '../../harness/model/index.ts';
import { listedObjectsOf } from './listed-objects.ts';
import { type ObjectRequest, writtenTo } from './object-requests.ts';
import { quote } from './quote.ts';
import type { ResourceHistory } from './resource-history.ts';
import { isDoneBefore } from './violation.ts';

/** @param volatile the fields that change without a request */
export function incompleteAnswersOf(history: ResourceHistory, volatile: ReadonlySet<string>): readonly ReviewItem[] {
	const { resource, durability } = history;
	const objects = keptObjectsOf(history);
	const fields = resource.tracked.filter((field) => !volatile.has(field) && !durability.resets.has(field));
	return [
		withoutObject(history, objects),
		withoutItems(history, objects),
		withOldItem(fields, history),
		...fields.map((field) => withoutField(field, history, objects)),
	].filter((item) => item !== undefined);
}

/** The requests of each object, by its id. The first is its creation. */
type Objects = ReadonlyMap<string | undefined, readonly ObjectRequest[]>;

/** The objects that no request has deleted, and that no hint allows to be lost. */
function keptObjectsOf({ resource, requests, durability }: ResourceHistory): Objects {
	const lostUntil =
		resource.requirements?.durable === false ? Math.max(0, ...durability.losses.map(({ to }) => to)) : 0;
	const objects = new Map<string | undefined, ObjectRequest[]>();
	for (const request of requests) {
		const { id, kind, outcome, operation } = request;
		if (kind === 'delete') objects.delete(id);
		else if (kind === 'create' && outcome === 'done' && id !== undefined && operation.invokedAt >= lostUntil)
			objects.set(id, [request]);
		else objects.get(id)?.push(request);
	}
	return objects;
}

function withoutObject({ resource, otherReads }: ResourceHistory, objects: Objects): ReviewItem | undefined {
	for (const read of otherReads) {
		const [creation] = objects.get(idInPath(String(read.key), resource.item)) ?? [];
		if (creation !== undefined && creation.operation.completed < read.invoked)
			return itemOf(`answers without the object in ${resource.name}`, read, creation, 'created the object');
	}
	return undefined;
}

/** Pagination cannot explain an empty list. The run asks for it before its final reads, and again after a creation. */
function withoutItems({ resource, lists }: ResourceHistory, objects: Objects): ReviewItem | undefined {
	const [first] = lists;
	if (first === undefined || lists.some(({ output }) => itemsIn(output)?.length)) return undefined;
	const found = [...objects.values()]
		.flat()
		.find((one) => one.kind === 'read' && one.fields !== null && one.operation.invoked > first.completed);
	return found && itemOf(`list without objects in ${resource.name}`, first, found, 'finds an object');
}

/** A list may summarize its objects, so only a value that the object once had counts, or an object that was deleted. */
function withOldItem(fields: readonly string[], history: ResourceHistory): ReviewItem | undefined {
	const { resource } = history;
	for (const { list, listed, read, writes } of listedObjectsOf(history)) {
		const compared = read.fields === null ? resource.identifying : fields.filter((field) => field in read.fields!);
		const old = compared.find((field) => isOldValue(field, listed, read.fields, writes));
		if (old === undefined) continue;
		const found = read.fields === null ? 'finds nothing' : `returns ${old} ${JSON.stringify(read.fields[old])}`;
		const review = itemOf(`stale list of ${resource.name}`, list, read, found);
		return { ...review, reason: 'A list may come from an index or a cache that is updated later' };
	}
	return undefined;
}

/** A write with an unknown outcome may have taken effect between the list and the read. */
function isOldValue(field: string, listed: Fields, read: Fields | null, writes: readonly ObjectRequest[]): boolean {
	if (!(field in listed) || isSameJson(listed[field], read?.[field])) return false;
	const wrote = (write: ObjectRequest, object: Fields): boolean => isSameJson(writtenTo(write, field), object[field]);
	const explains = (write: ObjectRequest): boolean =>
		read === null || wrote(write, listed) || wrote(write, read) || (write.kind === 'add' && write.field === field);
	return (
		writes.some((write) => wrote(write, listed)) &&
		!writes.some((write) => write.outcome === 'unknown' && explains(write))
	);
}

/** Many services omit some values, such as 0. So an earlier response must have had the field, after all writes. */
function withoutField(field: string, { resource }: ResourceHistory, objects: Objects): ReviewItem | undefined {
	const hasField = ({ operation }: ObjectRequest): boolean => Boolean(responseIn(operation.output)[field]);
	for (const requests of objects.values()) {
		const last = requests.at(-1)!;
		if (last.kind !== 'read' || last.fields === null || field in last.fields) continue;
		const writes = requests.filter(({ kind }) => kind !== 'read');
		const isSettled = (one: ObjectRequest): boolean =>
			writes.every((write) => write === one || isDoneBefore(write, one));
		const earlier = requests.find((one) => hasField(one) && isSettled(one) && isDoneBefore(one, last));
		if (earlier !== undefined)
			return itemOf(`answers without ${resource.name}.${field}`, last.operation, earlier, `returned its ${field}`);
	}
	return undefined;
}

function itemOf(behavior: string, read: Operation, witness: ObjectRequest, contradiction: string): ReviewItem {
	return {
		behavior,
		anomaly: {
			type: 'incomplete-answer',
			message: `\`GET ${read.key}\` returns ${truncate(JSON.stringify(read.output), 100)}, although ${quote(witness)} ${contradiction}.`,
			meaning: 'A successful response lacks data that the service should have.',
			operations: [read.invoked, witness.operation.invoked].sort((a, b) => a - b),
		},
		reason: 'A service may hide data on purpose, for example when it has expired',
		count: 1,
	};
}
