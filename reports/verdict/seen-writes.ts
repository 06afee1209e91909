import type { CycleEdge, JsonValue, Operation } from '../../harness/model/index.ts';
import { formatValue } from '../text/format-value.ts';
import { type LabeledStep, type LabelPart, stepsOf } from '../text/transaction-label.ts';
import type { TransactionCycle } from './cycle.ts';

/** A write of one transaction, and what another transaction read in its place. */
export interface SeenWrite {
	/** Indices of transactions in the cycle. */
	readonly writer: number;
	readonly reader: number;
	/** `append 64 to l0` */
	readonly write: string;
	/** `read l0 → … 60, 64`. The part that the write added is marked. */
	readonly read: readonly LabelPart[];
	readonly isSeen: boolean;
}

/** The number of elements of a list that are shown before the one in question. */
const beforeMax = 2;

/** What the transactions of a cycle saw of each other, in the order of their reads. */
export function seenWrites({ transactions, edges }: TransactionCycle): readonly SeenWrite[] {
	const rows = edges.flatMap(({ type, key }, from) => {
		const to = (from + 1) % edges.length;
		if (key === undefined || (type !== 'wr' && type !== 'rw')) return [];
		const [writer, reader] = type === 'wr' ? [from, to] : [to, from];
		const row = rowOf(transactions[writer]!, transactions[reader]!, { type, key });
		return row === undefined ? [] : [{ writer, reader, ...row }];
	});
	return rows.sort((a, b) => a.reader - b.reader || a.position - b.position).map(({ position: _, ...row }) => row);
}

/** Returns undefined if the steps are not recorded in the usual form. */
function rowOf(writer: Operation, reader: Operation, { type, key }: Pick<CycleEdge, 'type' | 'key'>) {
	const isAbout = ([, name]: LabeledStep): boolean => JSON.stringify(name) === JSON.stringify(key);
	const written = stepsOf(writer)?.findLast((step) => isAbout(step) && !isRead(step));
	if (written === undefined) return undefined;
	const [f, , value = null] = written;
	const isSeen = type === 'wr';
	const steps = stepsOf(reader) ?? [];
	const position = steps.findIndex((step) => isAbout(step) && isRead(step) && shows(step[2], value) === isSeen);
	if (position === -1) return undefined;
	const verb = f === 'w' ? 'write' : f;
	return {
		write: `${verb} ${formatValue(value)} to ${formatValue(key ?? null)}`,
		read: [same(`read ${formatValue(key ?? null)} → `), ...resultParts(steps[position]![2] ?? null, value)],
		isSeen,
		position,
	};
}

function isRead([f]: LabeledStep): boolean {
	return f === 'r' || f === 'read';
}

function shows(result: JsonValue | undefined, value: JsonValue): boolean {
	return Array.isArray(result) ? result.includes(value) : result === value;
}

/** A value, or the part of a list around an element; its end if the element is missing. */
function resultParts(result: JsonValue, value: JsonValue): readonly LabelPart[] {
	if (!Array.isArray(result)) return [{ text: formatValue(result), differs: result === value }];
	if (result.length === 0) return [same('nothing')];
	const found = result.indexOf(value);
	const end = found === -1 ? result.length : found;
	const begin = Math.max(0, end - beforeMax);
	const before = [...(begin > 0 ? ['…'] : []), result.slice(begin, end).map(formatValue).join(', ')].join(' ').trim();
	if (found === -1) return [same(before)];
	return [
		...(before === '' ? [] : [same(`${before}, `)]),
		{ text: formatValue(value), differs: true },
		...(found < result.length - 1 ? [same(', …')] : []),
	];
}

function same(text: string): LabelPart {
	return { text, differs: false };
}
