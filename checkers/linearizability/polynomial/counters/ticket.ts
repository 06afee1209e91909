import { CRASHED, type OperationTable } from '../../table/operations.ts';
import { describeRow } from '../describe-row.ts';
import { functionCodes } from '../function-codes.ts';
import { illegal, type Monitor, type MonitorDecision, NONE, ok, undecided } from '../monitor.ts';
import { type Timeline, timelineOf } from '../timeline.ts';

/**
 * `take`, which returns the next number each time (fetch-and-increment): O(n).
 *
 * The numbers show the order. A missing number was given to a crashed operation; the one invoked first is the best
 * choice. The order is a linearization if and only if no operation returned before one with a smaller number was
 * invoked.
 */
export const ticketMonitor: Monitor = {
	decide(table, initial) {
		if (functionCodes(table, ['take']) === undefined) return undecided('it has other operations than take');
		return decide(table, timelineOf(table), initial as number);
	},
};

function decide(table: OperationTable, timeline: Timeline, initial: number): MonitorDecision {
	const { length, output, values, completed: recorded } = table;
	const { invoked, completed } = timeline;
	const rowOf = new Int32Array(length).fill(NONE);
	const crashed: number[] = [];
	let most = -1;
	for (let row = 0; row < length; row++) {
		if (recorded[row] === CRASHED) {
			crashed.push(row);
			continue;
		}
		const value = values.value(output[row]!);
		const place = typeof value === 'number' ? value - initial : NONE;
		if (!Number.isInteger(place) || place < 0 || place >= length) return illegal(() => impossible(table, row));
		const other = rowOf[place]!;
		if (other !== NONE) return illegal(() => twice(table, other, row));
		rowOf[place] = row;
		if (place > most) most = place;
	}
	let latest = NONE;
	let latestPlace = 0;
	let used = 0;
	for (let place = 0; place <= most; place++) {
		let row = rowOf[place]!;
		if (row === NONE) {
			if (used === crashed.length) return illegal(() => missing(table, rowOf[most]!, place + initial));
			row = crashed[used++]!;
		} else if (latest !== NONE && completed[row]! < invoked[latest]!) {
			const before = latest;
			const state = latestPlace + initial;
			return illegal(() => ({
				rows: [row, before],
				...(latestPlace > 0 && { before: { state } }),
				sentence: `${describeRow(table, row)} returned before ${describeRow(table, before)} was invoked, but that one has the smaller number ${state}.`,
			}));
		}
		if (latest === NONE || invoked[row]! > invoked[latest]!) {
			latest = row;
			latestPlace = place;
		}
	}
	return ok;
}

function impossible(table: OperationTable, row: number) {
	return { rows: [row], sentence: `${describeRow(table, row)} is not a possible number.` };
}

function twice(table: OperationTable, one: number, other: number) {
	const sentence = `${describeRow(table, one)} and ${describeRow(table, other)} returned the same number.`;
	return { rows: [one, other], before: { state: table.values.value(table.output[one]!) }, sentence };
}

function missing(table: OperationTable, row: number, number: number) {
	return {
		rows: [row],
		before: { state: number },
		sentence: `${describeRow(table, row)} comes after ${number}, but no operation returned ${number} and no crashed operation can have taken it.`,
	};
}
