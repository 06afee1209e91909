import { isSameJson, itemsIn, objectIn } from '../../../harness/model/index.ts';
import { endsWithParameter, type Resource } from '../description/resources.ts';
import { isFreeText } from '../description/schema.ts';
import { bodyOfChange, type LearnedChange, type LearnedResource, pick, type Thing } from '../learned.ts';
import { makeValues, type Recipes } from '../recipe.ts';
import { isOk, type Send } from '../requests.ts';
import { learnChange, type Missed } from './changes.ts';
import { learnCreation } from './creation.ts';
import type { Objects } from './objects.ts';

export interface ResourceLessons {
	readonly learned: LearnedResource;
	readonly missed: readonly Missed[];
}

const controlCount = 3;

/** Learns what quiet requests do with the objects of a resource. Returns the reason if it cannot even create one. */
export async function learnResource(
	resource: Resource,
	objects: Objects,
	known: Recipes,
	send: Send,
): Promise<ResourceLessons | string> {
	const problem = await learnCreation(resource, objects, known, send);
	if (problem !== undefined) return problem;
	const controls: Thing[] = [];
	let tracked = Object.keys(objects.fields);
	for (let i = 0; i < controlCount; i++) {
		const { thing } = await objects.create();
		const seen = thing && (await objects.read(thing));
		if (thing === undefined || !seen) return 'a read does not return what was just created';
		tracked = tracked.filter((name) => isSameJson(seen[name], thing.sent[name]));
		controls.push(thing);
	}
	const putPath = endsWithParameter(resource.put?.path ?? '') ? objects.place.item : objects.place.collection;
	const put = resource.put && (await learnChange(resource.put, putPath, objects, tracked));
	const patch = resource.patch && (await learnChange(resource.patch, objects.place.item, objects, tracked));
	const disturbed = new Set([...(put?.disturbed ?? []), ...(patch?.disturbed ?? [])]);
	const isStable = (name: string): boolean => !disturbed.has(name);
	const removal = resource.remove && (await learnRemoval(resource, objects, [put?.change, patch?.change]));
	const list = resource.list && (await learnList(resource, objects, controls, send));
	const steady = (change: LearnedChange | undefined, whenAbsent: LearnedChange['whenAbsent'] | undefined) =>
		change && { ...change, fields: change.fields.filter(isStable), whenAbsent: whenAbsent ?? 'refuses' };
	const [changedByPut, changedByPatch] = [steady(put?.change, removal?.[0]), steady(patch?.change, removal?.[1])];
	const { collection, item, idField, envelope, newId } = objects.place;
	const { thing: referenced } = await objects.create();
	if (referenced === undefined) return 'it refuses further objects';
	return {
		learned: {
			name: resource.name,
			...{ collection, item, idField },
			...(envelope !== undefined && { envelope }),
			...(newId !== undefined && { createdByPut: true, newId }),
			fields: objects.fields,
			referenced: referenced.id,
			tracked: tracked.filter(isStable),
			...(changedByPut?.fields.length && { put: changedByPut }),
			...(changedByPatch?.fields.length && { patch: changedByPatch }),
			removes: removal !== undefined,
			...(list !== undefined && { list }),
			unique: await learnUnique(resource, objects, controls[0] as Thing),
			controls: controls.map(({ id }) => id),
		},
		missed: [...(put?.missed ?? []), ...(patch?.missed ?? [])],
	};
}

type WhenAbsent = LearnedChange['whenAbsent'];

/** Whether a deleted object is gone, and what a change does with it then. */
async function learnRemoval(
	resource: Resource,
	objects: Objects,
	changes: readonly (LearnedChange | undefined)[],
): Promise<readonly WhenAbsent[] | undefined> {
	const { thing } = await objects.create();
	if (thing === undefined) return undefined;
	const remove = async (): Promise<boolean> =>
		isOk(await objects.send('DELETE', objects.place.item, thing)) && (await objects.read(thing)) === null;
	if (!(await remove())) return undefined;
	const found: WhenAbsent[] = [];
	for (const [index, change] of changes.entries()) {
		found.push('refuses');
		if (change === undefined) continue;
		const method = index === 0 ? 'PUT' : 'PATCH';
		const n = objects.numbers.next();
		const body = bodyOfChange(change, objects.place, thing, pick(makeValues(objects.fields, n), change.fields), n);
		const { contentType } = (index === 0 ? resource.put : resource.patch) ?? {};
		if (!isOk(await objects.send(method, change.path, thing, body, contentType))) continue;
		found[index] = (await objects.read(thing)) === null ? 'ignores' : 'creates';
		if (found[index] === 'creates') await remove();
	}
	return found;
}

/** The path of the list, if it has each object once. */
async function learnList(
	{ list }: Resource,
	objects: Objects,
	controls: readonly Thing[],
	send: Send,
): Promise<string | undefined> {
	const { collection, idField } = objects.place;
	const size = list?.query.find(({ name }) => /^(limit|per_?page|page_?size|size|take)$/i.test(name));
	const path =
		size === undefined ? collection : `${collection}?${size.name}=${Math.min(size.schema.maximum ?? 1000, 1000)}`;
	const answer = await send({ method: 'GET', path });
	const ids = isOk(answer) ? itemsIn(answer.body)?.map((item) => String(pick(objectIn(item), [idField])[idField])) : [];
	return controls.every(({ id }) => ids?.filter((other) => other === id).length === 1) ? path : undefined;
}

/** Fields whose value is refused for a second object, although a new one is accepted. */
async function learnUnique({ create }: Resource, objects: Objects, first: Thing): Promise<readonly string[]> {
	const unique: string[] = [];
	for (const name of Object.keys(objects.fields)) {
		const value = first.sent[name];
		const isId = objects.place.newId !== undefined && name === objects.place.idField;
		if (value === undefined || isId || !isFreeText(create.body?.properties?.[name])) continue;
		const { status } = (await objects.create({ [name]: value })).answer;
		if ([400, 409, 422].includes(status as number) && isOk((await objects.create()).answer)) unique.push(name);
	}
	return unique;
}
