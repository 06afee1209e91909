import { type Fields, isFields, itemsIn, type Operation, objectIn } from '../../harness/model/index.ts';
import { type ObjectRequest, writtenTo } from './object-requests.ts';
import { quote } from './quote.ts';
import type { ResourceHistory } from './resource-history.ts';
import { isDoneBefore, type RuleViolation } from './violation.ts';

export interface JudgedList {
	readonly violations: readonly RuleViolation[];
	/** `page`: the list may be truncated, so only duplicates were checked. Undefined if no list was returned. */
	readonly extent: 'whole' | 'page' | undefined;
	/** The number of objects in the longest list. */
	readonly length: number;
}

export interface ObjectList {
	readonly operation: Operation;
	readonly items: readonly (readonly [id: string, fields: Fields])[];
}

/**
 * Checks that a list has no object twice, and that it has every object if it is provably complete. A list is complete if the same
 * request has returned more objects at another time: then pagination has not truncated it.
 */
export function judgeLists(history: ResourceHistory): JudgedList {
	const lists = history.lists.flatMap((operation) => listOf(operation, history) ?? []);
	const [list] = lists;
	if (list === undefined) return { violations: [], extent: undefined, length: 0 };
	const length = Math.max(...lists.map(({ items }) => items.length));
	const isWhole = length > list.items.length;
	return {
		violations: [
			...listedTwice(list, history),
			...createdTwice(list, history),
			...refusedCreations(list, history),
			...(isWhole ? missing(list, history, 'later') : missingSinceFault(list, history)),
		],
		extent: isWhole ? 'whole' : 'page',
		length,
	};
}

/** Undefined unless the response is a list of objects with ids. */
export function listOf(operation: Operation, { resource: { idField } }: ResourceHistory): ObjectList | undefined {
	const objects = itemsIn(operation.output)?.map(objectIn).filter(isFields);
	if (objects === undefined || objects.some((object) => object[idField] === undefined)) return undefined;
	return { operation, items: objects.map((object) => [String(object[idField]), object]) };
}

function listedTwice({ operation, items }: ObjectList, { requests }: ResourceHistory): readonly RuleViolation[] {
	const counts = new Map<string, number>();
	for (const [id] of items) counts.set(id, (counts.get(id) ?? 0) + 1);
	return [...counts].flatMap(([id, count]) => {
		const creation = count > 1 ? lastCreationOf(id, requests) : undefined;
		if (creation === undefined) return [];
		const message = `Doubled object: \`GET ${operation.key}\` returns the object ${id} ${count} times. ${quote(creation)} created it.`;
		return { type: 'doubled-object', message, proof: [creation], list: operation.invoked };
	});
}

/**
 * Finds two objects with a text that only one request has sent, a creation. No other write may have reached either object: it could
 * have made a copy, as a conflicting edit does in Dropbox.
 */
function createdTwice(
	{ operation, items }: ObjectList,
	{ resource, requests }: ResourceHistory,
): readonly RuleViolation[] {
	const violations = new Map<ObjectRequest, RuleViolation>();
	const changed = new Set(requests.filter(({ kind }) => kind !== 'create' && kind !== 'read').map(({ id }) => id));
	for (const field of resource.identifying.filter((name) => resource.tracked.includes(name))) {
		const senders = sendersOfTexts(requests, field);
		const holders = new Map<ObjectRequest, string>();
		for (const [id, fields] of items) {
			const [creation, other] = senders.get(fields[field]) ?? [];
			if (creation?.kind !== 'create' || other !== undefined || changed.has(id) || changed.has(creation.id)) continue;
			const first = holders.get(creation) ?? id;
			holders.set(creation, first);
			if (first === id) continue;
			const message = `Doubled creation: \`GET ${operation.key}\` returns the objects ${first} and ${id}, both with ${field} ${JSON.stringify(fields[field])}. Only ${quote(creation)} sent this value.`;
			violations.set(creation, { type: 'doubled-creation', message, proof: [creation], list: operation.invoked });
		}
	}
	return [...violations.values()];
}

