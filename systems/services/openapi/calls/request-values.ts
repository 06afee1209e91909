/** The queries, headers and bodies to try for an operation. */
import type { JsonValue } from '../../../../harness/model/index.ts';
import type { CallRecipe, TriedCall } from '../call.ts';
import type { ApiOperation, Parameter } from '../description/operations.ts';
import { parametersIn } from '../description/resources.ts';
import { examplesOf, flatten, isFile, isNumeric, openEnvelope, type Schema, typeOf } from '../description/schema.ts';
import type { Hints } from '../hints.ts';
import { constant, generateValue, portable, type Recipe, type Recipes, recipeOf } from '../recipe.ts';
import { mayBeUnique, recipeLikeExample } from '../recipe-of-example.ts';
import { distinct } from './path-values.ts';
import { isIdField, recordedSource, sourcesOf } from './sources.ts';

export type RequestValues = Pick<CallRecipe, 'query' | 'headers' | 'body'>;

/** Yields values, and receives the text of the service's refusal. */
export type ValueAttempts = Generator<RequestValues, void, string>;

export interface ValueContext {
	readonly operation: ApiOperation;
	readonly path: Recipes;
	readonly known: readonly TriedCall[];
	readonly hints: Hints;
}

/** A parameter, or a field at the top of the body. */
interface Slot extends Parameter {
	readonly place: 'query' | 'headers' | 'body';
	readonly values: readonly Recipe[];
}

interface Style {
	readonly fields: 'all' | 'flags' | 'required';
	/** Examples that may be unique get new values down to this depth. Default: at every depth. */
	readonly freshDepth?: number;
}

const repairsMax = 3;
const depthMax = 5;

/**
 * Begins with a body that is known to be valid, then has as many fields as possible, because they reach more code, and ends with random
 * ones. After each refusal, the fields that it names get their next values.
 */
export function* requestValuesOf(context: ValueContext): ValueAttempts {
	const { body, envelope, validBody } = context.operation;
	const valid = validBody && openEnvelope(flatten(validBody));
	const plans: readonly (readonly [Body, Style])[] = [
		// An inner name, such as that of a column, is rarely unique, and later requests may rely on it.
		...(valid ? [1, depthMax, 0].map((freshDepth) => [valid, { fields: 'all', freshDepth }] as const) : []),
		...(['all', 'flags', 'required'] as const).map((fields) => [{ schema: body, envelope }, { fields }] as const),
	];
	const sent = new Set<string>();
	for (const [one, style] of plans) {
		const slots = slotsOf(one.schema, style, context);
		const chosen = new Map(slots.flatMap((slot) => (isChosen(slot, style) ? [[slot, 0] as const] : [])));
		for (let repairs = 0; repairs <= repairsMax; repairs++) {
			const values = assemble(chosen, one, style, context);
			if (sent.has(JSON.stringify(values))) break;
			sent.add(JSON.stringify(values));
			const refusal = yield values;
			const smaller = values.body && withoutNamed(values.body, refusal, 0);
			if (JSON.stringify(smaller) !== JSON.stringify(values.body)) yield { ...values, body: smaller! };
			repair(chosen, slots, refusal);
		}
	}
	const { query, headers } = JSON.parse([...sent].at(-1)!) as RequestValues;
	// Descriptions require fields that have a default, and omit bodies that the service parses.
	if (context.operation.method !== 'GET') yield { query, headers, body: constant({}) };
	for (const seed of body === undefined ? [] : [1, 2]) {
		const value = generateValue(portable(body!), seed);
		yield { query, headers, body: constant(envelope === undefined ? value : { [envelope]: value }) };
	}
}

interface Body {
	readonly schema?: Schema | undefined;
	readonly envelope?: string | undefined;
}

function slotsOf(body: Schema | undefined, style: Style, context: ValueContext): readonly Slot[] {
	const { query, headers } = context.operation;
	const isOwn = ({ name }: Parameter): boolean => !/^(authorization|cookie|accept|content-.*)$/i.test(name);
	const places = { query, headers: headers.filter(isOwn), body: fieldsOf(body ?? {}) };
	return (['query', 'headers', 'body'] as const).flatMap((place) =>
		places[place].map((one) => ({ ...one, place, values: valuesOf(one, style, context, [body ?? {}]) })),
	);
}

