import { isSameJson, itemsIn, objectIn } from '../../../../harness/model/index.ts';
import { endsWithParameter, type Resource } from '../description/resources.ts';
import { isFreeText } from '../description/schema.ts';
import { bodyOfChange, type CreatedObject, type LearnedChange, type LearnedResource, pick } from '../learned.ts';
import { hasDistinctTexts, makeValues, type Recipes } from '../recipe.ts';
import { isOk, type SendApiRequest } from '../requests.ts';
import { learnChange } from './changes.ts';
import { learnCreation } from './creation.ts';
import type { Objects } from './objects.ts';
import { isServerError } from './retry.ts';
import { Skipped } from './skipped.ts';

export interface ResourceLessons {
	readonly learned: LearnedResource;
	/** The fields that changed together with another field, or with another object. */
	readonly disturbed: readonly string[];
}

/** The number of objects that show which fields a read returns as they were sent. */
const sampleCount = 3;

/** Learns what sequential requests do with the objects of a resource. Returns the reason if it cannot create one. */
export async function learnResource(
	resource: Resource,
	objects: Objects,
	known: Recipes,
	send: SendApiRequest,
): Promise<ResourceLessons | Skipped> {
	const problem = await learnCreation(resource, objects, known, send);
	if (problem !== undefined) return problem;
	const { samples, tracked } = await createSamples(objects);
	const [sample] = samples;
	if (sample === undefined || samples.length < sampleCount)
		return new Skipped('GET did not return the object that was just created');
	const { collection, item, idField, hasNumericIds, envelope, newId } = objects.location;
	const displaced = await displacedFields(objects, sample, tracked);
	const list = resource.list && (await learnList(resource, objects, send));
	const unique = await learnUnique(resource, objects, sample);
	const putPath = endsWithParameter(resource.put?.path ?? '') ? item : collection;
	const put = resource.put && (await learnChange(resource.put, putPath, objects, tracked));
	const patch = resource.patch && (await learnChange(resource.patch, item, objects, tracked));
	const removes = resource.remove !== undefined && (await createAndDelete(objects)) !== undefined;
	const changes = {
		...(put?.change && { put: removes ? await withWhenAbsent('PUT', put.change, objects) : put.change }),
		...(patch?.change && { patch: removes ? await withWhenAbsent('PATCH', patch.change, objects) : patch.change }),
	};
	const referenced = await objects.createVisible();
	if (referenced === undefined) return new Skipped('it refuses further objects');
	return {
		learned: {
			name: resource.name,
			route: resource.collection,
			collection,
			item,
			idField,
			hasNumericIds,
			...(envelope !== undefined && { envelope }),
			...(newId !== undefined && { createdByPut: true, newId }),
			fields: objects.fields,
			referenced: referenced.id,
			tracked,
			volatile: [],
			removes,
			unique,
			identifying: tracked.filter((name) => hasDistinctTexts(objects.fields[name])),
			...changes,
			...objects.responseForms(),
			...(list !== undefined && { list }),
		},
		disturbed: [...displaced, ...(put?.disturbed ?? []), ...(patch?.disturbed ?? [])],
	};
}

async function createSamples(objects: Objects) {
	const samples: CreatedObject[] = [];
	let tracked = Object.keys(objects.fields);
	for (let i = 0; i < sampleCount; i++) {
		const { answer, object } = await objects.create();
		const seen = object && (await objects.readUntil(object, Boolean, true));
		if (object === undefined || !seen) break;
		tracked = tracked.filter((name) => isSameJson(seen[name], object.sent[name]));
		samples.push(object);
		objects.successes.push(answer.body);
	}
	return { samples, tracked };
}

/** The numbers of an object that change when a new object takes them, as a rank or a priority does. */
async function displacedFields(
	objects: Objects,
	first: CreatedObject,
	tracked: readonly string[],
): Promise<readonly string[]> {
	const numbers = tracked.filter(
		(name) => objects.fields[name]?.kind === 'number' && name !== objects.location.idField,
	);
	if (numbers.length === 0) return [];
	const second = await objects.createVisible(pick(first.sent, numbers));
	const seen = second && (await objects.read(first));
	return seen ? numbers.filter((name) => seen[name] !== first.sent[name]) : [];
}

/** Returns an object that is gone after its DELETE; undefined if it stays. */
async function createAndDelete(objects: Objects, attempts = 4): Promise<CreatedObject | undefined> {
	const object = await objects.createVisible();
	if (object === undefined) return undefined;
	const answer = await objects.send('DELETE', objects.location.item, object);
	// A request that got a 5xx may have deleted the object, so a retry needs another one.
	if (isServerError(answer) && attempts > 1) return createAndDelete(objects, attempts - 1);
	if (!isOk(answer) || (await objects.readUntil(object, (reading) => reading === null)) !== null) return undefined;
	objects.successes.push(answer.body);
	return object;
}

/** Finds out what a change does to a deleted object. Without a response, it makes the most lenient assumption. */
async function withWhenAbsent(method: string, change: LearnedChange, objects: Objects): Promise<LearnedChange> {
	const object = await createAndDelete(objects);
	if (object === undefined) return { ...change, whenAbsent: 'creates' };
	const n = objects.numbers.next();
	const body = bodyOfChange(change, objects.location, object, pick(makeValues(objects.fields, n), change.fields), n);
	if (!isOk(await objects.retry(() => objects.send(method, change.path, object, body)))) return change;
	return { ...change, whenAbsent: (await objects.readUntil(object, Boolean)) === null ? 'ignores' : 'creates' };
}

/** The path of the list, with the largest page size. Undefined unless it returns objects with ids. */
async function learnList({ list }: Resource, objects: Objects, send: SendApiRequest): Promise<string | undefined> {
	const { collection, idField } = objects.location;
	const size = list?.query.find(({ name }) => /^(limit|per_?page|page_?size|size|take)$/i.test(name));
	const sized = size && `${collection}?${size.name}=${Math.min(size.schema.maximum ?? 1000, 1000)}`;
	for (const path of sized === undefined ? [collection] : [sized, collection]) {
		const answer = await send({ method: 'GET', path });
		const items = (isOk(answer) && itemsIn(answer.body)) || [];
		if (items.length > 0 && items.every((item) => idField in pick(objectIn(item), [idField]))) return path;
	}
	return undefined;
}

/** The fields whose value is refused for a second object, although a new value is accepted. */
async function learnUnique({ create }: Resource, objects: Objects, first: CreatedObject): Promise<readonly string[]> {
	const unique: string[] = [];
	for (const name of Object.keys(objects.fields)) {
		const value = first.sent[name];
		const isId = objects.location.newId !== undefined && name === objects.location.idField;
		if (value === undefined || isId || !isFreeText(create.body?.properties?.[name])) continue;
		const { status } = (await objects.create({ [name]: value })).answer;
		if ([400, 409, 422].includes(status as number) && isOk((await objects.create()).answer)) unique.push(name);
	}
	return unique;
}
