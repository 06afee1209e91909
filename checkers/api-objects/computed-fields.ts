/**
 * A service sets some fields itself, such as a secret, a revision or a total. No request says what their values must be. But a field that
 * keeps its value between requests should also keep it in a restart.
 */
import { canonicalJson, isSameJson, type JsonValue, type ReviewItem, truncate } from '../../harness/model/index.ts';
import { groupById } from './lifetimes.ts';
import type { RequestOf } from './object-requests.ts';
import { quoteWithTime } from './quote.ts';
import type { ResourceHistory } from './resource-history.ts';
import { isDoneBefore, mayComeBetween } from './violation.ts';

type Read = RequestOf<'read'>;

/** Two reads of an object with no write between them. */
interface ReadPair {
	readonly first: Read;
	readonly second: Read;
	readonly spansRestart: boolean;
}

/** The fields that reads return, and that do not have the value of a request. */
export function computedFieldsOf({ resource, requests }: ResourceHistory): readonly string[] {
	const { idField, tracked, volatile } = resource;
	const returned = new Set(requests.flatMap((one) => (one.kind === 'read' ? Object.keys(one.fields ?? {}) : [])));
	return [...returned].filter((field) => field !== idField && !tracked.includes(field) && !volatile.includes(field));
}

/**
 * One item for each computed field that changes in a restart, and never between other reads.
 *
 * @param control the same resource in the control run, which shows the fields that change with time or with other objects
 */
export function recomputedFieldsOf(
	history: ResourceHistory,
	control: ResourceHistory | undefined,
): readonly ReviewItem[] {
	const { resource } = history;
	if (resource.requirements?.durable === false) return [];
	const pairs = [...readPairsIn(history), ...(control === undefined ? [] : readPairsIn(control))];
	return computedFieldsOf(history).flatMap((field) => {
		const changes = pairs.filter(({ first, second }) => !isSameJson(contentOf(first, field), contentOf(second, field)));
		const [example] = changes;
		if (example === undefined || !changes.every(({ spansRestart }) => spansRestart)) return [];
		const { first, second } = example;
		const valueIn = (read: Read): string => truncate(JSON.stringify(read.fields![field] ?? null), 100);
		return {
			behavior: `${resource.name}.${field} lost in a restart`,
			anomaly: {
				type: 'lost-field',
				message: `${quoteWithTime(second)} returns ${field} ${valueIn(second)} after a restart. It was ${valueIn(first)} before, and no request has changed the object.`,
				meaning: 'The service does not keep this field across a restart.',
				operations: [first.operation.invoked, second.operation.invoked],
			},
			reason: 'A service may compute a field again when it starts, such as the name of its instance',
			count: changes.length,
		};
	});
}

/** A list may be a set, whose order depends on the process. */
function contentOf({ fields }: Read, field: string): JsonValue {
	const value = fields![field] ?? null;
	return Array.isArray(value) ? value.map(canonicalJson).sort() : value;
}

/** Reads that differ in a tracked field are left out: the other rules judge those. */
function readPairsIn({ resource, requests, crashes }: ResourceHistory): readonly ReadPair[] {
	return [...groupById(requests).values()].flatMap((ofObject) => {
		const reads = ofObject.filter((one): one is Read => one.kind === 'read' && one.fields !== null);
		const writes = ofObject.filter(({ kind }) => kind !== 'read');
		return reads.slice(1).flatMap((second, index) => {
			const first = reads[index]!;
			if (!isDoneBefore(first, second) || writes.some((write) => mayComeBetween(write, first, second))) return [];
			if (!resource.tracked.every((field) => isSameJson(first.fields![field], second.fields![field]))) return [];
			const spansRestart = crashes.some(
				({ from, to }) => first.operation.invokedAt <= to && from <= second.operation.completedAt,
			);
			return { first, second, spansRestart };
		});
	});
}
