import type { OperationScript } from '../../../harness/generator/scripted.ts';
import {
	type Fields,
	type GeneratorEvent,
	type Invocation,
	type JsonValue,
	learn,
	type Random,
} from '../../../harness/model/index.ts';
import {
	bodyOfChange,
	bodyOfEffect,
	type CreatedObject,
	creationAt,
	type LearnedChange,
	type LearnedEffect,
	type LearnedResource,
	pathOf,
	pick,
} from './learned.ts';
import { makeValues } from './recipe.ts';

/** The key of `learn` operations that learn every resource, and not only as many as one run tests. */
export const wholeApi = 'all';

/** The key of `learn` operations that learn how to call each operation. The first has a `CallsTask` as its value. */
export const allCalls = 'calls';

export function* learningCalls(task: JsonValue): OperationScript {
	let completion = yield { invocation: { f: learn, key: allCalls, value: task } };
	while (completion.type === 'ok' && completion.value !== null)
		completion = yield { invocation: { f: learn, key: allCalls, value: null } };
}

/** Runs `learn` operations until there is nothing more to learn, and returns their completions. */
export function* learning(
	key?: Invocation['key'],
	stepsMax: number = Number.POSITIVE_INFINITY,
): OperationScript<readonly GeneratorEvent[]> {
	const completions: GeneratorEvent[] = [];
	while (completions.length < stepsMax) {
		const completion = yield { invocation: { f: learn, ...(key === wholeApi && { key }), value: null } };
		if (completion.type !== 'ok' || completion.value === null) break;
		completions.push(completion);
	}
	return completions;
}

export function get(path: string): Invocation {
	return { f: 'GET', key: path, value: null };
}

export function read({ item }: LearnedResource, object: Pick<CreatedObject, 'id'>): Invocation {
	return get(pathOf(item, object));
}

/**
 * Creates an object with the values of the number `n`.
 *
 * @param chosen values that replace those
 */
export function creation(resource: LearnedResource, n: number, chosen: Fields = {}): Invocation {
	const { method, path, body } = creationAt(resource, { ...makeValues(resource.fields, n), ...chosen }, n);
	return { f: method, key: path, value: body };
}

/** Adds to a numeric field of an object, or subtracts from it. */
export function effectOn(effect: LearnedEffect, object: CreatedObject, n: number, random: Random): Invocation {
	const body = bodyOfEffect(effect, object, random.integer(1, 3), n);
	return { f: effect.method, key: pathOf(effect.path, object), value: Object.keys(body).length === 0 ? null : body };
}

export interface ObjectChange extends LearnedChange {
	readonly method: 'PUT' | 'PATCH';
}

export function changesOf({ put, patch }: LearnedResource): readonly ObjectChange[] {
	return [put && ({ ...put, method: 'PUT' } as const), patch && ({ ...patch, method: 'PATCH' } as const)].filter(
		(change) => change !== undefined,
	);
}

/** A PUT replaces all fields, and a PATCH changes one: a random one, or else the first. */
export function changeOf(
	change: ObjectChange,
	resource: LearnedResource,
	object: CreatedObject,
	n: number,
	random?: Random,
): Invocation {
	const { method, path, fields } = change;
	const chosen = method === 'PUT' ? fields : random === undefined ? fields.slice(0, 1) : [random.pick(fields)];
	const values = pick(makeValues(resource.fields, n), chosen);
	return { f: method, key: pathOf(path, object), value: bodyOfChange(change, resource, object, values, n) };
}
