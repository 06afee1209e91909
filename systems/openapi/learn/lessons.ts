import type { JsonValue, Random } from '../../../harness/model/index.ts';
import type { ApiOperation } from '../description/operations.ts';
import type { Api } from '../description/read-description.ts';
import { parametersIn, type Resource, withoutSlash } from '../description/resources.ts';
import { flatten, isNumeric } from '../description/schema.ts';
import type { Hints } from '../hints.ts';
import { type LearnedEffect, type LearnedResource, pathOf, typed } from '../learned.ts';
import { type Recipe, type Recipes, recipeOf } from '../recipe.ts';
import type { Send } from '../requests.ts';
import { constant } from './creation.ts';
import { isReference, learnEffects } from './effects.ts';
import { learnResource } from './learn-resource.ts';
import { Numbers, Objects } from './objects.ts';
import { rehearse } from './rehearse.ts';

interface Pupil {
	readonly resource: Resource;
	readonly objects: Objects;
	readonly learned: LearnedResource;
}

/**
 * Sends quiet requests, one after the other, and yields what they show. What holds there each time is expected later; nothing else is.
 * What fails for want of another resource is tried again when that exists.
 */
export async function* lessons(api: Api, hints: Hints, send: Send, random: Random): AsyncGenerator<JsonValue, void> {
	const numbers = new Numbers();
	const pupils: Pupil[] = [];
	yield { operations: api.operations.length };
	for (const { path } of withoutReads(api, hints).slice(0, withoutReadsMax))
		yield { skipped: `POST ${path}`, reason: 'no `GET` of the description returns one such object' };
	const included = api.resources.filter(({ collection }) => hints.includes(collection));
	let open = included.slice(0, resourcesMax);
	const [next, ...others] = included.slice(resourcesMax);
	if (next !== undefined) {
		const reason = `one run tests ${resourcesMax} resources. Add a hint: \`only ${next.collection}\``;
		yield { skipped: `${next.collection} and ${others.length} further resources`, reason };
	}
	for (const isLast of [false, true]) {
		const failed: Resource[] = [];
		for (const resource of open) {
			const result = await learnOne(resource, pupils, hints, numbers, send);
			if (typeof result !== 'string') {
				const { learned, objects } = result.pupil;
				const rehearsed = await rehearse({ learned, effects: [] }, objects, send, random);
				pupils.push({ ...result.pupil, learned: rehearsed.learned });
				yield { resource: rehearsed.learned as unknown as JsonValue };
				for (const missed of result.missed) yield { missed };
			} else if (isLast)
				yield { skipped: resource.collection, reason: `${result}. ${adviceFor(result, resource)}`.trim() };
			else failed.push(resource);
		}
		open = failed;
	}
	for (const { resource, objects, learned } of pupils) {
		const effects: LearnedEffect[] = [];
		for (const [operation, template] of candidates(resource, objects, pupils)) {
			const known = knownValues(operation, pupils, hints, resource.name);
			effects.push(...(await learnEffects(operation, template, resource, objects, known)));
		}
		if (effects.length === 0) continue;
		const rehearsed = await rehearse({ learned, effects }, objects, send, random);
		if (rehearsed.learned !== learned) yield { resource: rehearsed.learned as unknown as JsonValue };
		for (const effect of rehearsed.effects) yield { effect: effect as unknown as JsonValue };
	}
}

/** More would get too few requests each. */
const resourcesMax = 30;

/** Many operations without reads are a style, and no list helps then. */
const withoutReadsMax = 5;

function withoutReads({ operations, resources }: Api, hints: Hints): readonly ApiOperation[] {
	const used = new Set(resources.flatMap(({ create, actions }) => [create, ...actions]));
	return operations.filter((one) => one.method === 'POST' && !used.has(one) && hints.includes(one.path));
}

/** The hint that may help. */
function adviceFor(reason: string, { name, create }: Resource): string {
	const parameter = /^it needs a value for \{([^}]+)\}/.exec(reason)?.[1];
	if (parameter !== undefined) return `Add a hint: \`{${parameter}} = …\``;
	if (/^status 40[13]/.test(reason)) return 'Add a hint: `header Authorization: …`';
	if (!/^status 4/.test(reason)) return '';
	const fields = Object.keys(create.body?.properties ?? {});
	const field = fields.find((one) => new RegExp(`\\b${one.replaceAll(/\W/g, '.')}\\b`, 'i').test(reason)) ?? fields[0];
	return field === undefined ? '' : `Add a hint with a valid value: \`${name}.${field} = …\``;
}

