import type { Random } from '../../../../harness/model/index.ts';
import { setLearningStep } from '../../../../harness/model/support/phases.ts';
import type { ApiOperation } from '../description/operations.ts';
import type { Api } from '../description/read-description.ts';
import { parametersIn, type Resource, withoutSlash } from '../description/resources.ts';
import { flatten, isNumeric } from '../description/schema.ts';
import type { Hints } from '../hints.ts';
import { idValue } from '../json.ts';
import type { LearnedLesson } from '../learned.ts';
import { type LearnedEffect, type LearnedResource, withoutFields } from '../learned.ts';
import { constant, hasDistinctTexts, type Recipe, type Recipes, recipeOf } from '../recipe.ts';
import { describe } from '../requests.ts';
import { isReference, learnEffects } from './effects.ts';
import { learnResource } from './learn-resource.ts';
import { fieldsBrokenByMix } from './mixed-requests.ts';
import { type LearningSession, Objects } from './objects.ts';
import { Skipped } from './skipped.ts';
import { singular } from './words.ts';

interface ProbedResource {
	readonly resource: Resource;
	readonly objects: Objects;
	readonly learned: LearnedResource;
}

/**
 * Sends requests one at a time, and yields the rules that they show. A resource that fails is retried after all others exist.
 *
 * @param limit the maximum number of resources
 */
export async function* lessons(
	api: Api,
	hints: Hints,
	session: LearningSession,
	random: Random,
	limit: number,
): AsyncGenerator<LearnedLesson, void> {
	const probed: ProbedResource[] = [];
	const included = api.resources.filter(({ collection }) => hints.includes(collection));
	yield* skippedResources(included.slice(limit));
	let open = included.slice(0, limit);
	for (const isLast of [false, true]) {
		const failed: Resource[] = [];
		for (const [index, resource] of open.entries()) {
			setLearningStep(`${resource.collection}${isLast ? ' again' : ''}, ${index + 1} of ${open.length}`);
			const result = await learnOne(resource, probed, hints, session, random);
			if (!(result instanceof Skipped)) {
				probed.push(result);
				yield { resource: result.learned };
				yield* skippedOperations(result);
			} else if (isLast)
				yield {
					skipped: resource.collection,
					reason: result.describe(resource.name, Object.keys(resource.create.body?.properties ?? {})),
				};
			else failed.push(resource);
		}
		open = failed;
	}
	for (const [index, one] of probed.entries()) {
		setLearningStep(`the actions of ${one.resource.collection}, ${index + 1} of ${probed.length}`);
		yield* effectLessons(one, probed, hints, random);
	}
}

function* skippedResources([next, ...others]: readonly Resource[]): Generator<LearnedLesson> {
	if (next === undefined) return;
	const reason = `one run tests ${resourcesMax} resources. Add a hint: \`only ${next.collection}\``;
	yield { skipped: `${next.collection} and ${others.length} more resources`, reason };
}

/** The operations of a resource for which no rule was found. */
function* skippedOperations({ resource, objects, learned }: ProbedResource): Generator<LearnedLesson> {
	const unchanged = 'it did not change any checked field as requested';
	for (const [operation, rule, reason] of [
		[resource.put, learned.put ?? learned.createdByPut, unchanged],
		[resource.patch, learned.patch, unchanged],
		[resource.remove, learned.removes, 'GET still returned the object'],
		[resource.list, learned.list, 'it did not return objects with ids'],
	] as const) {
		if (operation === undefined || rule) continue;
		const failure = objects.failures.get(operation.method);
		yield {
			skipped: `${operation.method} ${operation.path}`,
			reason: failure === undefined ? reason : describe(failure),
		};
	}
}

/** Only effects on tracked fields are kept: the checker does not know the initial value of other fields. */
async function* effectLessons(
	{ resource, objects, learned }: ProbedResource,
	probed: readonly ProbedResource[],
	hints: Hints,
	random: Random,
): AsyncGenerator<LearnedLesson, void> {
	const effects: LearnedEffect[] = [];
	for (const [operation, template] of candidates(resource, objects, probed)) {
		const known = knownValues(operation, probed, hints, resource.name);
		const found = await learnEffects(operation, template, resource, objects, known);
		effects.push(...found.filter(({ field }) => learned.tracked.includes(field)));
	}
	if (effects.length === 0) return;
	const rules = { resource: { ...learned, ...objects.responseForms() }, effects };
	const kept = withoutFields(rules, await fieldsBrokenByMix(rules, objects, random));
	yield { resource: kept.resource };
	for (const effect of kept.effects) yield { effect };
}

/** The number of resources in one run. With more, each would get too few requests. */
export const resourcesMax = 30;

