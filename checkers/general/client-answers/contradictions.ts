import type { JsonValue } from '../../../harness/model/index.ts';
import { isNumeral } from '../../forms/numerals.ts';
import { canonical } from '../../shared/canonical.ts';

/** Returns a text that identifies a value. A client that repeats 5 as "5" does not contradict it. */
export function identityOf(value: JsonValue): string {
	return isNumeral(value) ? value : canonical(value);
}

export function isSameValue(a: JsonValue, b: JsonValue): boolean {
	return identityOf(a) === identityOf(b);
}

/**
 * Whether a client answered `cas [old, new]` with another pair. The answer must repeat one half: otherwise it may be something
 * else, such as a version.
 */
export function isOtherPair(asked: JsonValue, answered: JsonValue): boolean {
	const request = partsOf(asked);
	const reply = partsOf(answered);
	if (request?.length !== 2 || reply?.length !== 2) return false;
	const repeated = request.filter((part, i) => isSameValue(part, reply[i] as JsonValue)).length;
	return repeated === 1 && !isSameValue(request[0] as JsonValue, request[1] as JsonValue);
}

/** The items of a list, or the values of a map in the order of its fields. */
function partsOf(value: JsonValue): readonly JsonValue[] | undefined {
	if (typeof value !== 'object' || value === null) return undefined;
	if (Array.isArray(value)) return value;
	return Object.entries(value)
		.sort(([a], [b]) => (a < b ? -1 : 1))
		.map(([, part]) => part);
}

/**
 * Whether a transaction was answered with a different value for one of its writes. Reads are filled in, and a message gets its offset:
 * `["send", "k1", 10]` becomes `["send", "k1", [0, 10]]`.
 */
export function isOtherTransaction(asked: JsonValue, answered: JsonValue): boolean {
	if (!Array.isArray(asked) || !Array.isArray(answered) || asked.length !== answered.length) return false;
	return asked.some((step: JsonValue, i) => isOtherStep(step, answered[i] as JsonValue));
}

function isOtherStep(asked: JsonValue, answered: JsonValue): boolean {
	if (!Array.isArray(asked) || !Array.isArray(answered) || asked.length < 3 || answered.length < 3) return false;
	const [f, key, value] = asked as JsonValue[];
	const [otherF, otherKey, other] = answered as JsonValue[];
	const isSameStep = f === otherF && isSameValue(key as JsonValue, otherKey as JsonValue);
	if (!isSameStep || /^r(?:ead)?$|^poll$/.test(String(f)) || value === null || other === null) return false;
	const repeated = Array.isArray(other) && !Array.isArray(value) ? other : [other];
	return !repeated.some((part) => isSameValue(part as JsonValue, value as JsonValue));
}
