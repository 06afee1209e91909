import { countOf } from '../../../harness/model/support/words.ts';
import { isDoubled } from '../../shared/is-doubled.ts';
import { addedBy } from '../counter-amount.ts';
import { isCrashed, NONE, type OperationTable } from '../table/operations.ts';
import { candidates } from './candidates.ts';
import type { Diagnose, Diagnosis, OperationNarrator } from './diagnosis.ts';

/** The number of later reads that are examined for a missing addition, from the last one. */
const laterReadsMax = 100;

/** Finds a read of a counter with a value that is too high or too low for any choice of the concurrent additions. */
export const diagnoseCounter: Diagnose = (table, initial, narrator, suspects) => {
	for (const read of candidates(table, suspects, ['read'])) {
		const value = table.values.value(table.output[read]!);
		if (typeof value !== 'number') continue;
		const { least, most } = boundsAround(read, table, initial as number);
		if (value > most) return tooMuch(read, value, most, initial as number, { table, narrator });
		if (value < least) return tooLittle(read, value, least, initial as number, { table, narrator });
	}
	return undefined;
};

/** The range of the counter during a read. */
function boundsAround(read: number, table: OperationTable, initial: number): { least: number; most: number } {
	const { length, invoked, completed } = table;
	const began = invoked[read]!;
	const ended = completed[read]!;
	let least = initial;
	let most = initial;
	for (let row = 0; row < length && invoked[row]! < ended; row++) {
		const amount = amountOf(table, row);
		const isCertain = completed[row]! < began;
		if (isCertain || amount < 0) least += amount;
		if (isCertain || amount > 0) most += amount;
	}
	return { least, most };
}

function amountOf({ f, functions, input, values }: OperationTable, row: number): number {
	return addedBy(functions[f[row]!]!, values.value(input[row]!));
}

interface Position {
	readonly table: OperationTable;
	readonly narrator: OperationNarrator;
}

function tooMuch(read: number, value: number, most: number, initial: number, { table, narrator }: Position): Diagnosis {
	const { acknowledged, open } = countAdditions(read, table);
	const others = open > 0 ? ` and ${open} more may have happened` : '';
	const isTwice = isDoubled(value - initial, most - initial);
	return {
		kind: isTwice ? 'doubled-effect' : 'invented-value',
		message:
			`${isTwice ? 'Doubled effect' : 'Invented value'}: ${narrator.process(read)} read ${value}${narrator.key('from')}, but the counter was ${most} at most: ` +
			`${countOf(acknowledged, 'addition')} ${acknowledged === 1 ? 'was' : 'were'} acknowledged${others}.${isTwice ? ' An addition may have counted twice.' : ''}`,
		rows: [read],
		failing: read,
	};
}

function tooLittle(
	read: number,
	value: number,
	least: number,
	initial: number,
	{ table, narrator }: Position,
): Diagnosis {
	const { acknowledged, last } = countAdditions(read, table);
	const isLost = !isSeenLater(read, least - value, table, initial);
	return {
		kind: isLost ? 'lost-update' : 'stale-read',
		message:
			`${isLost ? 'Lost update' : 'Stale read'}: ${narrator.process(read)} read ${value}${narrator.key('from')}, but the counter was ${least} at least: ` +
			`${countOf(acknowledged, 'addition')} had been acknowledged before the read began.` +
			`${isLost ? ' No later read shows what is missing.' : ''}`,
		rows: last === NONE ? [read] : [last, read],
		failing: read,
	};
}

/** Whether a later read includes the additions that this read missed. Then they were only late. */
function isSeenLater(read: number, missing: number, table: OperationTable, initial: number): boolean {
	const { f, functions, completed, invoked, output, values } = table;
	const ended = completed[read]!;
	let left = laterReadsMax;
	for (let row = table.length - 1; row > read && left > 0; row--) {
		if (functions[f[row]!] !== 'read' || isCrashed(table, row) || invoked[row]! < ended) continue;
		left--;
		const { least, most } = boundsAround(row, table, initial);
		const value = Number(values.value(output[row]!));
		// Concurrent additions can mask a missing one.
		if (value > most - missing || (value >= least && !isDuringAddition(row, table))) return true;
	}
	return false;
}

/** Whether an addition that returned overlaps with this read. */
function isDuringAddition(read: number, table: OperationTable): boolean {
	const { invoked, completed } = table;
	for (let row = 0; row < table.length; row++) {
		if (amountOf(table, row) === 0 || isCrashed(table, row)) continue;
		const isBefore = completed[row]! < invoked[read]!;
		if (!isBefore && invoked[row]! < completed[read]!) return true;
	}
	return false;
}

/**
 * The additions that were acknowledged before a read began, the others that were invoked before it returned, and the
 * last acknowledged one.
 */
function countAdditions(read: number, table: OperationTable) {
	const { invoked, completed } = table;
	let acknowledged = 0;
	let open = 0;
	let last = NONE;
	for (let row = 0; row < table.length; row++) {
		if (amountOf(table, row) === 0) continue;
		if (completed[row]! < invoked[read]!) {
			acknowledged++;
			if (last === NONE || completed[row]! > completed[last]!) last = row;
		} else if (invoked[row]! < completed[read]!) open++;
	}
	return { acknowledged, open, last };
}
