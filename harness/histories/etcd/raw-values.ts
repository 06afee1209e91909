import type { JsonValue } from '../../model/index.ts';

/** A JSON object of etcd's robustness tests. */
export type EtcdFields = { readonly [name: string]: JsonValue };

/** Values of at least this many bytes are recorded as a hash, except in transaction requests. */
const hashedBytesMin = 20;

export function isFields(value: JsonValue | undefined): value is EtcdFields {
	return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** The objects of a list, which Go writes as null if it is empty. */
export function listOf(value: JsonValue | undefined): readonly EtcdFields[] {
	return Array.isArray(value) ? value.filter(isFields) : [];
}

export function textOf(value: JsonValue | undefined): string {
	return typeof value === 'string' ? value : '';
}

/** Undefined for 0 and a missing number, because Go does not distinguish them. */
export function numberOf(value: JsonValue | undefined): number | undefined {
	return typeof value === 'number' && value !== 0 ? value : undefined;
}

/** The text of a value, or `#` and the hash of a long one. */
export function valueIn(value: JsonValue | undefined): JsonValue {
	if (!isFields(value)) return value ?? '';
	const hash = numberOf(value['Hash']);
	if (hash !== undefined) return `#${hash}`;
	const text = textOf(value['Value']);
	const bytes = Buffer.from(text);
	return bytes.length < hashedBytesMin ? text : `#${hashOf(bytes)}`;
}

/** 32-bit FNV-1a, as the tests compute it. */
function hashOf(bytes: Uint8Array): number {
	let hash = 0x811c9dc5;
	for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x01000193);
	return hash >>> 0;
}
