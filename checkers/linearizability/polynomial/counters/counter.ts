import { addedBy } from '../../counter-amount.ts';
import { CRASHED, type OperationTable } from '../../table/operations.ts';
import { describeRow } from '../describe-row.ts';
import { functionCodes } from '../function-codes.ts';
import { illegal, type Monitor, type MonitorDecision, type MonitorEvidence, NONE, ok, undecided } from '../monitor.ts';
import { RowHeap } from '../row-heap.ts';
import { eventsOf, type Timeline, timelineOf } from '../timeline.ts';

const known = ['read', 'increment', 'decrement', 'add'];

/**
 * `read`, and additions that all have the same amount (only `increment`, only `decrement`, or for example only `add
 * 5`): O(n log n). No polynomial algorithm is known for different amounts, so the search decides these.
 */
export const counterMonitor: Monitor = {
	decide(table, initial) {
		const codes = functionCodes(table, known);
		if (codes === undefined) return undecided('it has other operations than read, increment, decrement and add');
		const amount = commonAmount(table, codes);
		if (amount === undefined) return undecided('its additions are not all of the same amount');
		return new CounterSweep(table, codes, initial as number, amount).decide();
	},
};

/** The amount of every addition, 1 if there are none; undefined if the amounts differ or are invalid. */
function commonAmount({ f, input, values, length }: OperationTable, codes: Uint8Array): number | undefined {
	let common: number | undefined;
	for (let row = 0; row < length; row++) {
		const code = codes[f[row]!]!;
		if (code === 0) continue;
		const amount = addedBy(known[code]!, values.value(input[row]!));
		if (Number.isNaN(amount) || amount === 0) return undefined;
		if (common !== undefined && amount !== common) return undefined;
		common = amount;
	}
	return common ?? 1;
}

/**
 * Counts an addition only when a return requires it: its own return, or the return of a read with a greater count. In
 * the second case it takes the additions that return first. A pending read is satisfied when the count passes its
 * value.
 *
 * Counting later is never worse, because a pending read may take any count between its invocation and its return. Of
 * the pending additions, one that returns earlier must be counted earlier anyway. So the additions counted by two
 * reads are nested, as required. (It is not enough to compare each read with the number of additions before and
 * around it, because that ignores the results of other reads.)
 */
class CounterSweep {
	readonly #table: OperationTable;
	readonly #codes: Uint8Array;
	readonly #initial: number;
	readonly #amount: number;
	readonly #timeline: Timeline;

	constructor(table: OperationTable, codes: Uint8Array, initial: number, amount: number) {
		this.#table = table;
		this.#codes = codes;
		this.#initial = initial;
		this.#amount = amount;
		this.#timeline = timelineOf(table);
	}

