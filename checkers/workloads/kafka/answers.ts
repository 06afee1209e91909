import { type HistoryColumns, type JsonValue, truncate, UsageError } from '../../../harness/model/index.ts';

/** Offsets by key. */
export type Offsets = { readonly [key: string]: number };

/** `[offset, message]` */
export type OffsetAndMessage = readonly [offset: number, message: JsonValue];

/** A successful poll: its request and its result. */
export interface Poll {
	/** The index of its invocation. */
	readonly invoked: number;
	readonly process: number;
	/** The first requested offset, by key. */
	readonly from: Offsets;
	readonly records: { readonly [key: string]: readonly OffsetAndMessage[] };
	/** The node that was asked, for a `final-poll`. */
	readonly node: string | undefined;
}

/** Reads a poll from the columns. There are too many polls to keep an object for each. */
export function pollAt(columns: HistoryColumns, invoked: number): Poll {
	const input = columns.value(invoked);
	const isFinal = columns.functions[columns.functionIds[invoked]!] === 'final-poll';
	const { node, offsets } = isFinal ? fieldsOf(input, invoked) : { node: undefined, offsets: input };
	return {
		invoked,
		process: columns.processes[invoked]!,
		from: fieldsOf(offsets ?? null, invoked) as Offsets,
		records: fieldsOf(columns.value(columns.partners[invoked]!), invoked) as Poll['records'],
		node: isFinal ? String(node) : undefined,
	};
}

/** The records that a poll returned for one key. Throws a `UsageError` if they have another shape. */
export function pairsOf(records: JsonValue, invoked: number): readonly OffsetAndMessage[] {
	if (Array.isArray(records) && records.every(isPair)) return records;
	throw new UsageError(
		`Expected a poll to return a list of [offset, message] for each key, got ${truncate(JSON.stringify(records), 200)} at index ${invoked}`,
	);
}

function isPair(record: JsonValue): record is OffsetAndMessage {
	return Array.isArray(record) && record.length >= 2 && typeof record[0] === 'number';
}

/** The offset of a successful send. Its value is `[offset, message]`. */
export function sentOffset(output: JsonValue, invoked: number): number {
	const offset = Array.isArray(output) ? output[0] : undefined;
	if (typeof offset === 'number') return offset;
	throw new UsageError(
		`Expected a send to return [offset, message], got ${JSON.stringify(output)} at index ${invoked}`,
	);
}

export function fieldsOf(value: JsonValue, invoked: number): { readonly [field: string]: JsonValue } {
	if (value === null) return {};
	if (typeof value === 'object' && !Array.isArray(value)) return value as { readonly [field: string]: JsonValue };
	throw new UsageError(`Expected values by key, got ${JSON.stringify(value)} at index ${invoked}`);
}
