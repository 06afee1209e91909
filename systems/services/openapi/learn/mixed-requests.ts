import { type Fields, fieldsIn, type Invocation, isSameJson, type Random } from '../../../../harness/model/index.ts';
import { changeOf, changesOf, effectOn } from '../invocations.ts';
import type { CreatedObject, LearnedRules } from '../learned.ts';
import { isOk } from '../requests.ts';
import type { Objects } from './objects.ts';
import { isServerError } from './retry.ts';

/** The number of requests for each of the objects. */
const requestCounts = [2, 4, 6, 10];

/** An object as it should be after some requests. */
interface Expected {
	readonly fields: Fields;
	/** What it is if rejected requests have an effect too. Such a field stays tracked, because it is for the checker to judge. */
	readonly withRejected: Fields;
}

/**
 * Sends the same mix of requests as the clients later, but one at a time. Returns the fields that do not end as requested: an order that
 * is paid may ignore a new address. Each object is read only at the end, so that no cache holds it.
 */
export async function fieldsBrokenByMix(
	rules: LearnedRules,
	objects: Objects,
	random: Random,
): Promise<readonly string[]> {
	const { resource, effects } = rules;
	if (objects.isAsynchronous || changesOf(resource).length + effects.length === 0) return [];
	const broken: string[] = [];
	for (const count of requestCounts) {
		const object = await objects.createVisible();
		let expected: Expected | undefined = object && { fields: object.sent, withRejected: object.sent };
		for (let i = 0; i < count && object && expected; i++)
			expected = await sendOne(rules, object, expected, objects, random);
		const seen = object && expected && (await objects.read(object));
		if (seen && expected) broken.push(...unexplainedFields(resource.tracked, seen, expected));
	}
	return broken;
}

function unexplainedFields(names: readonly string[], seen: Fields, { fields, withRejected }: Expected): string[] {
	return names.filter((name) => !isSameJson(seen[name], fields[name]) && !isSameJson(seen[name], withRejected[name]));
}

/** Sends one request. Returns undefined if its outcome is unknown. */
async function sendOne(
	{ resource, effects }: LearnedRules,
	object: CreatedObject,
	before: Expected,
	objects: Objects,
	random: Random,
): Promise<Expected | undefined> {
	const chosen = random.pick([...changesOf(resource), ...effects]);
	const n = objects.numbers.next();
	const { f, key, value }: Invocation =
		'sign' in chosen ? effectOn(chosen, object, n, random) : changeOf(chosen, resource, object, n, random);
	const answer = await objects.send(f, String(key), object, value === null ? undefined : (value as Fields));
	if (typeof answer.status !== 'number' || answer.status === 202 || isServerError(answer)) return undefined;
	const sent = fieldsIn(value, chosen.envelope);
	const applied = (fields: Fields, times: number): Fields => {
		if (!('sign' in chosen)) return { ...fields, ...sent };
		const amount = chosen.amount === undefined ? 1 : Number(sent[chosen.amount]);
		return { ...fields, [chosen.field]: Number(fields[chosen.field]) + chosen.sign * amount * times };
	};
	return {
		fields: isOk(answer) ? applied(before.fields, 1) : before.fields,
		withRejected: applied(before.withRejected, 1 + (answer.rejections ?? 0)),
	};
}
