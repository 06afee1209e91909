import { canonical } from '../../../shared/canonical.ts';
import { CRASHED, type OperationTable } from '../../table/operations.ts';
import { describeRow, describeValue } from '../describe-row.ts';
import { functionCodes } from '../function-codes.ts';
import { withLocalIds } from '../local-ids.ts';
import { illegal, type Monitor, type MonitorDecision, ok, undecided } from '../monitor.ts';
import { eventsOf, type Timeline, timelineOf } from '../timeline.ts';
import { FLIPS, type FlagFailure, FlagSweep, SAW, SILENT } from './flag.ts';
import { decideGrowing } from './growing-set.ts';

const known = ['add', 'remove', 'contains', 'read'];

/**
 * `add`, `remove` and `contains`: O(n log n), also with repeated values. Each element is a separate flag, because the
 * operations on different elements are independent (locality). If some `add` and `remove` do not report whether they
 * changed the set, all possibilities are tried, for a few such operations on an element, or for any number if the
 * history contains nothing but `add`. With a `read` of the whole set, only if nothing is removed.
 */
export const setMonitor: Monitor = {
	decide(table) {
		const codes = functionCodes(table, known);
		if (codes === undefined) return undecided('it has other operations than add, remove, contains and read');
		if (table.f.some((f) => codes[f] === READ)) return decideGrowing(table);
		const decision = decideElements(table, codes);
		const growsOnly = () => table.f.every((f) => codes[f] === ADD);
		return decision.outcome === 'undecided' && growsOnly() ? decideGrowing(table) : decision;
	},
};

const ADD = 0;
const READ = 3;
/** `add` and `remove` that do not report whether they changed the set: `ENSURES + the state that they change`. */
const ENSURES = 6;
/** The maximum number of such operations on one element. More would give too many cases. */
const ensuringMax = 6;

function decideElements(table: OperationTable, codes: Uint8Array): MonitorDecision {
	const timeline = timelineOf(table);
	const events = eventsOf(timeline);
	const kinds = new Uint8Array(table.length);
	for (let row = 0; row < table.length; row++) kinds[row] = kindOf(table, row, codes[table.f[row]!]!);
	const { starts, positions } = groupByElement(table, events);
	const sweep = new FlagSweep(kinds, timeline);
	let because: string | undefined;
	for (let element = 0; element + 1 < starts.length; element++) {
		const from = starts[element]!;
		const to = starts[element + 1]!;
		const ensuring = ensuringAmong(positions, from, to, events, kinds);
		if (ensuring.length > ensuringMax)
			because ??= 'too many operations on one element do not report whether they changed the set';
		else {
			const failure = tryCases(ensuring, kinds, () => sweep.run(events, positions, from, to));
			if (failure !== undefined) return refuse(table, timeline, kinds, failure);
		}
	}
	return because === undefined ? ok : undecided(because);
}

/** The effect of an operation on its element. */
function kindOf({ completed, output, values }: OperationTable, row: number, code: number): number {
	const from = code === 1 ? 1 : 0;
	const asks = code === 2;
	if (completed[row] === CRASHED) return asks ? SILENT : FLIPS + from;
	const answer = values.value(output[row]!);
	if (asks) return typeof answer === 'boolean' ? SAW + Number(answer) : SILENT;
	if (typeof answer !== 'boolean') return ENSURES + from;
	return answer ? FLIPS + from : SAW + 1 - from;
}

const nobody: readonly number[] = [];

function ensuringAmong(
	positions: Int32Array,
	from: number,
	to: number,
	events: Int32Array,
	kinds: Uint8Array,
): readonly number[] {
	let rows = nobody;
	for (let i = from; i < to; i++) {
		const row = events[positions[i]!]! - 1;
		if (row >= 0 && kinds[row]! >= ENSURES) rows = [...rows, row];
	}
	return rows;
}

/**
 * Runs all cases for the operations that may or may not have changed the set. Returns the first failure if all cases
 * fail.
 */
function tryCases(
	rows: readonly number[],
	kinds: Uint8Array,
	run: () => FlagFailure | undefined,
): FlagFailure | undefined {
	if (rows.length === 0) return run();
	let first: FlagFailure | undefined;
	const from = rows.map((row) => kinds[row]! - ENSURES);
	for (let idle = 0; idle < 1 << rows.length; idle++) {
		for (const [i, row] of rows.entries()) {
			const changes = from[i]!;
			kinds[row] = ((idle >> i) & 1) === 0 ? FLIPS + changes : SAW + 1 - changes;
		}
		const failure = run();
		if (failure === undefined) return undefined;
		// The possible start of the explanation differs between the cases, so the explanation starts at the
		// beginning.
		first ??= { ...failure, since: 0, until: Number.POSITIVE_INFINITY };
	}
	return first;
}

/** The sorted positions of each element's events: those of element `i` are at `starts[i]` to `starts[i + 1]`. */
function groupByElement({ length, input, values }: OperationTable, events: Int32Array) {
	return withLocalIds(values, (ids) => {
		const elementOf = new Int32Array(length);
		for (let row = 0; row < length; row++) elementOf[row] = ids.of(input[row]!);
		const starts = new Int32Array(ids.count + 1);
		const next = new Int32Array(ids.count);
		for (let position = 0; position < events.length; position++) {
			const event = events[position]!;
			if (event === 0) continue;
			const after = elementOf[Math.abs(event) - 1]! + 1;
			starts[after] = starts[after]! + 1;
		}
		for (let element = 0; element < ids.count; element++) {
			starts[element + 1] = starts[element + 1]! + starts[element]!;
			next[element] = starts[element]!;
		}
		const positions = new Int32Array(starts[ids.count]!);
		for (let position = 0; position < events.length; position++) {
			const event = events[position]!;
			if (event === 0) continue;
			const element = elementOf[Math.abs(event) - 1]!;
			positions[next[element]!] = position;
			next[element] = next[element]! + 1;
		}
		return { starts, positions };
	});
}

/** If an element has fewer operations, the explanation starts at the beginning. */
const shownFromTheStart = 20;

function refuse(table: OperationTable, timeline: Timeline, kinds: Uint8Array, failure: FlagFailure): MonitorDecision {
	return illegal(() => {
		const { row, since, until, state } = failure;
		const element = table.input[row]!;
		const all: number[] = [];
		for (let one = 0; one < table.length; one++) {
			const began = timeline.invoked[one]!;
			if (table.input[one] === element && kinds[one] !== SILENT && began <= until) all.push(one);
		}
		const isShort = since === 0 || all.length <= shownFromTheStart;
		const rows = isShort ? all : all.filter((one) => timeline.invoked[one]! >= since);
		const name = canonical(table.values.value(element));
		return {
			rows,
			...(!isShort && { before: { state: state === 1 ? [name] : [] } }),
			sentence: `${describeRow(table, row)} contradicts other operations on the element ${describeValue(table, element)}.`,
		};
	});
}
