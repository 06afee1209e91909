import type { JsonValue } from '../../harness/model/index.ts';
import { isMap } from './written-values.ts';

/** `[f, key, value]`. A read may lack the value, and a fourth item is the version of the value. */
export type FormStep = readonly [f: string, key: JsonValue, ...rest: JsonValue[]];

/** The names of steps in Elle and Knossos, with the names that checkers use. */
const names: ReadonlyMap<JsonValue, string> = new Map([
	['r', 'r'],
	['read', 'r'],
	['w', 'w'],
	['write', 'w'],
	['append', 'append'],
	['add', 'add'],
]);

/**
 * Returns the steps of a transaction, or undefined if the value is not one. A transaction is a list of steps. It may
 * be in a map beside other fields, such as a version, if no other field could be a list of steps.
 */
export function stepsIn(value: JsonValue): readonly FormStep[] | undefined {
	const [list, ...others] = isMap(value) ? Object.values(value).filter(hasLists) : [value];
	if (!Array.isArray(list) || others.length > 0 || !list.every(isStep)) return undefined;
	return list.map(([f, key, ...rest]) => [names.get(f)!, key, ...rest]);
}

function hasLists(value: JsonValue): boolean {
	return Array.isArray(value) && value.some(Array.isArray);
}

function isStep(step: JsonValue): boolean {
	return Array.isArray(step) && names.has(step[0]) && step.length >= 2 && step.length <= 4;
}