function fieldsOf({ properties = {}, required = [] }: Schema): readonly Parameter[] {
	const names = [...new Set([...Object.keys(properties), ...required])];
	return names
		.map((name) => ({ name, schema: flatten(properties[name]), required: required.includes(name) }))
		.filter(({ schema }) => !schema.readOnly);
}

function isChosen({ name, schema, required, values, place }: Slot, { fields }: Style): boolean {
	const [first] = values;
	if (first === undefined) return false;
	if (required) return true;
	if (place !== 'body') return false;
	if (fields !== 'all') return fields === 'flags' && (typeOf(schema) === 'boolean' || /^(name|title)$/.test(name));
	return !isIdField(name) || (first.kind === 'list' ? first.item : first).kind === 'reference';
}

/** Gives each field that a refusal names its next value, and leaves out an optional one that has no more. */
function repair(chosen: Map<Slot, number>, slots: readonly Slot[], refusal: string): void {
	for (const slot of slots.filter(({ name }) => isNamedIn(refusal, name))) {
		const next = (chosen.get(slot) ?? -1) + 1;
		if (next < slot.values.length) chosen.set(slot, next);
		else if (!slot.required) chosen.delete(slot);
	}
}

/** A body without the inner objects and lists that a refusal names. */
function withoutNamed(recipe: Recipe, refusal: string, depth: number): Recipe {
	if (recipe.kind === 'list') return { ...recipe, item: withoutNamed(recipe.item, refusal, depth) };
	if (recipe.kind !== 'object') return recipe;
	const kept = Object.entries(recipe.fields).filter(
		([name, { kind }]) => depth === 0 || (kind !== 'object' && kind !== 'list') || !isNamedIn(refusal, name),
	);
	return {
		kind: 'object',
		fields: Object.fromEntries(kept.map(([name, one]) => [name, withoutNamed(one, refusal, depth + 1)])),
	};
}

function isNamedIn(refusal: string, name: string): boolean {
	return ` ${wordsOf(refusal)} `.includes(` ${wordsOf(name)} `);
}

/** `start time` for `startTime` and `start_time`. */
function wordsOf(text: string): string {
	return text
		.replace(/([a-z])([A-Z])/g, '$1 $2')
		.toLowerCase()
		.replace(/[^a-z\d]+/g, ' ')
		.trim();
}

function assemble(
	chosen: ReadonlyMap<Slot, number>,
	{ schema, envelope }: Body,
	style: Style,
	context: ValueContext,
): RequestValues {
	const at = (place: Slot['place']): Recipes =>
		Object.fromEntries(
			[...chosen].flatMap(([slot, i]) => (slot.place === place ? [[slot.name, slot.values[i]!]] : [])),
		);
	const parameters = { query: at('query'), headers: at('headers') };
	if (schema === undefined) return parameters;
	const body: Recipe | undefined =
		fieldsOf(schema).length > 0
			? { kind: 'object', fields: at('body') }
			: valuesOf({ name: typeOf(schema) === 'array' ? 'ids' : '', schema }, style, context, [])[0];
	if (body === undefined) return parameters;
	return { ...parameters, body: envelope === undefined ? body : { kind: 'object', fields: { [envelope]: body } } };
}

type Field = Pick<Parameter, 'name' | 'schema'>;

/** @param outer the schemas that contain the field */
function valuesOf(field: Field, style: Style, context: ValueContext, outer: readonly Schema[]): readonly Recipe[] {
	const { name, schema } = field;
	const hinted = context.hints.valueOf(resourceNameOf(context.operation), name);
	if (hinted !== undefined) return [constant(hinted)];
	if (schema.const !== undefined) return [constant(schema.const)];
	if (outer.includes(schema) || outer.length > depthMax) return [];
	const inside = [...outer, schema];
	if (typeOf(schema) === 'array') {
		const items = valuesOf({ name, schema: flatten(schema.items) }, style, context, inside);
		const count = Math.min(Math.max(1, schema.minItems ?? 1), 20);
		const whole = (style.freshDepth ?? depthMax) < depthMax ? examplesOf(schema).slice(0, 1).map(constant) : [];
		return [...whole, ...items.slice(0, 2).map((item): Recipe => ({ kind: 'list', item, count })), constant([])];
	}
	if (typeOf(schema) === 'object') return objectValues(schema, style, context, inside);
	const given = [schema.default, ...(schema.enum ?? [])].filter(
		(value) => value !== undefined && value !== null && value !== '',
	);
	return distinct([
		...referencesFor(field, context, outer.length),
		recipeLikeExample(schema, name, outer.length <= (style.freshDepth ?? depthMax) && !isFile(schema)),
		...(mayBeUnique(name) && schema.enum === undefined ? [] : (given as JsonValue[]).slice(0, 3).map(constant)),
		...generatedValues(field),
	]);
}

