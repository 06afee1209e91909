import { UsageError } from '../support/errors.ts';
import type { JsonValue } from '../support/json.ts';
import { type EventColumns, eventTypes } from './event-columns.ts';
import type { History } from './history.ts';
import { parseMapRules } from './map-rules.ts';
import type { MapFunction, MappedOperation, OperationMap, UnmappedOperation } from './operation-map.ts';

/** Positions in `eventTypes`. */
const INVOKE = 0;
const INFO = 3;

/**
 * Returns a copy of the history with a map applied to each operation. The events keep their indices. Throws a
 * `UsageError` if the map is malformed, names a function that the history lacks, or throws.
 *
 * ```ts
 * mapHistory(history, 'swap=cas,cas:conflict=false,cas:ok=true');
 * ```
 */
export function mapHistory(history: History, map: OperationMap): History {
	return history.revised((columns) => {
		let process = columns.processes.reduce((last, one) => Math.max(last, one), 0);
		mapOperations(columns, map, (invocation) => {
			process++;
			columns.processes[invocation] = process;
			columns.processes[columns.partners[invocation]!] = process;
		});
	});
}

/**
 * Applies a map in place.
 *
 * @param setAside moves an operation whose outcome became unknown to a new process, because no process continues after `info`
 */
export function mapOperations(columns: EventColumns, map: OperationMap, setAside: (invocation: number) => void): void {
	const mapOne = typeof map === 'string' ? parseMapRules(map).forFunctions(columns.functions) : map;
	for (let invocation = 0; invocation < columns.length; invocation++) {
		if (columns.types[invocation] !== INVOKE) continue;
		const { f, key, input, output, type } = call(mapOne, operationAt(columns, invocation));
		const completion = columns.partners[invocation]!;
		for (const event of completion === -1 ? [invocation] : [invocation, completion]) {
			if (f !== undefined) columns.setFunction(event, f);
			if (key !== undefined) columns.setKey(event, key);
		}
		if (input !== undefined) columns.setValue(invocation, input);
		if (completion === -1) continue;
		if (output !== undefined) columns.setValue(completion, output);
		if (type === 'info' && columns.types[completion] !== INFO) setAside(invocation);
		if (type !== undefined) columns.types[completion] = eventTypes.indexOf(type);
	}
	columns.dropUnusedFunctions();
}

function operationAt(columns: EventColumns, invocation: number): UnmappedOperation {
	const { process, f, key = null, value: input } = columns.event(invocation);
	const partner = columns.partners[invocation]!;
	const { type, value, error } = partner === -1 ? ({ type: 'info', value: null } as const) : columns.event(partner);
	return { process, f, key, input, output: value, type: type as UnmappedOperation['type'], error };
}

function call(map: MapFunction, operation: UnmappedOperation): MappedOperation {
	let mapped: unknown;
	try {
		mapped = map(operation) ?? {};
	} catch (cause) {
		throw new UsageError(`The map function failed for ${JSON.stringify(operation)}: ${String(cause)}`, { cause });
	}
	if (isMapped(mapped, operation)) return mapped;
	const got = mapped instanceof Promise ? 'a promise' : JSON.stringify(mapped);
	throw new UsageError(
		'Expected the map function to return undefined, or JSON with the fields to change ' +
			`({ f, key, input, output, type: 'ok' | 'fail' | 'info' }), got ${got} for ${JSON.stringify(operation)}`,
	);
}

/** The result may repeat `process` and `error`, so that `{ ...operation, output }` works. */
function isMapped(value: unknown, operation: UnmappedOperation): value is MappedOperation {
	if (!isPlainObject(value)) return false;
	const { f = '', type = 'ok', key, input, output } = value;
	return (
		Object.keys(value).every((name) => Object.hasOwn(operation, name)) &&
		typeof f === 'string' &&
		(type === 'ok' || type === 'fail' || type === 'info') &&
		[key, input, output].every((one) => one === undefined || isJson(one))
	);
}

/** NaN, the usual result of a wrong conversion, would be judged as a value that was never written. */
function isJson(value: unknown): value is JsonValue {
	if (Array.isArray(value)) return value.every(isJson);
	if (isPlainObject(value)) return Object.values(value).every(isJson);
	return value === null || typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value);
}

function isPlainObject(value: unknown): value is { readonly [name: string]: unknown } {
	return Object.prototype.toString.call(value) === '[object Object]';
}
