import {
	type Fields,
	isFields,
	isSameJson,
	itemsIn,
	type JsonValue,
	objectIn,
} from '../../../../harness/model/index.ts';
import type { Resource } from '../description/resources.ts';
import { examplesOf, flatten, isFreeText, type Schema } from '../description/schema.ts';
import type { CreatedObject } from '../learned.ts';
import { constant, type Recipe, type Recipes, recipeOf } from '../recipe.ts';
import { recipeLikeExample } from '../recipe-of-example.ts';
import { describe, isOk, type SendApiRequest } from '../requests.ts';
import type { Objects } from './objects.ts';
import { Skipped } from './skipped.ts';

/** Finds a body that the service accepts, and how it names the new object. If there is none, returns why the most likely one failed. */
export async function learnCreation(
	resource: Resource,
	objects: Objects,
	known: Recipes,
	send: SendApiRequest,
): Promise<Skipped | undefined> {
	const attempts = await attemptsFor(resource, objects, known, send);
	let problem: Skipped | undefined;
	for (const fields of attempts) {
		objects.fields = fields;
		const first = await tryCreation(resource, objects);
		if (first instanceof Skipped) {
			problem ??= first;
			continue;
		}
		const second = await tryCreation(resource, objects);
		if (second instanceof Skipped) {
			problem ??= second;
			continue;
		}
		if (first.id === second.id) continue;
		await varyConstants(resource, objects, known);
		await addFields(resource, objects, known);
		return undefined;
	}
	return problem ?? new Skipped('no valid value is known for a required field');
}

/** Bodies to try: the required fields, all fields, both also with an id, examples with new names, and examples with one new text. */
async function attemptsFor(
	resource: Resource,
	objects: Objects,
	known: Recipes,
	send: SendApiRequest,
): Promise<readonly Recipes[]> {
	const { properties = {}, required = [] } = resource.create.body ?? {};
	const all = writableFields(properties);
	const needed = all.filter((name) => required.includes(name));
	const withoutId = (names: readonly string[]) => names.filter((name) => !isId(resource, name, properties[name]));
	const bodies = [withoutId(needed), withoutId(all), needed, all].map((names) => recipesOf(names, properties, known));
	const { collection } = objects.location;
	const list = resource.list && itemsIn((await send({ method: 'GET', path: collection })).body);
	const existing = list?.find(isFields) ?? {};
	const examples: Fields = Object.fromEntries(all.map((name) => [name, examplesOf(properties[name])[0] ?? null]));
	const likeOthers = [examples, existing].flatMap((values) =>
		withoutId(all)
			.filter((name) => isFreeText(properties[name]))
			.slice(0, 4)
			.map((fresh) => {
				const names = withoutId(all).filter((name) => name === fresh || (values[name] ?? null) !== null);
				const fixed = Object.fromEntries(
					names.filter((name) => name !== fresh).map((name) => [name, constant(values[name] as JsonValue)]),
				);
				return { ...recipesOf(names, properties, known), ...fixed };
			}),
	);
	const isUseful = (fields: Recipes | undefined): fields is Recipes =>
		fields !== undefined && Object.keys(fields).length > 0;
	return [...bodies, likeExamples(withoutId(all), resource.create, known), ...likeOthers].filter(isUseful);
}

/** The examples of the fields. Those that must probably be unique get similar values. */
function likeExamples(names: readonly string[], { body }: Resource['create'], known: Recipes): Recipes {
	const entries = names.flatMap((name) => {
		const recipe = known[name] ?? recipeLikeExample(body?.properties?.[name] ?? {}, name, true);
		return recipe === undefined ? [] : [[name, recipe] as const];
	});
	return Object.fromEntries(entries);
}

/** Replaces each example by generated values if the service accepts them, because a constant shows no lost update. */
async function varyConstants(resource: Resource, objects: Objects, known: Recipes): Promise<void> {
	for (const [name, old] of Object.entries(objects.fields)) {
		const schema = resource.create.body?.properties?.[name];
		if (name in known || old.kind !== 'choice' || old.values.length > 1) continue;
		const before = objects.fields;
		const values = examplesOf(schema);
		const others: (Recipe | undefined)[] = [
			recipeOf(schema, name),
			values.length > 1 ? { kind: 'choice', values } : undefined,
		];
		for (const recipe of others) {
			if (recipe === undefined || isSameJson(recipe as JsonValue, old as JsonValue)) continue;
			objects.fields = { ...before, [name]: recipe };
			if (!((await tryCreation(resource, objects)) instanceof Skipped)) break;
			objects.fields = before;
		}
	}
}

