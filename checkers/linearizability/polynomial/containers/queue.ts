import type { OperationTable } from '../../table/operations.ts';
import { describeRow } from '../describe-row.ts';
import { functionCodes } from '../function-codes.ts';
import { illegal, type Monitor, type MonitorDecision, type MonitorEvidence, NONE, ok, undecided } from '../monitor.ts';
import { eventsOf, type Timeline } from '../timeline.ts';
import { decideMoved, type MovedValues } from './moved-values.ts';

/**
 * `enqueue` and `dequeue` (nil if the queue is empty), if no value is enqueued twice: O(n), with any number of
 * crashed operations. Histories with `peek` need the search.
 *
 * Without crashed dequeues, a queue is linearizable if and only if none of four violations occurs: a value is
 * dequeued without having been enqueued; a value is dequeued twice; a value overtakes another one that was enqueued
 * before it; a dequeue returns nil although the queue was never empty during the call (Henzinger, Sezgin and
 * Vafeiadis 2013, "Aspect-oriented linearizability proofs").
 *
 * A crashed dequeue may have taken any value that no other operation took. Each such value has a deadline by which it
 * must be gone: the first return of a dequeue of a value that was certainly enqueued later, or the moment at which
 * the queue was found empty. Crashed dequeues are assigned by earliest deadline, which succeeds if any assignment
 * does (Hall). For the moment of emptiness, the first possible one is the best: a later one gives more values a
 * deadline, and no value an earlier one.
 */
export const queueMonitor: Monitor = {
	decide(table, initial) {
		const codes = functionCodes(table, ['enqueue', 'dequeue']);
		if (codes === undefined) return undecided('it has other operations than enqueue and dequeue');
		if (!Array.isArray(initial) || initial.length > 0) return undecided('it is not initially empty');
		return decideMoved(table, codes, (values, timeline) => new QueueCheck(table, timeline, values).decide());
	},
};

class QueueCheck {
	readonly #table: OperationTable;
	readonly #timeline: Timeline;
	readonly #values: MovedValues;
	readonly #events: Int32Array;
	/** Indexed by row: its value + 1, or 0. */
	readonly #valueOf: Int32Array;

	constructor(table: OperationTable, timeline: Timeline, values: MovedValues) {
		this.#table = table;
		this.#timeline = timeline;
		this.#values = values;
		this.#events = eventsOf(timeline);
		this.#valueOf = new Int32Array(table.length);
		for (let value = 0; value < values.count; value++) {
			this.#valueOf[values.putRow[value]!] = value + 1;
			const take = values.takeRow[value]!;
			if (take !== NONE) this.#valueOf[take] = value + 1;
		}
	}

