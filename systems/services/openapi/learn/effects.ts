import { type Fields, responseIn } from '../../../../harness/model/index.ts';
import type { ApiOperation } from '../description/operations.ts';
import type { Resource } from '../description/resources.ts';
import { flatten, isNumeric } from '../description/schema.ts';
import { bodyOfEffect, type LearnedEffect } from '../learned.ts';
import { constant, type Recipes, recipeOf } from '../recipe.ts';
import { type ApiResponse, isOk } from '../requests.ts';
import type { ObjectReading, Objects } from './objects.ts';
import { isServerError } from './retry.ts';
import { singular } from './words.ts';

const amountNames = /quant|amount|count|qty|units|delta/i;
/** The amounts for two objects. They distinguish an increment from an overwrite. */
const trials = [[1], [2, 3]] as const;
const plenty = 50;
/** A request may fail by chance, as a payment does. It may have had its effect then, so each attempt uses a new object. */
const attemptsMax = 4;

/** Finds the numeric fields of an object that a request changes by its amount: an action of the object, or a creation that refers to it. */
export async function learnEffects(
	operation: ApiOperation,
	template: string,
	resource: Resource,
	objects: Objects,
	known: Recipes,
): Promise<readonly LearnedEffect[]> {
	const request = requestOf(operation, template, resource, known);
	if (request === undefined) return [];
	const numbers = Object.keys(objects.fields).filter((name) => isNumeric(resource.create.body?.properties?.[name]));
	const initial = Object.fromEntries(numbers.map((name) => [name, plenty]));
	const first = await sendAmounts(request, objects, initial, trials[0]);
	if (first === undefined) return [];
	const second = await sendAmounts(request, objects, initial, trials[1]);
	const effects: LearnedEffect[] = [];
	for (const field of numbers) {
		const sign = signOf([first.after, second?.after], field, request.amount !== undefined);
		if (sign === undefined) continue;
		const isBounded = sign === -1 && (await stopsAtZero(request, objects, field));
		const result = resultFieldOf(second?.answers ?? [], sign, request.amount !== undefined);
		effects.push({ ...request, field, sign, bounded: isBounded, ...(result !== undefined && { result }) });
	}
	if (effects.length > 0) objects.successes.push(...first.answers.map(({ body }) => body));
	return effects;
}

type EffectRequest = Omit<LearnedEffect, 'field' | 'sign' | 'bounded' | 'result'>;

/** Undefined if the request does not refer to the object, or needs a value that is not known. */
function requestOf(
	operation: ApiOperation,
	path: string,
	resource: Resource,
	known: Recipes,
): EffectRequest | undefined {
	const { properties = {}, required = [] } = operation.body ?? {};
	const names = Object.keys(properties).filter((name) => !flatten(properties[name]).readOnly);
	const isOwn = path.includes('{}');
	const reference = names.find((name) => isReference(name, resource.name));
	if (!isOwn && reference === undefined) return undefined;
	const numeric = names.filter((name) => isNumeric(properties[name]) && name !== reference && !/id$/i.test(name));
	const amount = numeric.find((name) => amountNames.test(name)) ?? (numeric.length === 1 ? numeric[0] : undefined);
	const body: Record<string, Recipes[string]> = {};
	for (const name of names) {
		if (name === 'id') continue;
		const recipe =
			name === reference || name === amount ? constant(1) : (known[name] ?? recipeOf(properties[name], name));
		if (recipe !== undefined) body[name] = recipe;
		else if (required.includes(name)) return undefined;
	}
	return {
		route: resource.collection,
		method: operation.method,
		path,
		body,
		isNumericReference: reference !== undefined && isNumeric(properties[reference]),
		...(operation.envelope !== undefined && { envelope: operation.envelope }),
		...(!isOwn && reference !== undefined && { reference }),
		...(amount !== undefined && { amount }),
	};
}

/** Whether a field is the id of such an object: `item_id`, `itemId`. */
export function isReference(field: string, resource: string): boolean {
	const base = /^(.+?)(_?ids?|ID)$/i.exec(field)?.[1];
	return base !== undefined && singular(base) === singular(resource);
}

/**
 * Sends the request with each amount to a new object. Returns the responses and the object after them. No earlier read fills a cache.
 *
 * @param successes the number of requests that must succeed
 */
async function sendAmounts(
	request: EffectRequest,
	objects: Objects,
	initial: Fields,
	sent: readonly number[],
	successes = sent.length,
) {
	for (let attempt = 0; attempt < attemptsMax; attempt++) {
		const object = await objects.createVisible(initial);
		if (object === undefined) return undefined;
		const answers: ApiResponse[] = [];
		for (const amount of sent) {
			const body = bodyOfEffect(request, object, amount, objects.numbers.next());
			const answer = await objects.send(request.method, request.path, object, body);
			answers.push(answer);
			if (!isOk(answer)) break;
		}
		if (answers.filter(isOk).length >= successes && !answers.some(isServerError))
			return { answers, after: await objects.read(object) };
	}
	return undefined;
}

/** Whether the requests of both trials have added their amounts to a field, or subtracted them. */
function signOf(results: readonly ObjectReading[], field: string, hasAmount: boolean): 1 | -1 | undefined {
	const changes = trials.map((amounts: readonly number[], index) => {
		const after = results[index]?.[field];
		const total = hasAmount ? amounts.reduce((sum, amount) => sum + amount) : amounts.length;
		return typeof after === 'number' ? (after - plenty) / total : undefined;
	});
	const [first] = changes;
	return (first === 1 || first === -1) && changes.every((change) => change === first) ? first : undefined;
}

/** The field that has the new value in each response of the second trial. */
function resultFieldOf(answers: readonly ApiResponse[], sign: 1 | -1, hasAmount: boolean): string | undefined {
	let value = plenty;
	const [first = [], ...others] = trials[1].map((amount, index) => {
		value += sign * (hasAmount ? amount : 1);
		const response = responseIn(answers[index]?.body ?? null);
		return Object.keys(response).filter((name) => response[name] === value);
	});
	return first.find((name) => others.every((names) => names.includes(name)));
}

async function stopsAtZero(request: EffectRequest, objects: Objects, field: string): Promise<boolean> {
	const sent = request.amount === undefined ? [1, 1, 1] : [2, 1];
	const result = await sendAmounts(request, objects, { [field]: 2 }, sent, sent.length - 1);
	const status = result?.answers[sent.length - 1]?.status;
	return [400, 403, 409, 422].includes(status as number) && result?.after?.[field] === 0;
}
