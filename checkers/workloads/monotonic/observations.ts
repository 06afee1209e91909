import type { History, JsonValue, Operation } from '../../../harness/model/index.ts';

/** A value that an operation saw at a time of the database's clock. */
export interface Observation {
	readonly operation: Operation;
	readonly value: number;
	/** Undefined if the client did not record it. */
	readonly time: JsonValue | undefined;
}

/** A row of a table that was read as a whole. */
export interface MonotonicRow {
	readonly value: number;
	readonly time: JsonValue | undefined;
}

type Fields = { readonly [field: string]: JsonValue };

/** `[time, value]`, `{val, sts}`, or a number. Undefined for anything else. */
export function rowOf(value: JsonValue): MonotonicRow | undefined {
	if (typeof value === 'number') return { value, time: undefined };
	if (Array.isArray(value)) {
		const [time, own] = value as readonly JsonValue[];
		return value.length === 2 && typeof own === 'number' ? { value: own, time } : undefined;
	}
	if (typeof value !== 'object' || value === null) return undefined;
	const { val, value: named = val, sts, ts = sts, time = ts } = value as Fields;
	return typeof named === 'number' ? { value: named, time } : undefined;
}

/** The rows of a read of a whole table. Undefined for other operations. */
export function tableOf({ output }: Operation): readonly MonotonicRow[] | undefined {
	if (!Array.isArray(output) || output.length === 0) return undefined;
	const items = output as readonly JsonValue[];
	if (!items.every((item) => typeof item === 'object' && item !== null)) return undefined;
	const rows = items.flatMap((item) => rowOf(item) ?? []);
	return rows.length === items.length ? rows : undefined;
}

/** All successful operations that saw one value. */
export function observationsIn(history: History): readonly Observation[] {
	return [...history.operations()].flatMap((operation) => {
		const row = operation.type === 'ok' && tableOf(operation) === undefined ? rowOf(operation.output) : undefined;
		return row === undefined ? [] : [{ operation, ...row }];
	});
}
