import { isFields, isSameJson, type JsonValue, objectIn } from '../../../../harness/model/index.ts';
import type { ApiOperation } from '../description/operations.ts';
import { flatten } from '../description/schema.ts';
import { bodyOfChange, type LearnedChange } from '../learned.ts';
import { makeValue, type Recipe, type Recipes, recipeOf } from '../recipe.ts';
import { isOk } from '../requests.ts';
import type { ObjectReading, Objects } from './objects.ts';

export interface ChangeLessons {
	/** Undefined if the request changes no field as requested. */
	readonly change: LearnedChange | undefined;
	/** The fields that changed together with another field. */
	readonly disturbed: readonly string[];
}

/** Finds the fields that a PUT or PATCH changes as requested. Each attempt uses a new object, which no cache has seen. */
export async function learnChange(
	operation: ApiOperation,
	template: string,
	objects: Objects,
	tracked: readonly string[],
): Promise<ChangeLessons> {
	const change = requestOf(operation, template, objects);
	const fields: string[] = [];
	const disturbed: string[] = [];
	for (const name of tracked) {
		if (name === objects.location.idField || !isWritable(operation, name)) continue;
		const attempt = () => tryChange(operation.method, change, objects, name, tracked);
		const first = await attempt();
		const second = first && (objects.isAsynchronous ? [] : await attempt());
		if (first === undefined || second === undefined) continue;
		fields.push(name);
		disturbed.push(...first, ...second);
	}
	return { change: fields.length === 0 ? undefined : { ...change, fields }, disturbed };
}

/** A PUT sends all fields, and a PATCH the required ones. */
function requestOf(operation: ApiOperation, path: string, { location: { idField }, fields }: Objects): LearnedChange {
	const { properties = {}, required = [] } = operation.body ?? {};
	const isWhole = operation.method === 'PUT';
	const body = Object.fromEntries(
		[...(isWhole ? Object.keys(fields) : []), ...required]
			.filter((name) => name !== idField && isWritable(operation, name))
			.map((name) => [name, fields[name] ?? recipeOf(properties[name], name)])
			.filter(([, recipe]) => recipe !== undefined),
	) as Recipes;
	return {
		path,
		...(operation.envelope !== undefined && { envelope: operation.envelope }),
		fields: [],
		whenAbsent: 'refuses',
		body,
		sendsId: isWritable(operation, idField) && (isWhole || required.includes(idField)),
	};
}

function isWritable({ body }: ApiOperation, name: string): boolean {
	const schema = body?.properties?.[name];
	return schema !== undefined && !flatten(schema).readOnly;
}

/** Changes one field of a new object. Returns the other fields that changed too, or undefined if the field did not get its value. */
async function tryChange(
	method: string,
	change: LearnedChange,
	objects: Objects,
	name: string,
	tracked: readonly string[],
): Promise<readonly string[] | undefined> {
	const recipe = objects.fields[name];
	if (recipe === undefined) return undefined;
	// Some requests reset the flags that they omit, so a flag goes from true to false.
	const object = await objects.createVisible(typeof makeValue(recipe, 0) === 'boolean' ? { [name]: true } : {});
	if (object === undefined) return undefined;
	const value = otherValue(recipe, object.sent[name], objects);
	const body = bodyOfChange(change, objects.location, object, { [name]: value }, objects.numbers.next());
	const answer = await objects.retry(() => objects.send(method, change.path, object, body));
	if (!isOk(answer)) return undefined;
	const hasValue = (reading: ObjectReading | JsonValue): boolean =>
		isFields(reading) && isSameJson(reading[name], value);
	const after = await objects.readUntil(object, hasValue, objects.isAsynchronous || hasValue(objectIn(answer.body)));
	if (!hasValue(after)) return undefined;
	objects.successes.push(answer.body);
	return tracked.filter((other) => other !== name && !isSameJson(after?.[other], object.sent[other]));
}

/** A value that differs from the old one, if the recipe has several. */
function otherValue(recipe: Recipe, old: JsonValue | undefined, { numbers }: Objects): JsonValue {
	const value = makeValue(recipe, numbers.next());
	return isSameJson(value, old) ? makeValue(recipe, numbers.next()) : value;
}