async function learnOne(
	resource: Resource,
	probed: readonly ProbedResource[],
	hints: Hints,
	session: LearningSession,
	random: Random,
): Promise<ProbedResource | Skipped> {
	const outer = outerValues(resource, probed, hints);
	const missing = parametersIn(resource.collection).find((name) => outer[name] === undefined);
	if (missing !== undefined) return new Skipped(`it needs a value for {${missing}}`, { parameter: missing });
	const fill = (path: string): string =>
		path.replace(/\{([^}]+)\}/g, (_, name) =>
			name === resource.idParameter ? '{}' : encodeURIComponent(outer[name] ?? ''),
		);
	const { envelope } = resource.create;
	const isPut = resource.create.method === 'PUT';
	const newId = isPut ? newIdOf(resource.create) : undefined;
	if (isPut && newId === undefined) return new Skipped('no new ids are known for its path');
	const location = { collection: fill(resource.collection), item: fill(resource.item), envelope };
	const hasOwnName = isPut && resource.idParameter in (resource.create.body?.properties ?? {});
	const idField = hasOwnName ? resource.idParameter : 'id';
	const objects = new Objects(session, {
		...location,
		idField,
		hasNumericIds: newId?.kind === 'number',
		...(newId && { newId }),
	});
	const known = knownValues(resource.create, probed, hints, resource.name);
	const result = await learnResource(resource, objects, known, session.send);
	if (result instanceof Skipped) return result;
	const requirements = hints.requirementsOf(resource.name);
	const all = { resource: { ...result.learned, ...(requirements && { requirements }) }, effects: [] };
	const rules = withoutFields(all, result.disturbed);
	return { resource, objects, learned: withoutFields(rules, await fieldsBrokenByMix(rules, objects, random)).resource };
}

/** Ids for `PUT /items/{id}`. Undefined unless there are enough of them to never reuse one. */
function newIdOf({ path, pathParameters }: ApiOperation): Recipe | undefined {
	const { name, schema = {} } = pathParameters.find((one) => one.name === parametersIn(path).at(-1)) ?? {};
	const recipe = recipeOf(schema, name);
	if (recipe?.kind === 'text') return hasDistinctTexts(recipe) ? recipe : undefined;
	const { maximum: max = idMax } = schema;
	return recipe?.kind === 'number' && max >= idMax ? { ...recipe, max } : undefined;
}

const idMax = 2 ** 31 - 1;

/** Values for path parameters: from hints, and from the parent's first object. */
function outerValues(
	resource: Resource,
	probed: readonly ProbedResource[],
	hints: Hints,
): Readonly<Record<string, string>> {
	const values: Record<string, string> = { ...hints.parameters };
	for (let { parent } = resource; parent !== undefined; parent = parent.parent) {
		const id = probed.find((one) => one.resource === parent)?.learned.referenced;
		const name = parametersIn(resource.collection)[parametersIn(parent.item).length - 1];
		if (id !== undefined && name !== undefined) values[name] ??= id;
	}
	return values;
}

/** Values for fields of a body: from hints, and existing objects for fields that refer to them. */
function knownValues(
	operation: ApiOperation,
	probed: readonly ProbedResource[],
	hints: Hints,
	resource: string,
): Recipes {
	const { properties = {} } = operation.body ?? {};
	const entries = Object.entries(properties).flatMap(([name, schema]) => {
		const given = hints.valueOf(resource, name);
		if (given !== undefined) return [[name, constant(given)]];
		const flat = flatten(schema);
		for (const { learned, resource: other } of probed) {
			const id = learned.referenced;
			if (other.name === resource) continue;
			const object = { [learned.idField]: idValue(id, learned.hasNumericIds) };
			if (flat.properties !== undefined && flat === other.schema) return [[name, constant(object)]];
			if (flat.items !== undefined && flatten(flat.items) === other.schema) return [[name, constant([object])]];
			const isId = isNumeric(schema) || flat['x-faultline-from'] !== undefined;
			if (
				isReference(name, other.name) ||
				(isId && singular(name) === singular(other.name) && name.toLowerCase() !== other.name.toLowerCase())
			)
				return [[name, constant(idValue(id, isNumeric(schema)))]];
		}
		return [];
	});
	return Object.fromEntries(entries);
}

/** Operations that may increment or decrement a numeric field of the object. */
function candidates(
	resource: Resource,
	objects: Objects,
	probed: readonly ProbedResource[],
): readonly (readonly [ApiOperation, string])[] {
	const { item } = objects.location;
	const own = resource.actions.map(
		(action) => [action, withoutSlash(item) + /\/[^/]*\/?$/.exec(action.path)?.[0]] as const,
	);
	const others = probed
		.filter((one) => one.resource !== resource && !one.learned.createdByPut)
		.map((one) => [one.resource.create, one.objects.location.collection] as const);
	return [...own, ...others];
}