/** Undefined if no value is known for one of them. */
function recipesOf(
	names: readonly string[],
	properties: Readonly<Record<string, Schema>>,
	known: Recipes,
): Recipes | undefined {
	const recipes = names.map((name) => [name, known[name] ?? recipeOf(properties[name], name)] as const);
	return recipes.some(([, recipe]) => recipe === undefined) ? undefined : (Object.fromEntries(recipes) as Recipes);
}

/** Creates an object. Its id is the value with which a read returns what was sent, or at least the same id. */
async function tryCreation(resource: Resource, objects: Objects): Promise<CreatedObject | Skipped> {
	const { answer, sent, object: created } = await objects.create();
	if (!isOk(answer)) return new Skipped(describe(answer), { status: answer.status });
	if (objects.location.newId !== undefined) {
		const seen = created && (await objects.readUntil(created, Boolean, true));
		return created && isEcho(seen, sent, objects.fields) ? created : new Skipped(notReadable);
	}
	const object = objectIn(answer.body);
	const candidates = idCandidates(resource, objects, object, sent);
	// If no candidate is found at once, the most likely one may be visible later.
	for (const [index, [idField, value]] of [...candidates, ...candidates.slice(0, 1)].entries()) {
		const id = String(value).split('/').findLast(Boolean) ?? '';
		const seen = await objects.readUntil({ id }, Boolean, index === candidates.length);
		const isAnswered = isFields(object) && idField in object && isSameJson(seen?.[idField], value);
		if (!isAnswered && !isEcho(seen, sent, objects.fields)) continue;
		objects.location = { ...objects.location, idField, hasNumericIds: typeof (seen?.[idField] ?? value) === 'number' };
		return { id, sent };
	}
	return new Skipped(notReadable);
}

/** The fields that may identify a new object, each with its value. The most likely one is first. */
function idCandidates(
	{ idParameter }: Resource,
	{ location }: Objects,
	object: JsonValue,
	sent: Fields,
): readonly (readonly [string, string | number])[] {
	const names = isFields(object) ? Object.keys(object) : [];
	const likely = [
		location.idField,
		idParameter,
		'id',
		'_id',
		'uuid',
		'slug',
		'key',
		'number',
		...names,
		...Object.keys(sent),
	];
	const fieldsByValue = new Map<string | number, string>();
	for (const field of likely) {
		const value = isFields(object) ? (object[field] ?? sent[field]) : (object ?? sent[field]);
		const isUsable = typeof value === 'number' || (typeof value === 'string' && value !== '');
		if (isUsable && !fieldsByValue.has(value)) fieldsByValue.set(value, field);
	}
	return [...fieldsByValue].map(([value, field]) => [field, value]);
}

const notReadable = 'GET did not return the object that was created';

/** Whether a read returns a value that only this creation sent. */
function isEcho(seen: Fields | null | undefined, sent: Fields, recipes: Recipes): boolean {
	return Object.entries(sent).some(([name, value]) => {
		return recipes[name]?.kind !== 'choice' && isSameJson(seen?.[name], value);
	});
}

/** Adds each optional field that the service accepts. */
async function addFields(resource: Resource, objects: Objects, known: Recipes): Promise<void> {
	const { properties = {} } = resource.create.body ?? {};
	for (const name of writableFields(properties)) {
		if (name in objects.fields || isId(resource, name, properties[name])) continue;
		const recipe = known[name] ?? recipeOf(properties[name], name);
		if (recipe === undefined) continue;
		const before = objects.fields;
		objects.fields = { ...before, [name]: recipe };
		if ((await tryCreation(resource, objects)) instanceof Skipped) objects.fields = before;
	}
}

function writableFields(properties: Readonly<Record<string, Schema>>): readonly string[] {
	return Object.keys(properties).filter((name) => !flatten(properties[name]).readOnly);
}

function isId({ idParameter }: Resource, name: string, schema: Schema | undefined): boolean {
	return name === 'id' || (name === idParameter && !isFreeText(schema));
}