	decide(): MonitorDecision {
		const overtaken = this.#findOvertaking();
		if (overtaken !== undefined) return illegal(() => this.#overtaking(overtaken));
		const { deadlines, because } = this.#findDeadlines();
		const empty = this.#placeEmptyAnswers(deadlines, because);
		if (empty !== undefined) return illegal(() => this.#neverEmpty(empty));
		const late = this.#findLate(deadlines);
		return late === undefined ? ok : illegal(() => this.#notGone(late, deadlines, because));
	}

	/** Finds two values of which the second was certainly enqueued later and certainly dequeued earlier. */
	#findOvertaking(): readonly [first: number, second: number] | undefined {
		const { inFrom, outFrom, takeRow, putRow } = this.#values;
		const { invoked, completed, end } = this.#timeline;
		let last = NONE;
		let lastOut = -1;
		for (let position = 0; position < end; position++) {
			const event = this.#events[position]!;
			if (event === 0) continue;
			const row = Math.abs(event) - 1;
			const value = this.#valueOf[row]! - 1;
			if (value === NONE || takeRow[value] === NONE) continue;
			if (event > 0 && putRow[value] === row) {
				if (lastOut > completed[takeRow[value]!]!) return [last, value];
			} else if (event < 0 && inFrom[value] === position && outFrom[value]! > lastOut) {
				last = value;
				lastOut = invoked[takeRow[value]!]!;
			}
		}
		return undefined;
	}

	/**
	 * For each value without a known dequeue: the position before which it must be gone (`end + 1` if there is none),
	 * and the row that returned there.
	 */
	#findDeadlines(): { readonly deadlines: Int32Array; readonly because: Int32Array } {
		const { count, inFrom, takeRow, putRow } = this.#values;
		const { completed, end } = this.#timeline;
		const deadlines = new Int32Array(count).fill(end + 1);
		const because = new Int32Array(count).fill(NONE);
		let firstTaken = end + 1;
		let taker = NONE;
		for (let position = end - 1; position >= 0; position--) {
			const event = this.#events[position]!;
			if (event === 0) continue;
			const row = Math.abs(event) - 1;
			const value = this.#valueOf[row]! - 1;
			if (value === NONE) continue;
			const take = takeRow[value]!;
			if (event > 0 && putRow[value] === row && take !== NONE) {
				if (completed[take]! < firstTaken) {
					firstTaken = completed[take]!;
					taker = take;
				}
			} else if (event < 0 && take === NONE && inFrom[value] === position) {
				deadlines[value] = firstTaken;
				because[value] = taker;
			}
		}
		return { deadlines, because };
	}

	/**
	 * Finds the first possible gap for each operation that found the queue empty, and lowers the deadlines of the
	 * values that must be gone by then. Returns the row of an operation without a possible gap.
	 */
	#placeEmptyAnswers(deadlines: Int32Array, because: Int32Array): number | undefined {
		const { count, empty, inFrom, takeRow, certain } = this.#values;
		if (empty.length === 0) return undefined;
		const { invoked, completed, end } = this.#timeline;
		const gaps = this.#possibleGaps();
		/** Indexed by gap: the row of the empty dequeue that was placed there, plus one. */
		const placed = new Int32Array(end + 1);
		for (const row of empty) {
			const gap = gaps[invoked[row]!]!;
			if (gap >= completed[row]!) return row;
			placed[gap] = row + 1;
		}
		let next = end;
		const nextPlaced = new Int32Array(end + 1);
		for (let gap = end; gap >= 0; gap--) {
			if (placed[gap]! > 0) next = gap;
			nextPlaced[gap] = next;
		}
		for (let value = 0; value < count; value++) {
			if (takeRow[value] !== NONE || certain[value] === 0) continue;
			const gap = nextPlaced[inFrom[value]!]!;
			if (gap === end || gap + 1 >= deadlines[value]!) continue;
			deadlines[value] = gap + 1;
			because[value] = placed[gap]! - 1;
		}
		return undefined;
	}

