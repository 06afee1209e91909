import { canonical } from '../../../shared/canonical.ts';
import { shorten } from '../../../shared/describe-operation.ts';
import { CRASHED, type OperationTable } from '../../table/operations.ts';
import { describeRow } from '../describe-row.ts';
import { functionCodes } from '../function-codes.ts';
import { illegal, type Monitor, type MonitorDecision, NONE, ok, undecided } from '../monitor.ts';
import { timelineOf } from '../timeline.ts';
import { AppendedValues } from './appended-values.ts';
import { type ChainNames, evidenceOf } from './chain-evidence.ts';
import { findChainViolation, INITIAL } from './chains.ts';
import { registerMonitor } from './register.ts';
import { TokenReader } from './token-reader.ts';

const GET = 0;
const PUT = 1;

/**
 * One key of a store. It is a register with `read`, `write` and `cas`, or a string with `get`, `put` and `append`.
 * For strings, the put and appended tokens must be unique, and none may be a prefix of another, so that every get
 * shows its tokens. O(total length of the reads).
 */
export const kvMonitor: Monitor = {
	decide(table, initial) {
		const codes = functionCodes(table, ['get', 'put', 'append']);
		if (codes === undefined) return registerMonitor.decide(table, initial);
		if (initial !== null && typeof initial !== 'string') return undecided('its initial value is not a string');
		return decide(table, codes, initial ?? '');
	},
};

function decide(table: OperationTable, codes: Uint8Array, initial: string): MonitorDecision {
	const appended = new AppendedValues(table.length);
	const reader = new TokenReader(initial);
	const problem = collectTokens(table, codes, appended, reader);
	if (problem !== undefined) return undecided(problem);
	const { chains } = appended;
	const timeline = timelineOf(table);
	for (let row = 0; row < table.length; row++) {
		if (codes[table.f[row]!] !== GET || table.completed[row] === CRASHED) continue;
		const text = table.values.value(table.output[row]!);
		const isRead = typeof text === 'string' && reader.read(text);
		if (!isRead) return illegal(() => noSuchText(table, row));
		for (let i = reader.fresh; i < reader.tokens.length; i++) {
			const before = i === 0 ? NONE : reader.tokens[i - 1]!;
			if (appended.follows(reader.tokens[i]!, before, row, initial === '')) continue;
			const tokens = reader.tokens.slice(0, i + 1);
			const sentence = `${describeRow(table, row)} has a token in a place that contradicts its write or the result of another get.`;
			return illegal(() => appended.contradiction(row, tokens, sentence));
		}
		appended.note(row, reader.value, timeline);
	}
	const violation = findChainViolation(chains, timeline);
	if (violation === undefined) return ok;
	const stateOf = (value: number): string => {
		if (value === INITIAL) return initial;
		const from = chains.from[value]!;
		return `${from === NONE ? '' : stateOf(from)}${tokenOf(table, chains.writer[value]!)}`;
	};
	const names: ChainNames = {
		stateOf,
		describe: (value) => shorten(canonical(stateOf(value))),
		shownBy: (value) => appended.shownBy(value),
	};
	return illegal(() => evidenceOf(violation, chains, table, timeline, names));
}

function collectTokens(
	table: OperationTable,
	codes: Uint8Array,
	appended: AppendedValues,
	reader: TokenReader,
): string | undefined {
	for (let row = 0; row < table.length; row++) {
		const code = codes[table.f[row]!];
		if (code === GET) continue;
		const text = tokenOf(table, row);
		if (typeof text !== 'string' || text === '') return 'a value is put or appended that is not a text, or is empty';
		if (!reader.add(text, appended.write(row, code === PUT)))
			return `${shorten(canonical(text))} is put or appended twice`;
	}
	return reader.findPrefix();
}

function tokenOf({ values, input }: OperationTable, row: number) {
	return values.value(input[row]!);
}

function noSuchText(table: OperationTable, row: number) {
	return {
		rows: [row],
		sentence: `${describeRow(table, row)} returned a text that is not a sequence of put and appended texts.`,
	};
}