	decide(): MonitorDecision {
		const { f, length, completed: recorded } = this.#table;
		const codes = this.#codes;
		const { completed } = this.#timeline;
		const counts = this.#countsRead();
		const done = new Uint8Array(length);
		const open = new RowHeap(completed);
		/** Indexed by count: the last read that waits for it, and by row the previous one. */
		const waiting = new Int32Array(length + 1).fill(NONE);
		const waitedBefore = new Int32Array(length);
		let count = 0;

		const next = () => {
			count++;
			for (let row = waiting[count]!; row !== NONE; row = waitedBefore[row]!) done[row] = 1;
		};

		for (const event of eventsOf(this.#timeline)) {
			if (event === 0) continue;
			const row = Math.abs(event) - 1;
			const isRead = codes[f[row]!] === 0;
			if (event > 0 && !isRead) open.push(row);
			else if (event > 0) {
				if (recorded[row] === CRASHED) continue;
				const wanted = counts[row]!;
				if (wanted === NONE || wanted > length) return illegal(() => this.#impossible(row));
				if (wanted < count) return illegal(() => this.#tooLow(row, counts));
				if (wanted === count) done[row] = 1;
				else {
					waitedBefore[row] = waiting[wanted]!;
					waiting[wanted] = row;
				}
			} else if (done[row] === 0) {
				done[row] = 1;
				if (!isRead) {
					next();
					continue;
				}
				while (count < counts[row]!) {
					const addition = open.pop();
					if (addition === NONE) return illegal(() => this.#tooHigh(row, counts[row]!));
					if (done[addition] === 1) continue;
					done[addition] = 1;
					next();
				}
			}
		}
		return ok;
	}

	/** Indexed by read: the number of additions that its result requires; `NONE` if no number of additions produces it. */
	#countsRead(): Int32Array {
		const { f, output, values, completed, length } = this.#table;
		const counts = new Int32Array(length);
		for (let row = 0; row < length; row++) {
			if (this.#codes[f[row]!] !== 0 || completed[row] === CRASHED) continue;
			const value = values.value(output[row]!);
			const count = typeof value === 'number' ? (value - this.#initial) / this.#amount : NONE;
			counts[row] = Number.isInteger(count) && count >= 0 ? Math.min(count, 0x7ffffffe) : NONE;
		}
		return counts;
	}

	#state(count: number): number {
		return this.#initial + count * this.#amount;
	}

	#additions(isChosen: (row: number) => boolean): number[] {
		const { f, length } = this.#table;
		const rows: number[] = [];
		for (let row = 0; row < length; row++) if (this.#codes[f[row]!] !== 0 && isChosen(row)) rows.push(row);
		return rows;
	}

	#impossible(row: number): MonitorEvidence {
		return {
			rows: [row],
			sentence: `${describeRow(this.#table, row)} is impossible: no number of the additions in the history produces this value.`,
		};
	}

	/** The read is too high, even if every addition invoked before its return is counted. */
	#tooHigh(row: number, count: number): MonitorEvidence {
		const { invoked, completed } = this.#timeline;
		const returned = completed[row]!;
		const before = this.#additions((one) => completed[one]! < invoked[row]!).length;
		const around = this.#additions((one) => invoked[one]! < returned && completed[one]! > invoked[row]!);
		const crashed = around.filter((one) => completed[one] === this.#timeline.end).length;
		return {
			rows: [row, ...around.filter((one) => completed[one] !== this.#timeline.end)],
			...(before + crashed > 0 && { before: { state: this.#state(before + crashed) } }),
			sentence:
				`${describeRow(this.#table, row)} needs ${count} additions, but only ${before + around.length} had been invoked` +
				` when it returned${crashed > 0 ? `, ${crashed} that crashed among them` : ''}.`,
		};
	}

	/**
	 * The read is too low: when it was invoked, more additions had certainly been counted, because they had returned
	 * or because of an earlier read.
	 */
	#tooLow(row: number, counts: Int32Array): MonitorEvidence {
		const { invoked, completed } = this.#timeline;
		const began = invoked[row]!;
		const count = counts[row]!;
		const returned = this.#additions((one) => completed[one]! < began);
		returned.sort((a, b) => completed[a]! - completed[b]!);
		const beyond = returned[count];
		if (beyond !== undefined) {
			return {
				rows: [beyond, row],
				...(count > 0 && { before: { state: this.#state(count) } }),
				sentence: `${describeRow(this.#table, row)} was invoked after ${returned.length} additions had returned.`,
			};
		}
		const { earlier, since } = this.#earlierRead(row, counts);
		return {
			rows: [earlier, ...since, row],
			before: { state: this.#state(counts[earlier]!) },
			sentence:
				`${describeRow(this.#table, row)} is less than the earlier ${describeRow(this.#table, earlier)}` +
				`${since.length > 0 ? ` with the ${since.length} additions between them` : ''}.`,
		};
	}

	/** An earlier read that had returned, and the additions since then that prove a greater count. */
	#earlierRead(row: number, counts: Int32Array): { earlier: number; since: number[] } {
		const { f, length, completed: recorded } = this.#table;
		const { invoked, completed } = this.#timeline;
		const began = invoked[row]!;
		const count = counts[row]!;
		const since = this.#additions((one) => completed[one]! < began);
		since.sort((a, b) => invoked[b]! - invoked[a]!);
		for (let earlier = row - 1; earlier >= 0; earlier--) {
			if (this.#codes[f[earlier]!] !== 0 || recorded[earlier] === CRASHED) continue;
			if (completed[earlier]! > began) continue;
			const missing = Math.max(0, count - counts[earlier]! + 1);
			const last = since[missing - 1];
			if (missing > 0 && (last === undefined || invoked[last]! < completed[earlier]!)) continue;
			return { earlier, since: since.slice(0, missing) };
		}
		throw new Error(`Expected an earlier read to contradict row ${row} of ${length}`);
	}
}