async function learnOne(
	resource: Resource,
	pupils: readonly Pupil[],
	hints: Hints,
	numbers: Numbers,
	send: Send,
): Promise<{ readonly pupil: Pupil; readonly missed: readonly JsonValue[] } | string> {
	const outer = outerValues(resource, pupils, hints);
	const missing = parametersIn(resource.collection).find((name) => outer[name] === undefined);
	if (missing !== undefined) return `it needs a value for {${missing}}`;
	const fill = (path: string): string =>
		path.replace(/\{([^}]+)\}/g, (_, name) =>
			name === resource.idParameter ? '{}' : encodeURIComponent(outer[name] ?? ''),
		);
	const { envelope } = resource.create;
	const isPut = resource.create.method === 'PUT';
	const newId = isPut ? newIdOf(resource.create) : undefined;
	if (isPut && newId === undefined) return 'no new ids are known for its path';
	const place = { collection: fill(resource.collection), item: fill(resource.item), envelope };
	const hasOwnName = isPut && resource.idParameter in (resource.create.body?.properties ?? {});
	const idField = hasOwnName ? resource.idParameter : 'id';
	const objects = new Objects(send, numbers, { ...place, idField, ...(newId && { newId }) });
	const known = knownValues(resource.create, pupils, hints, resource.name);
	const result = await learnResource(resource, objects, known, send);
	if (typeof result === 'string') return result;
	const promise = hints.promiseOf(resource.name);
	const learned = { ...result.learned, ...(promise && { promise }) };
	const missed = result.missed.map(({ method, path, thing, field, value }) => ({
		resource: resource.name,
		request: `${method} ${pathOf(path, thing)}`,
		id: thing.id,
		field,
		value,
	}));
	return { pupil: { resource, objects, learned }, missed };
}

/** Ids for `PUT /items/{id}`. Undefined unless there are so many that none is used twice. */
function newIdOf({ path, pathParameters }: ApiOperation): Recipe | undefined {
	const { name, schema = {} } = pathParameters.find((one) => one.name === parametersIn(path).at(-1)) ?? {};
	const recipe = recipeOf(schema, name);
	if (recipe?.kind === 'text') return (recipe.max ?? 8) >= 8 && !recipe.form.startsWith('date') ? recipe : undefined;
	const { maximum: max = idMax } = schema;
	return recipe?.kind === 'number' && max >= idMax ? { ...recipe, max } : undefined;
}

const idMax = 2 ** 31 - 1;

/** Values for the parameters of a path: from hints, and from the parent's first object. */
function outerValues(resource: Resource, pupils: readonly Pupil[], hints: Hints): Readonly<Record<string, string>> {
	const values: Record<string, string> = { ...hints.parameters };
	for (let { parent } = resource; parent !== undefined; parent = parent.parent) {
		const id = pupils.find((pupil) => pupil.resource === parent)?.learned.referenced;
		const name = parametersIn(resource.collection)[parametersIn(parent.item).length - 1];
		if (id !== undefined && name !== undefined) values[name] ??= id;
	}
	return values;
}

/** Values for fields of a body: from hints, and existing objects for fields that refer to them. */
function knownValues(operation: ApiOperation, pupils: readonly Pupil[], hints: Hints, resource: string): Recipes {
	const { properties = {} } = operation.body ?? {};
	const entries = Object.entries(properties).flatMap(([name, schema]) => {
		const given = hints.valueOf(resource, name);
		if (given !== undefined) return [[name, constant(given)]];
		const flat = flatten(schema);
		for (const { learned, resource: other } of pupils) {
			const id = learned.referenced;
			if (other.name === resource) continue;
			const object = { [learned.idField]: typed(id) };
			if (flat.properties !== undefined && flat === other.schema) return [[name, constant(object)]];
			if (flat.items !== undefined && flatten(flat.items) === other.schema) return [[name, constant([object])]];
			if (isReference(name, other.name)) return [[name, constant(isNumeric(schema) ? Number(id) : id)]];
		}
		return [];
	});
	return Object.fromEntries(entries);
}

/** Operations that may add to a number of the object, or take from it. */
function candidates(
	resource: Resource,
	objects: Objects,
	pupils: readonly Pupil[],
): readonly (readonly [ApiOperation, string])[] {
	const { item } = objects.place;
	const own = resource.actions.map(
		(action) => [action, withoutSlash(item) + /\/[^/]*\/?$/.exec(action.path)?.[0]] as const,
	);
	const others = pupils
		.filter((pupil) => pupil.resource !== resource && !pupil.learned.createdByPut)
		.map((pupil) => [pupil.resource.create, pupil.objects.place.collection] as const);
	return [...own, ...others];
}
