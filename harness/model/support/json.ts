/**
 * A value that survives `JSON.parse(JSON.stringify(value))` unchanged. Declare such data with `type`: TypeScript does
 * not let you assign an `interface` to it.
 */
export type JsonValue =
	null | boolean | number | string | readonly JsonValue[] | { readonly [field: string]: JsonValue };

/** `T` with `never` in the place of everything that JSON cannot hold, such as a function, a `Map` or a `bigint`. */
type JsonParts<T> = T extends JsonValue
	? T
	: T extends (...parameters: never) => unknown
		? never
		: T extends object
			? { readonly [Name in keyof T]: JsonParts<T[Name]> }
			: never;

/**
 * Returns the value itself as a `JsonValue`, which TypeScript does not allow for an interface. Unlike a cast, it does not compile for
 * a type with parts that are not JSON.
 */
export function asJson<T>(value: T & JsonParts<T>): JsonValue {
	return value;
}

/** The type of the first part of a value that JSON cannot hold, such as `Map`, `Date` or `bigint`; undefined if there is none. */
export function typeOutsideJson(value: unknown): string | undefined {
	if (typeof value !== 'object')
		return ['bigint', 'function', 'symbol'].includes(typeof value) ? typeof value : undefined;
	if (value === null) return undefined;
	const tag = Object.prototype.toString.call(value).slice('[object '.length, -1);
	if (tag !== 'Object' && tag !== 'Array') return tag;
	return Object.values(value)
		.map(typeOutsideJson)
		.find((type) => type !== undefined);
}

/**
 * Whether two values are the same JSON data. The order of fields has no meaning, and an undefined field counts as missing.
 * Much faster than a comparison of texts: invariants compare every log entry of every node.
 */
export function isSameJson(a: JsonValue | undefined, b: JsonValue | undefined): boolean {
	if (a === b) return true;
	if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
	if (Array.isArray(a) !== Array.isArray(b)) return false;
	const left = a as Fields;
	const right = b as Fields;
	for (const name in left) if (!isSameJson(left[name], right[name])) return false;
	for (const name in right) if (left[name] === undefined && right[name] !== undefined) return false;
	return true;
}

/**
 * JSON with sorted keys: two values serialize to the same string if and only if they are equal. Use it for map keys.
 */
export function canonicalJson(value: JsonValue): string {
	return JSON.stringify(value, sortFields);
}

/** Returns a copy in which `map` has replaced each string, but no field name. */
export function mapStrings(value: JsonValue, map: (text: string) => string): JsonValue {
	if (typeof value === 'string') return map(value);
	if (typeof value !== 'object' || value === null) return value;
	if (Array.isArray(value)) return value.map((item) => mapStrings(item, map));
	return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, mapStrings(field, map)]));
}

type Fields = { readonly [name: string]: JsonValue | undefined };

function sortFields(_: string, value: JsonValue): JsonValue {
	if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
	return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}
