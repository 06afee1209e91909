import type { JsonValue } from '../../model/index.ts';

/** An object that is being filled from a file. */
export type ParsedFields = { [name: string]: JsonValue };

/** Adds a field with any name, even `__proto__`. Returns false if the name exists. */
export function addField(fields: ParsedFields, name: string, value: JsonValue): boolean {
	if (Object.hasOwn(fields, name)) return false;
	if (name === '__proto__') {
		Object.defineProperty(fields, name, { value, configurable: true, enumerable: true, writable: true });
	} else fields[name] = value;
	return true;
}