/** Finds an object with a text that only creations with a 4xx have sent. They must have ended: one may be about to roll back. */
function refusedCreations(
	{ operation: list, items }: ObjectList,
	{ resource, requests, rejected }: ResourceHistory,
): readonly RuleViolation[] {
	const isRefusedCreation = ({ kind, operation }: ObjectRequest): boolean =>
		kind === 'create' && operation.type === 'fail' && operation.completed < list.invoked;
	const violations = new Map<string, RuleViolation>();
	for (const field of resource.identifying) {
		const senders = sendersOfTexts([...requests, ...rejected], field);
		for (const [id, fields] of items) {
			const [creation, ...others] = senders.get(fields[field]) ?? [];
			if (creation === undefined || ![creation, ...others].every(isRefusedCreation)) continue;
			const message = `Refused write: ${quote(creation)} got status ${creation.operation.status}, but \`GET ${list.key}\` returns the object ${id} with its ${field}.`;
			violations.set(id, { type: 'refused-write', field, message, proof: [creation], list: list.invoked });
		}
	}
	return [...violations.values()];
}

function sendersOfTexts(
	requests: readonly ObjectRequest[],
	field: string,
): ReadonlyMap<unknown, readonly ObjectRequest[]> {
	const senders = new Map<string, ObjectRequest[]>();
	for (const request of requests) {
		const text = writtenTo(request, field);
		if (typeof text === 'string' && senders.get(text)?.push(request) === undefined) senders.set(text, [request]);
	}
	return senders;
}

/**
 * Finds objects that were created before the list, are not in it, and are found by a later read. No write may be pending, or have met a
 * wrong clock: a list may cover only a period of time.
 */
function missing(
	{ operation: list, items }: ObjectList,
	{ requests, resource, wrongClocks }: ResourceHistory,
	whenLonger: string,
): readonly RuleViolation[] {
	const hasWrongTime = ({ operation }: ObjectRequest): boolean =>
		wrongClocks.some(({ from, to }) => from <= operation.completedAt && operation.invokedAt <= to);
	const listed = new Set(items.map(([id]) => id));
	return requests.flatMap((read) => {
		const { id, operation } = read;
		if (read.kind !== 'read' || read.fields === null || operation.invoked < list.completed) return [];
		if (id === undefined || listed.has(id) || resource.requirements?.eventual) return [];
		const writes = requests.filter((other) => other.id === id && other.kind !== 'read');
		const creation = lastCreationOf(id, writes);
		const isSettled = writes.every(
			({ outcome, operation }) => outcome !== 'unknown' && operation.completed < list.invoked,
		);
		if (creation === undefined || !isDoneBefore(creation, read) || !isSettled || writes.some(hasWrongTime)) return [];
		// A deleted object may have returned only after the list. That is a separate anomaly.
		if (writes.some((write) => write.kind === 'delete' && !isDoneBefore(write, creation))) return [];
		const message = `Missing object: \`GET ${list.key}\` does not return the object ${id}, although ${quote(creation)} created it before, and ${quote(read)} finds it afterwards. The list is not truncated: the same request ${whenLonger} returns more objects.`;
		return { type: 'missing-object', message, proof: [creation, read], list: list.invoked };
	});
}

/** A list that does not grow is probably one page. If a fault may have cut it, the control run must show that. */
function missingSinceFault(list: ObjectList, history: ResourceHistory): readonly RuleViolation[] {
	if (!history.hasFaults || list.items.length === 0) return [];
	return missing(list, history, 'without faults').map((violation) => ({ ...violation, pageSize: list.items.length }));
}

function lastCreationOf(id: string, requests: readonly ObjectRequest[]): ObjectRequest | undefined {
	return requests.findLast((request) => request.kind === 'create' && request.id === id);
}