function objectValues(
	schema: Schema,
	style: Style,
	context: ValueContext,
	inside: readonly Schema[],
): readonly Recipe[] {
	const { additionalProperties: further } = schema;
	const own = fieldsOf(schema);
	const fields =
		own.length === 0 && typeof further === 'object' ? [{ name: 'key', schema: flatten(further), required: true }] : own;
	// Optional fields at each depth would make a body of thousands of values.
	const styles: readonly Style[] = [
		inside.length > 3 ? { ...style, fields: 'required' } : style,
		{ ...style, fields: 'required' },
	];
	return distinct(
		styles.map((one) => {
			const wanted = fields.filter(({ required }) => required || one.fields !== 'required');
			const slots = wanted.map(
				(field): Slot => ({ ...field, place: 'body', values: valuesOf(field, one, context, inside) }),
			);
			const entries = slots.filter((slot) => isChosen(slot, one)).map(({ name, values }) => [name, values[0]!]);
			return { kind: 'object', fields: Object.fromEntries(entries) };
		}),
	);
}

function referencesFor(
	{ name, schema }: Field,
	{ operation, path, known }: ValueContext,
	depth: number,
): readonly Recipe[] {
	const last = parametersIn(operation.path).at(-1);
	const isOwnId = depth <= 1 && name === 'id' && operation.path.endsWith(`{${last}}`);
	const inPath = isOwnId ? path[last!] : name === 'id' ? undefined : path[name];
	if (inPath !== undefined) return [inPath];
	const recorded = recordedSource({ schema }, known);
	if (schema.enum !== undefined || typeOf(schema) === 'boolean' || name === '') return recorded;
	const collection = /^ids?$/.test(name) ? operation.path.replace(/\/[^/]*\/?$/, '') : undefined;
	const sources = sourcesOf({ name, schema, collection }, known);
	// A text such as `comment` is rarely the id of a comment.
	return isIdField(name) || isNumeric(schema)
		? sources.slice(0, 2)
		: [...recorded, ...(schema.examples ? [] : sources.slice(0, 1))];
}

const endOfPeriod = /(^|_)(ends?|until|due|to)($|_|[A-Z])|expir|deadline/;

/** Flags, enums and numbers are constants, so that a run sends what learning has tried. Only texts are new each time. */
function generatedValues({ name, schema }: Field): readonly (Recipe | undefined)[] {
	const recipe = recipeOf(schema, name);
	if (recipe?.kind === 'choice') return recipe.values.slice(0, 3).map(constant);
	if (recipe?.kind === 'number') {
		const small = constant(Math.min(Math.ceil(Math.max(recipe.min, 1) / recipe.step) * recipe.step, recipe.max));
		return mayBeUnique(name) ? [small, recipe] : [small];
	}
	if (/passw/i.test(name)) return [constant('Other-Pa55word!')];
	const future = { date: '2099-01-01', 'date-time': '2099-01-01T00:00:00Z' }[schema.format ?? ''];
	if (future !== undefined) return endOfPeriod.test(name) ? [constant(future), recipe] : [recipe, constant(future)];
	if (schema.format !== undefined || schema.pattern !== undefined) return [recipe];
	const url: Recipe = { kind: 'text', form: 'url' };
	if (/url$|uri$|website|link$/i.test(name)) return [url, recipe];
	return [/colou?r$/i.test(name) ? constant('#00aabb') : undefined, recipe];
}

/** The name that hints use for the fields of an operation: `orders` for `POST /shops/{shop}/orders`. */
export function resourceNameOf({ path }: Pick<ApiOperation, 'path'>): string {
	return path.split('/').findLast((part) => part !== '' && !part.includes('{')) ?? path;
}
