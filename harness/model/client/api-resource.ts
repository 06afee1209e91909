import type { GeneratorEvent } from '../generator.ts';
import type { HistoryEvent } from '../history/operation.ts';
import type { JsonValue } from '../support/json.ts';

/**
 * What quiet requests have shown of one kind of objects in an HTTP API. Clients use it for their requests, and the checker expects this
 * behaviour and nothing else.
 *
 * Paths are without parameters, except `{}` for the id of an object: `/items/{}`.
 */
export interface ApiResource {
	/** `items` */
	readonly name: string;
	/** The path for creations and lists: `/items`. */
	readonly collection: string;
	/** The path of an object: `/items/{}`. */
	readonly item: string;
	/** The client chooses the id, and `PUT /items/3` creates the object. Default: `POST` to the collection. */
	readonly createdByPut?: true;
	/** The field that names an object in answers. */
	readonly idField: string;
	/** The field around the body of a request, as in `{"article": {…}}`. */
	readonly envelope?: string;
	/** The fields that a read returns as they were written, whatever else changes. */
	readonly tracked: readonly string[];
	readonly put?: ApiChange;
	readonly patch?: ApiChange;
	/** Whether a deleted object is gone. */
	readonly removes: boolean;
	/** The path of a list that has every object once. */
	readonly list?: string;
	/** Fields whose value only one object may have. */
	readonly unique: readonly string[];
	/** Ids of objects that no later request changes. */
	readonly controls: readonly string[];
	/** The user says that acknowledged data survives every crash, or that reads may be old. */
	readonly promise?: 'durable' | 'eventual';
}

/** A request that changes fields of an object. */
export interface ApiChange {
	/** `/items/{}`, or `/items` if the body names the object. */
	readonly path: string;
	readonly envelope?: string;
	/** The fields that it changes as asked. */
	readonly fields: readonly string[];
	/** What it does with an object that does not exist. */
	readonly whenAbsent: 'refuses' | 'creates' | 'ignores';
}

/** A request that adds to a number of an object, or takes from it. */
export interface ApiEffect {
	/** The name of the resource. */
	readonly resource: string;
	readonly method: string;
	/** `/items/{}/buy`, or `/orders` if the body names the object. */
	readonly path: string;
	/** The field of the body that names the object. */
	readonly reference?: string;
	/** The field of the body that says how much; without it, 1. */
	readonly amount?: string;
	/** The number that changes. */
	readonly field: string;
	readonly sign: 1 | -1;
	/** Whether the request is refused if the number would fall below zero. */
	readonly bounded: boolean;
}

/** A change that the next read did not have, although no other request was under way. A later read proves that this one was old. */
export interface ApiMissed {
	readonly resource: string;
	/** `PUT /items/3` */
	readonly request: string;
	readonly id: string;
	readonly field: string;
	readonly value: JsonValue;
}

/** The result of one `learn`; null if there is nothing more to learn. */
export type Lesson =
	| { readonly resource: ApiResource }
	| { readonly effect: ApiEffect }
	| { readonly missed: ApiMissed }
	| { readonly skipped: string; readonly reason: string }
	| { readonly operations: number }
	/** The request with which the clients' user has signed in. */
	| { readonly signedIn: string }
	| null;

/** The function of the operations that learn. */
export const learn = 'learn';

/** What all `learn` operations have found. */
export function lessonsIn(events: Iterable<GeneratorEvent | HistoryEvent>): readonly NonNullable<Lesson>[] {
	const lessons: NonNullable<Lesson>[] = [];
	for (const { f, type, value } of events) {
		if (f === learn && type === 'ok' && value !== null) lessons.push(value as unknown as NonNullable<Lesson>);
	}
	return lessons;
}

/** The resources that `learn` operations have found. What they say later about one replaces what they said before. */
export function learnedResources(lessons: readonly NonNullable<Lesson>[]): readonly ApiResource[] {
	const resources = new Map<string, ApiResource>();
	for (const lesson of lessons) {
		if ('resource' in lesson) resources.set(lesson.resource.collection, lesson.resource);
	}
	return [...resources.values()];
}

/** Whether an operation is an HTTP request: `PUT` with the path `/items/3` as its key. */
export function isRequest(f: string, key: JsonValue | undefined): key is string {
	return /^[A-Z]{3,7}$/.test(f) && typeof key === 'string' && key.startsWith('/');
}

/** The fields of an object in JSON. */
export type Fields = { readonly [field: string]: JsonValue };

/** Whether a value is an object, and neither a list nor null. */
export function isFields(value: JsonValue | undefined): value is Fields {
	return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** The object in an answer, without its envelope: `{"article": {…}}`, `{"data": {…}, "meta": …}`, `{"status": "ok", "note": {…}}`. */
export function objectIn(answer: JsonValue): JsonValue {
	if (!isFields(answer)) return answer;
	const [first, ...others] = Object.values(answer);
	const [content, ...more] = Object.keys(answer).filter((name) => !envelopeFields.test(name));
	const wrapped = content !== undefined && more.length === 0 ? answer[content] : undefined;
	const inner = others.length === 0 ? first : (answer['data'] ?? wrapped);
	return isFields(inner) ? inner : answer;
}

/** Fields that describe an answer, and not the object in it. */
const envelopeFields = /^(status|status_?code|success|ok|code|message|msg|errors?|meta|timestamp)$/i;

/** The id in the answer to a creation: a field, the end of the `Location`, or the answer itself. */
export function createdId(
	{ idField }: Pick<ApiResource, 'idField'>,
	answer: JsonValue,
	sent: Fields,
): string | undefined {
	const object = objectIn(answer);
	const id = isFields(object) ? (object[idField] ?? sent[idField]) : (object ?? sent[idField]);
	if (typeof id === 'number') return String(id);
	return typeof id === 'string' && id !== '' ? id.split('/').findLast(Boolean) : undefined;
}

/** `3` in `/items/3`, for the template `/items/{}`; undefined for another path. */
export function idInPath(path: string, template: string): string | undefined {
	const [before = '', after = ''] = template.split('{}');
	if (!template.includes('{}') || !path.startsWith(before) || !path.endsWith(after)) return undefined;
	const id = path.slice(before.length, path.length - after.length);
	return id === '' || /[/?]/.test(id) ? undefined : decodeURIComponent(id);
}

/** The objects in the answer to a list: an array, or an object around one. */
export function itemsIn(answer: JsonValue): readonly JsonValue[] | undefined {
	if (Array.isArray(answer)) return answer;
	if (!isFields(answer)) return undefined;
	const values = Object.values(answer);
	return (
		(values.find(Array.isArray) as JsonValue[] | undefined) ?? values.map(itemsIn).find((items) => items !== undefined)
	);
}
