import {
	type ApiChange,
	type ApiEffect,
	type ApiResource,
	type Fields,
	isFields,
	type JsonValue,
} from '../../harness/model/index.ts';
import { makeValue, makeValues, type Recipe, type Recipes } from './recipe.ts';

/** A resource with everything that clients need for their requests. */
export interface LearnedResource extends ApiResource {
	/** The body of a creation. */
	readonly fields: Recipes;
	/** New ids, where the client chooses them. */
	readonly newId?: Recipe;
	/** The object that other resources refer to. Their requests may change it, so it is not judged. */
	readonly referenced: string;
	readonly put?: LearnedChange;
	readonly patch?: LearnedChange;
}

export interface LearnedChange extends ApiChange {
	/** The fields that each request needs. */
	readonly body: Recipes;
	/** Whether the body has the id. */
	readonly sendsId: boolean;
}

export interface LearnedEffect extends ApiEffect {
	readonly body: Recipes;
}

/** An object of the service, and what it was created from. */
export interface Thing {
	readonly id: string;
	readonly sent: Fields;
}

/** `/items/3` */
export function pathOf(template: string, { id }: Pick<Thing, 'id'>): string {
	return template.replace('{}', () => encodeURIComponent(id));
}

export function enclose(body: Fields, envelope: string | undefined): Fields {
	return envelope === undefined ? body : { [envelope]: body };
}

/** Where the objects of a resource are. */
export interface Place extends Pick<LearnedResource, 'collection' | 'item' | 'idField' | 'newId'> {
	readonly envelope?: string | undefined;
}

/** The request that creates an object from these fields. It has an `id` if the client chooses it. */
export function creationAt(
	{ collection, item, idField, envelope, newId }: Place,
	fields: Fields,
	n: number,
): { readonly method: string; readonly path: string; readonly body: Fields; readonly id?: string } {
	if (newId === undefined) return { method: 'POST', path: collection, body: enclose(fields, envelope) };
	const value = fields[idField] ?? makeValue(newId, n);
	const id = String(value);
	return { method: 'PUT', path: pathOf(item, { id }), body: enclose(fields, envelope), id };
}

/** The body of a change: PUT replaces the whole object, PATCH the given fields. */
export function bodyOfChange(
	{ body, sendsId, envelope }: Pick<LearnedChange, 'body' | 'sendsId' | 'envelope'>,
	{ idField }: Pick<ApiResource, 'idField'>,
	thing: Thing,
	changes: Fields,
	n: number,
): Fields {
	const made = makeValues(body, n);
	const kept = Object.fromEntries(Object.entries(thing.sent).filter(([name]) => name in made));
	return enclose({ ...made, ...kept, ...changes, ...(sendsId && { [idField]: typed(thing.id) }) }, envelope);
}

/** The body of a request with an effect on an object. */
export function bodyOfEffect(
	{ body, reference, amount }: LearnedEffect,
	thing: Thing,
	much: number,
	n: number,
): Fields {
	return {
		...makeValues(body, n),
		...(reference !== undefined && { [reference]: typed(thing.id) }),
		...(amount !== undefined && { [amount]: much }),
	};
}

/** Ids are text in paths, and often numbers in bodies. */
export function typed(id: string): JsonValue {
	return /^\d{1,15}$/.test(id) ? Number(id) : id;
}

export function pick(object: JsonValue | undefined, names: readonly string[]): Fields {
	if (!isFields(object)) return {};
	return Object.fromEntries(names.flatMap((name) => (object[name] === undefined ? [] : [[name, object[name]]])));
}
