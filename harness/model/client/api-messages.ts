import type { JsonValue } from '../support/json.ts';

/** Whether an operation is an HTTP request: `PUT` with the path `/items/3` as its key. */
export function isRequest(f: string, key: JsonValue | undefined): key is string {
	return /^[A-Z]{3,7}$/.test(f) && typeof key === 'string' && key.startsWith('/');
}

/** The fields of a JSON object. */
export type Fields = { readonly [field: string]: JsonValue };

/** Whether a value is an object, and neither a list nor null. */
export function isFields(value: JsonValue | undefined): value is Fields {
	return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/**
 * Unwraps the object in a response from its envelope: `{"article": {…}}`, `{"data": {…}, "meta": …}`,
 * `{"status": "ok", "note": {…}}`.
 */
export function objectIn(body: JsonValue): JsonValue {
	if (!isFields(body)) return body;
	const [first, ...others] = Object.values(body);
	const [content, ...more] = Object.keys(body).filter((name) => !envelopeFields.test(name));
	const wrapped = content !== undefined && more.length === 0 ? body[content] : undefined;
	const inner = others.length === 0 ? first : (body['data'] ?? wrapped);
	return isFields(inner) ? inner : body;
}

/** The fields of the object in a response body; none if the body has no object. */
export function responseIn(body: JsonValue): Fields {
	const object = objectIn(body);
	return isFields(object) ? object : {};
}

/** Fields that describe a response, and not the object in it. */
const envelopeFields = /^(status|status_?code|success|ok|code|message|msg|errors?|meta|timestamp)$/i;

/** The id in the response to a create request: a field, the last segment of `Location`, or the body itself. */
export function createdId(
	{ idField }: { readonly idField: string },
	body: JsonValue,
	sent: Fields,
): string | undefined {
	const object = objectIn(body);
	const id = isFields(object) ? (object[idField] ?? sent[idField]) : (object ?? sent[idField]);
	if (typeof id === 'number') return String(id);
	return typeof id === 'string' && id !== '' ? id.split('/').findLast(Boolean) : undefined;
}

/** `3` in `/items/3`, for the template `/items/{}`; undefined for another path. */
export function idInPath(path: string, template: string): string | undefined {
	const [before = '', after = ''] = template.split('{}');
	if (!template.includes('{}') || !path.startsWith(before) || !path.endsWith(after)) return undefined;
	const id = path.slice(before.length, path.length - after.length);
	return id === '' || /[/?]/.test(id) ? undefined : decodeURIComponent(id);
}

/** The objects in the response to a list request: an array, or an object that wraps one. */
export function itemsIn(body: JsonValue): readonly JsonValue[] | undefined {
	if (Array.isArray(body)) return body;
	if (!isFields(body)) return undefined;
	const values = Object.values(body);
	return (
		(values.find(Array.isArray) as JsonValue[] | undefined) ?? values.map(itemsIn).find((items) => items !== undefined)
	);
}

/** The fields of a request body, without its envelope. */
export function fieldsIn(body: JsonValue, envelope: string | undefined): Fields {
	const fields = envelope !== undefined && isFields(body) ? body[envelope] : body;
	return isFields(fields) ? fields : {};
}

/**
 * The shape of a response body: the names and types of the fields around the object, and the values of its flags.
 * `{"ok": false}` has a different shape than `{"ok": true}`, while all objects of a resource have the same one.
 *
 * @param objectFields the fields that mark an object of the resource
 */
export function formOf(body: JsonValue, objectFields: readonly string[]): string {
	if (!isFields(body)) return typeof body === 'boolean' || body === null ? String(body) : typeof body;
	if (objectIn(body) === body && objectFields.some((name) => name in body)) return 'object';
	const fields = Object.entries(body).map(
		([name, value]) => `${name}: ${isFields(value) ? 'object' : formOf(value, [])}`,
	);
	return `{${fields.sort().join(', ')}}`;
}

const accepted = '202 Accepted';

/** The result of a request that got status 202: the service has not promised any effect yet (RFC 9110, section 15.3.3). */
export function acceptedResult(body: JsonValue): JsonValue {
	return { [accepted]: body };
}

/** Whether the result of a request is an `acceptedResult`. */
export function isAcceptedResult(result: JsonValue): result is Fields {
	return isFields(result) && accepted in result;
}

/** The response body in the result of a successful request. */
export function bodyIn(result: JsonValue): JsonValue {
	return isAcceptedResult(result) ? (result[accepted] ?? null) : result;
}
