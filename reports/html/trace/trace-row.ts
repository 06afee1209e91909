import type { JsonValue } from '../../../harness/model/index.ts';
import { isClient } from '../../../harness/model/node/message.ts';
import { truncate } from '../../../harness/model/secrets/mask-text.ts';
import { escapeControl } from '../../text/format-value.ts';

/** The fields of a line in `trace.jsonl.gz` that the page uses. */
export interface TraceRow {
	readonly time: number;
	readonly kind: string;
	readonly src?: string;
	readonly dest?: string;
	readonly node?: string;
	readonly body?: { readonly type?: JsonValue; readonly [field: string]: JsonValue | undefined };
	readonly detail?: JsonValue;
	/** The condition of a clock or a link, in the real runtimes. */
	readonly condition?: JsonValue;
}

/** Returns undefined for a line that is not an event of a node or of the network. */
export function parseRow(line: string): TraceRow | undefined {
	const row = JSON.parse(line) as Partial<TraceRow>;
	return typeof row.time === 'number' && typeof row.kind === 'string' ? (row as TraceRow) : undefined;
}

/** `n10` comes after `n9`, and nodes before clients. */
export function byName(a: string, b: string): number {
	return Number(isClient(a)) - Number(isClient(b)) || a.localeCompare(b, 'en', { numeric: true });
}

/** The reported state of a node. */
export type ReportedNodeState = { readonly [field: string]: JsonValue };

/** Merges a change into a state. A trace contains only changes; a starting node reports its whole state. */
export function withNews(state: ReportedNodeState, detail: JsonValue | undefined): ReportedNodeState {
	if (typeof detail !== 'object' || detail === null || Array.isArray(detail)) return state;
	return { ...state, ...(detail as ReportedNodeState) };
}

/** The known part of a state: role and term. */
export function partOf({ role, term, ballot, epoch }: ReportedNodeState): {
	readonly role: string;
	readonly reign: number | null;
} {
	const reign = [term, ballot, epoch].find((one) => typeof one === 'number');
	return { role: typeof role === 'string' ? escapeControl(truncate(role, 60)) : '', reign: reign ?? null };
}
