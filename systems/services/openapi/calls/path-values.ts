import { isWrite, type TriedCall, templateOf } from '../call.ts';
import { type ApiOperation, nameOf } from '../description/operations.ts';
import { endsWithParameter, parametersIn, unnamed, withoutSlash } from '../description/resources.ts';
import { examplesOf, isNumeric, type Schema } from '../description/schema.ts';
import type { Hints } from '../hints.ts';
import { constant, type Recipe, type Recipes, recipeOf } from '../recipe.ts';
import { afterActions, namesakesOf, recordedSource, sourcesOf } from './sources.ts';

const pathsMax = 10;

/** The values to try for the parameters of a path, the most likely ones first. Each differs from the first in one parameter. */
export function pathValuesOf(operation: ApiOperation, known: readonly TriedCall[], hints: Hints): readonly Recipes[] {
	const names = parametersIn(operation.path);
	const values = names.map((name) => distinct(valuesOf(name, operation, known, hints)));
	const first = Object.fromEntries(names.map((name, i) => [name, values[i]![0]!]));
	const others = names.map((name, i) => values[i]!.slice(1).map((value) => ({ ...first, [name]: value })));
	// The last parameter is the least certain, because shorter paths have tested the others.
	const [last = [], ...earlier] = others.toReversed();
	return [first, ...last, ...earlier.flatMap((all) => all.slice(0, 2))].slice(0, pathsMax);
}

/** The same path for the object after each of its actions. */
export function pathsAfterActions(
	{ path }: ApiOperation,
	values: Recipes,
	known: readonly TriedCall[],
): readonly Recipes[] {
	const name = parametersIn(path).at(-1);
	if (name === undefined || values[name]?.kind !== 'reference') return [];
	return afterActions(upTo(path, name), known).map((reference) => ({ ...values, [name]: reference }));
}

function valuesOf(name: string, operation: ApiOperation, known: readonly TriedCall[], hints: Hints): readonly Recipe[] {
	const hinted = hints.parameters[name];
	if (hinted !== undefined) return [constant(hinted)];
	const { path, method, pathParameters } = operation;
	const schema = pathParameters.find((one) => one.name === name)?.schema ?? {};
	const wanted = { name, schema, collection: withoutSlash(path.slice(0, path.indexOf(`{${name}}`))) };
	const sources = [...confirmed(upTo(path, name), path, known), ...sourcesOf(wanted, known)];
	const isCreated = (recipe: Recipe): boolean => recipe.kind === 'reference' && isWrite(recipe);
	const given = [
		...examplesOf(schema),
		...(schema.default === undefined ? [] : [schema.default]),
		...(schema.enum ?? []),
	];
	const fresh = freshValue(name, schema);
	const mayCreate = ['PUT', 'POST'].includes(method) && endsWithParameter(path) && parametersIn(path).at(-1) === name;
	return [
		...recordedSource(wanted, known).filter(({ operation: source }) => source !== nameOf(operation)),
		...sources.filter(isCreated),
		...(mayCreate && schema.enum === undefined ? [fresh] : []),
		...sources,
		...given.slice(0, 2).map(constant),
		...namesakesOf(wanted, known),
		isNumeric(schema) ? constant(1) : fresh,
	];
}

/**
 * The values that have worked for other operations on the same object. A read is the best evidence. The object may be read by its name
 * although its parts need its id, so an operation on a part follows other parts.
 */
function confirmed(itemPath: string, path: string, known: readonly TriedCall[]): readonly Recipe[] {
	const index = parametersIn(itemPath).length - 1;
	const users = known.filter((call) => `${unnamed(templateOf(call))}/`.startsWith(`${unnamed(itemPath)}/`));
	const isPart = (one: string): boolean => withoutSlash(unnamed(one)) !== unnamed(itemPath);
	const differs = (call: TriedCall): number => Number(isPart(templateOf(call)) !== isPart(path));
	return users
		.toSorted((a, b) => differs(a) - differs(b) || Number(isWrite(a)) - Number(isWrite(b)))
		.map((call) => call.path[parametersIn(templateOf(call))[index]!]!)
		.filter((recipe) => recipe.kind === 'reference' || recipe.kind === 'choice')
		.slice(0, 1);
}

function freshValue(name: string, schema: Schema): Recipe {
	const [example] = examplesOf(schema);
	if (typeof example === 'string' && schema.format === undefined) return { kind: 'like', example };
	return recipeOf(schema, name) ?? constant(1);
}

/** `/orders/{id}` for `/orders/{id}/cancel`. */
function upTo(path: string, name: string): string {
	return path.slice(0, path.indexOf(`{${name}}`) + name.length + 2);
}

export function distinct(recipes: readonly (Recipe | undefined)[]): readonly Recipe[] {
	return [
		...new Map(recipes.flatMap((recipe) => (recipe ? [[JSON.stringify(recipe), recipe] as const] : []))).values(),
	];
}