	/** Indexed by position: the first later gap in which the queue can be empty; `end` if there is none. */
	#possibleGaps(): Int32Array {
		const { end } = this.#timeline;
		const { covering, untaken, takers } = this.#coverage();
		const first = new Int32Array(end + 1).fill(end);
		for (let gap = end - 1; gap >= 0; gap--) {
			const possible = covering[gap] === 0 && untaken[gap]! <= takers[gap]!;
			first[gap] = possible ? gap : first[gap + 1]!;
		}
		return first;
	}

	/**
	 * Indexed by gap: the number of certainly present values with a known taker; the number of added values without one; and
	 * the number of invoked crashed dequeues.
	 */
	#coverage() {
		const { count, inFrom, outFrom, takeRow, certain, crashedTakes } = this.#values;
		const { invoked, end } = this.#timeline;
		const covering = new Int32Array(end + 1);
		const untaken = new Int32Array(end + 1);
		const takers = new Int32Array(end + 1);
		const change = (column: Int32Array, gap: number, by: number) => {
			column[gap] = column[gap]! + by;
		};
		for (let value = 0; value < count; value++) {
			const from = inFrom[value]!;
			if (takeRow[value] === NONE) {
				if (certain[value] === 1) change(untaken, from, 1);
			} else if (from < outFrom[value]!) {
				change(covering, from, 1);
				change(covering, outFrom[value]!, -1);
			}
		}
		for (const row of crashedTakes) change(takers, invoked[row]!, 1);
		for (const column of [covering, untaken, takers]) {
			for (let gap = 1; gap <= end; gap++) change(column, gap, column[gap - 1]!);
		}
		return { covering, untaken, takers };
	}

	/** Finds a deadline by which more values must be gone than crashed dequeues can have taken. */
	#findLate(deadlines: Int32Array): number | undefined {
		const { end, invoked } = this.#timeline;
		const { crashedTakes } = this.#values;
		const balance = new Int32Array(end + 2);
		for (const deadline of deadlines) if (deadline <= end) balance[deadline] = balance[deadline]! - 1;
		for (const row of crashedTakes) {
			// An operation that is invoked at a position can meet the deadlines after it.
			const from = invoked[row]! + 1;
			balance[from] = balance[from]! + 1;
		}
		let sum = 0;
		for (let position = 0; position <= end; position++) {
			sum += balance[position]!;
			if (sum < 0) return position;
		}
		return undefined;
	}

	#overtaking([first, second]: readonly [number, number]): MonitorEvidence {
		const { putRow, takeRow } = this.#values;
		const put = putRow[first]!;
		const putLater = putRow[second]!;
		const take = takeRow[first]!;
		const takeEarlier = takeRow[second]!;
		const say = (row: number) => describeRow(this.#table, row);
		return {
			rows: [put, putLater, take, takeEarlier],
			sentence: `${say(putLater)} came after ${say(put)}, but ${say(takeEarlier)} before ${say(take)}.`,
		};
	}

	/** Values that together keep the queue from being empty during the whole call, each for as long as possible. */
	#neverEmpty(row: number): MonitorEvidence {
		const { count, inFrom, outFrom, takeRow, putRow, crashedTakes } = this.#values;
		const { invoked, completed } = this.#timeline;
		const { covering } = this.#coverage();
		const rows = [row];
		const last = completed[row]!;
		let blocked = NONE;
		for (let gap = invoked[row]!; gap < last;) {
			if (covering[gap] === 0) {
				blocked = gap;
				gap++;
				continue;
			}
			let best = NONE;
			for (let value = 0; value < count; value++) {
				if (takeRow[value] === NONE || inFrom[value]! > gap || outFrom[value]! <= gap) continue;
				if (best === NONE || outFrom[value]! > outFrom[best]!) best = value;
			}
			rows.push(putRow[best]!, takeRow[best]!);
			gap = outFrom[best]!;
		}
		if (blocked !== NONE) rows.push(...this.#untakenBefore(blocked));
		if (blocked !== NONE) rows.push(...crashedTakes.filter((take) => invoked[take]! < last));
		return {
			rows,
			sentence: `${describeRow(this.#table, row)} found the queue empty, but it was never empty during the call.`,
		};
	}

	/**
	 * The values without a known taker, if they outnumber the crashed dequeues that can have taken them in this gap.
	 */
	#untakenBefore(gap: number): number[] {
		const { count, inFrom, takeRow, putRow, crashedTakes, certain } = this.#values;
		const takers = crashedTakes.filter((row) => this.#timeline.invoked[row]! <= gap).length;
		const untaken: number[] = [];
		for (let value = 0; value < count; value++) {
			if (takeRow[value] === NONE && certain[value] === 1 && inFrom[value]! <= gap) untaken.push(value);
		}
		untaken.sort((a, b) => inFrom[a]! - inFrom[b]!);
		return untaken.slice(0, takers + 1).map((value) => putRow[value]!);
	}

	/**
	 * Values that must be gone by a position, the operations that prove this, and all operations that can have
	 * removed them.
	 */
	#notGone(position: number, deadlines: Int32Array, because: Int32Array): MonitorEvidence {
		const { count, putRow, takeRow, crashedTakes } = this.#values;
		const takers = crashedTakes.filter((row) => this.#timeline.invoked[row]! < position);
		const rows = [...takers];
		let left = takers.length + 1;
		let last = NONE;
		for (let value = 0; value < count && left > 0; value++) {
			if (deadlines[value]! > position) continue;
			left--;
			const taker = because[value]!;
			const later = this.#valueOf[taker]! - 1;
			rows.push(putRow[value]!, taker);
			if (later !== NONE) rows.push(putRow[later]!, takeRow[later]!);
			last = value;
		}
		const say = (row: number) => describeRow(this.#table, row);
		return {
			rows,
			sentence:
				`${say(because[last]!)} shows that the value of ${say(putRow[last]!)} was gone, ` +
				`but no operation removed it${takers.length > 0 ? `: only ${takers.length} crashed operations can have removed any of ${takers.length + 1} values` : ''}.`,
		};
	}
}
