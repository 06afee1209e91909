import type { FaultData, OperationData } from '../../report-data.ts';
import { isIn } from '../../trace/select-parts.ts';
import type { MessageData, NodeEventData, TraceData } from '../../trace/trace-data.ts';

/** The selected part of a trace. */
export interface TraceSelection {
	/** Indices of participants. */
	readonly participants: ReadonlySet<number>;
	/** Types of messages that are hidden. */
	readonly hiddenTypes: ReadonlySet<string>;
	/** Shows only these messages, and the events of nodes that matter for any anomaly. */
	readonly isRelated?: ((message: MessageData) => boolean) | undefined;
	readonly faults: readonly FaultData[];
	/** Operations to show directly, because the trace lacks their messages. */
	readonly operations: readonly OperationData[];
}

/** One row of the diagram. */
export type DiagramEntry =
	/** An event at one lifeline. */
	| { readonly kind: 'send'; readonly time: number; readonly message: MessageData }
	| { readonly kind: 'arrive'; readonly time: number; readonly message: MessageData }
	| { readonly kind: 'event'; readonly time: number; readonly event: NodeEventData }
	/** An operation of the anomaly whose messages are not in the trace. */
	| { readonly kind: 'operation'; readonly time: number; readonly operation: OperationData }
	/** A fault begins or ends. */
	| { readonly kind: 'fault'; readonly time: number; readonly fault: FaultData; readonly begins: boolean }
	/** The page does not contain what happened until `to`. */
	| { readonly kind: 'gap'; readonly time: number; readonly to: number };

/** The number of entries on one page of the diagram. */
export const entriesMax = 90;

/** The events of nodes show these faults. */
const shownByNodes: readonly string[] = ['crash', 'crash-loop', 'pause'];

/** All selected entries in time order. Simultaneous ones keep the order of the trace. */
export function entriesOf(trace: TraceData, shown: TraceSelection): readonly DiagramEntry[] {
	const { messages, events, parts } = trace;
	const { participants, hiddenTypes, isRelated, faults, operations } = shown;
	const entries: DiagramEntry[] = parts
		.slice(1)
		.map(([to], i) => ({ kind: 'gap', time: (parts[i] as [number, number])[1], to }));
	for (const operation of operations) {
		entries.push({ kind: 'operation', time: operation.completedAt ?? operation.invokedAt, operation });
	}
	for (const fault of faults) {
		if (shownByNodes.includes(fault.kind)) continue;
		for (const [time, begins] of [[fault.from, true] as const, [fault.to ?? -1, false] as const]) {
			if (isIn(parts, time)) entries.push({ kind: 'fault', time, fault, begins });
		}
	}
	for (const event of events) {
		const isShown = participants.has(event.node) && (isRelated === undefined || isImportant(event));
		if (isShown) entries.push({ kind: 'event', time: event.time, event });
	}
	for (const message of messages) {
		const { src, dest, type, sentAt, arrivedAt, again } = message;
		if (!participants.has(src) || !participants.has(dest) || hiddenTypes.has(type)) continue;
		if (isRelated?.(message) === false) continue;
		if (!again) entries.push({ kind: 'send', time: sentAt, message });
		if (arrivedAt !== null) entries.push({ kind: 'arrive', time: arrivedAt, message });
	}
	return entries.sort((a, b) => a.time - b.time);
}

/** A node started, stopped or began to lead. */
function isImportant({ kind, text }: NodeEventData): boolean {
	return kind === 'state' ? /^(?:leader|coordinator|primary)\b/.test(text) : kind !== 'log';
}

/** A message on a page. Rows are counted from the top of the page, and may lie outside. */
export interface Arrow {
	readonly message: MessageData;
	readonly from: number;
	/** The row where it arrives. If it was lost or is still in transit, one row below the row where it was sent. */
	readonly to: number;
}

/** The arrows of the entries from `first` on. */
export function arrowsOf(entries: readonly DiagramEntry[], first: number): readonly Arrow[] {
	const rows = new Map<MessageData, { sent?: number; arrived?: number }>();
	for (const [row, entry] of entries.entries()) {
		if (entry.kind !== 'send' && entry.kind !== 'arrive') continue;
		const own = rows.get(entry.message) ?? {};
		rows.set(entry.message, entry.kind === 'send' ? { ...own, sent: row } : { ...own, arrived: row });
	}
	const arrows: Arrow[] = [];
	for (const [message, { sent, arrived }] of rows) {
		// A duplicate starts with the original, which was sent earlier.
		const from = sent ?? indexAt(entries, message.sentAt);
		const to = arrived ?? from + 1;
		if (to < first || from >= first + entriesMax) continue;
		arrows.push({ message, from: from - first, to: to - first });
	}
	return arrows;
}

/** The index of the first entry at or after a time, by binary search; the number of entries if there is none. */
export function indexAt(entries: readonly DiagramEntry[], time: number): number {
	let low = 0;
	let high = entries.length;
	while (low < high) {
		const middle = (low + high) >> 1;
		if (entries[middle]!.time < time) low = middle + 1;
		else high = middle;
	}
	return low;
}

/** The time of the entry that is nearest to a time; `undefined` if there is no entry. */
export function nearestTime(entries: readonly DiagramEntry[], time: number): number | undefined {
	const after = indexAt(entries, time);
	const before = entries[after - 1]?.time;
	const next = entries[after]?.time;
	if (before === undefined || next === undefined) return before ?? next;
	return time - before < next - time ? before : next;
}

/** All types of messages, the most frequent first. Pure transport packets come last. */
export function typesIn({ messages, packetTypes }: TraceData): readonly (readonly [type: string, count: number])[] {
	const counts = new Map<string, number>();
	for (const { type } of messages) counts.set(type, (counts.get(type) ?? 0) + 1);
	const rank = (type: string): number => Number(packetTypes.includes(type));
	return [...counts].sort(([one, a], [other, b]) => rank(one) - rank(other) || b - a);
}
