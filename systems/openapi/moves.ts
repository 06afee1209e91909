import type { Fields, Invocation, Random } from '../../harness/model/index.ts';
import {
	bodyOfChange,
	bodyOfEffect,
	creationAt,
	type LearnedChange,
	type LearnedEffect,
	type LearnedResource,
	pathOf,
	pick,
	type Thing,
} from './learned.ts';
import { makeValues } from './recipe.ts';

/** The request for an object. */
export function read({ item }: LearnedResource, thing: Thing): Invocation {
	return { f: 'GET', key: pathOf(item, thing), value: null };
}

/**
 * A new object. It has little stock, so that it is sold out soon.
 *
 * @param chosen values that replace new ones
 */
export function creation(
	resource: LearnedResource,
	effects: readonly LearnedEffect[],
	n: number,
	random: Random,
	chosen: Fields = {},
): Invocation {
	const fields: Record<string, Fields[string]> = { ...makeValues(resource.fields, n), ...chosen };
	for (const { field, bounded } of effects) if (bounded && field in fields) fields[field] = random.integer(1, 12);
	const { method, path, body } = creationAt(resource, fields, n);
	return { f: method, key: path, value: body };
}

/** A request that adds to a number of an object, or takes from it. */
export function effectOn(effect: LearnedEffect, thing: Thing, n: number, random: Random): Invocation {
	const body = bodyOfEffect(effect, thing, random.integer(1, 3), n);
	return { f: effect.method, key: pathOf(effect.path, thing), value: Object.keys(body).length === 0 ? null : body };
}

/** PUT replaces all fields, PATCH changes one. */
export function changeOf(
	kind: 'put' | 'patch',
	change: LearnedChange,
	resource: LearnedResource,
	thing: Thing,
	n: number,
	random: Random,
): Invocation {
	const fresh = makeValues(resource.fields, n);
	const changes = pick(fresh, kind === 'put' ? change.fields : [random.pick(change.fields)]);
	return {
		f: kind.toUpperCase(),
		key: pathOf(change.path, thing),
		value: bodyOfChange(change, resource, thing, changes, n),
	};
}
