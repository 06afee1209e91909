import type { JsonValue } from '../../../../harness/model/index.ts';
import type { Numbering } from '../../table/numbering.ts';
import { CRASHED, type OperationTable } from '../../table/operations.ts';
import { ValueTable } from '../../table/value-table.ts';
import { describeRow, describeValue } from '../describe-row.ts';
import { functionCodes } from '../function-codes.ts';
import { withLocalIds } from '../local-ids.ts';
import { illegal, type Monitor, type MonitorDecision, NONE, ok, undecided } from '../monitor.ts';
import { timelineOf } from '../timeline.ts';
import { AppendedValues } from './appended-values.ts';
import { evidenceOf } from './chain-evidence.ts';
import { findChainViolation, INITIAL } from './chains.ts';

/** `append x` and `read` of the whole list, if no item is appended twice. O(total length of the reads). */
export const appendListMonitor: Monitor = {
	decide(table, initial) {
		const codes = functionCodes(table, ['read', 'append']);
		if (codes === undefined) return undecided('it has other operations than append and read');
		if (!Array.isArray(initial) || initial.length > 0) return undecided('it is not initially empty');
		internItems(table, codes);
		return withLocalIds(table.values, (ids) => decide(table, codes, ids));
	},
};

/** Assigns ids to items before they are numbered. */
function internItems({ length, f, output, completed, values }: OperationTable, codes: Uint8Array): void {
	for (let row = 0; row < length; row++) {
		if (codes[f[row]!] !== 0 || completed[row] === CRASHED) continue;
		const items = values.value(output[row]!);
		if (Array.isArray(items)) for (const item of items) values.intern(item);
	}
}

function decide(table: OperationTable, codes: Uint8Array, ids: Numbering): MonitorDecision {
	const { length, f, input, output, completed, values } = table;
	const appended = new AppendedValues(length);
	const { chains } = appended;
	const timeline = timelineOf(table);
	// Tokens and local ids have the same numbers: the first local id is that of the initial list, which is not an
	// item.
	const tokenOf: number[] = [];
	for (let row = 0; row < length; row++) {
		if (codes[f[row]!] !== 1) continue;
		const item = ids.of(input[row]!);
		if (tokenOf[item] !== undefined) return undecided(`${describeValue(table, input[row]!)} is appended twice`);
		tokenOf[item] = appended.write(row, false);
	}
	for (let row = 0; row < length; row++) {
		if (codes[f[row]!] !== 0 || completed[row] === CRASHED) continue;
		const items = output[row] === ValueTable.NULL ? [] : values.value(output[row]!);
		const tokens = Array.isArray(items)
			? items.map((item: JsonValue) => tokenOf[ids.of(values.intern(item))])
			: [undefined];
		if (tokens.includes(undefined)) return illegal(() => notAppended(table, row));
		let before = NONE;
		for (const [i, token] of (tokens as number[]).entries()) {
			if (!appended.follows(token, before, row, true)) {
				const sentence = `${describeRow(table, row)} contradicts another read about the items before one of them.`;
				return illegal(() => appended.contradiction(row, (tokens as number[]).slice(0, i + 1), sentence));
			}
			before = token;
		}
		appended.note(row, before === NONE ? INITIAL : before, timeline);
	}
	const violation = findChainViolation(chains, timeline);
	if (violation === undefined) return ok;
	const stateOf = (value: number): JsonValue[] => {
		if (value === INITIAL || value === NONE) return [];
		return [...stateOf(chains.from[value]!), values.value(input[chains.writer[value]!]!)];
	};
	const describe = (value: number) =>
		value === INITIAL ? 'the empty list' : describeValue(table, input[chains.writer[value]!]!);
	const names = { stateOf, describe, shownBy: (value: number) => appended.shownBy(value) };
	return illegal(() => evidenceOf(violation, chains, table, timeline, names));
}

function notAppended(table: OperationTable, row: number) {
	return { rows: [row], sentence: `${describeRow(table, row)} shows a value that was never appended.` };
}
