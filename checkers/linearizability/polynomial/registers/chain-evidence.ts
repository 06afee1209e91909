import type { OperationTable } from '../../table/operations.ts';
import { describeRow } from '../describe-row.ts';
import { type MonitorEvidence, NONE } from '../monitor.ts';
import type { Timeline } from '../timeline.ts';
import { type ChainBlock, type ChainedValues, type ChainViolation, findNeeds } from './chains.ts';

/** Describes the values of a chain in messages. */
export interface ChainNames {
	/** The state of the object while it holds the value. */
	stateOf(value: number): unknown;
	describe(value: number): string;
	/**
	 * For values whose origin is visible only in a read: a read that contains the value, and the value that this read
	 * returned.
	 */
	shownBy?(value: number): { readonly row: number; readonly value: number };
}

/** A chain with more writers than this is shown only in part. */
const shownFromTheStart = 4;

/** Returns the operations that prove a violation, with a sentence that describes it. */
export function evidenceOf(
	violation: ChainViolation,
	values: ChainedValues,
	table: OperationTable,
	timeline: Timeline,
	names: ChainNames,
): MonitorEvidence {
	const evidence = explain(violation, values, table, timeline, names);
	return { ...evidence, rows: [...evidence.rows, ...origins(evidence.rows, values, names)] };
}

/** The reads that show the origin of values, with all values that they contain. */
function origins(rows: readonly number[], { writer, from }: ChainedValues, names: ChainNames): number[] {
	if (names.shownBy === undefined) return [];
	const chosen = new Set(rows);
	const added = new Set<number>();
	for (const [value, row] of writer.entries()) {
		if (row === NONE || from[value] === NONE || !chosen.has(row)) continue;
		const shown = names.shownBy(value);
		if (added.has(shown.row)) continue;
		added.add(shown.row);
		for (let one = shown.value; one !== value; one = from[one]!) added.add(writer[one]!);
	}
	return [...added];
}

function explain(
	violation: ChainViolation,
	values: ChainedValues,
	table: OperationTable,
	timeline: Timeline,
	names: ChainNames,
): MonitorEvidence {
	const chains = new Chains(values, timeline, names);
	const say = (row: number) => describeRow(table, row);
	switch (violation.kind) {
		case 'unwritten':
			return {
				rows: [violation.row, ...chains.proofOf(violation.row)],
				sentence: `${say(violation.row)} returned ${names.describe(violation.value)}, which was never written.`,
			};
		case 'fork': {
			const rows = violation.next.flatMap((value) => chains.proofOfValue(value));
			const [one, other] = violation.next.map((value) => say(values.writer[value]!));
			return {
				...chains.from(violation.value, rows),
				sentence: `${one} and ${other} both replaced ${names.describe(violation.value)}, which was written once.`,
				kind: 'lost-update',
			};
		}
		case 'cycle':
			return {
				rows: violation.values.flatMap((value) => chains.proofOfValue(value)),
				sentence: `The values ${violation.values.map(names.describe).join(', ')} were each derived from another of them.`,
			};
		case 'order':
			return {
				...chains.outOfOrder(violation),
				sentence: `${say(violation.returned)} returned before ${say(violation.invoked)} was invoked, but must come after it.`,
			};
		case 'overlap': {
			const [one, other] = violation.blocks;
			return {
				rows: violation.blocks.flatMap((block) => chains.zoneOf(block)),
				sentence:
					`${chains.describe(one)} and ${chains.describe(other)} cannot be ordered: ` +
					'for each of them, an operation returned before an operation on the other was invoked.',
			};
		}
	}
}

class Chains {
	readonly #values: ChainedValues;
	readonly #timeline: Timeline;
	readonly #names: ChainNames;
	/** See `findNeeds`. */
	readonly #neededBy: Int32Array;
	/** Indexed by value: the value that a required cas derived from it. */
	readonly #next = new Map<number, number>();

	constructor(values: ChainedValues, timeline: Timeline, names: ChainNames) {
		this.#values = values;
		this.#timeline = timeline;
		this.#names = names;
		this.#neededBy = findNeeds(values, timeline);
		for (let value = 0; value < values.count; value++) {
			const source = values.from[value]!;
			if (source !== NONE && this.#neededBy[value] !== NONE) this.#next.set(source, value);
		}
	}

	/** Returns the operations that prove that this operation took effect, or none if it returned. */
	proofOf(row: number): number[] {
		if (this.#timeline.completed[row] !== this.#timeline.end) return [];
		const value = this.#values.writer.indexOf(row);
		return value === NONE ? [] : this.proofOfValue(value);
	}

	/** Returns the writer of a value, and the proof that it took effect. */
	proofOfValue(value: number): number[] {
		const { writer } = this.#values;
		const rows: number[] = [];
		for (let one = value; ; one = this.#neededBy[one]!) {
			const row = writer[one]!;
			rows.push(row);
			if (this.#neededBy[one] !== one) continue;
			if (this.#timeline.completed[row] === this.#timeline.end) rows.push(this.#firstReader(one));
			return rows;
		}
	}

	/** The row of the read that returned the value first. */
	#firstReader(value: number): number {
		return this.#timeline.completed.indexOf(this.#values.firstRead[value]!);
	}

	/** The row of the read that returned the value and was invoked last. */
	#lastReader(value: number): number {
		return this.#timeline.invoked.indexOf(this.#values.lastRead[value]!);
	}

	/**
	 * Returns these rows, all of which come after a value was written, with the chain of this value. A long chain is
	 * replaced by the state before the rows.
	 */
	from(value: number, rows: readonly number[]): Pick<MonitorEvidence, 'rows' | 'before'> {
		const { writers, source } = this.#writersSince(value, NONE, shownFromTheStart);
		if (source === undefined) return { rows: [...writers, ...rows] };
		return { rows, before: { state: this.#names.stateOf(value) } };
	}

	outOfOrder({
		earlier,
		invoked,
		later,
		returned,
	}: ChainViolation & { kind: 'order' }): Pick<MonitorEvidence, 'rows' | 'before'> {
		const { writer, from } = this.#values;
		const between = this.#writersSince(later, earlier).writers;
		const rows = [invoked, returned, ...between];
		if (writer[earlier] !== invoked) return this.from(earlier, rows);
		const source = from[earlier]!;
		return source === NONE ? { rows } : this.from(source, rows);
	}

	/** The operations at both ends of a zone, and all operations that connect them. */
	zoneOf({ root, firstReturn, lastInvocation }: ChainBlock): number[] {
		const { writer, firstRead, lastRead } = this.#values;
		const { invoked, completed } = this.#timeline;
		const ends = new Set<number>();
		const rows: number[] = [];
		let length = 0;
		for (let value: number | undefined = root; value !== undefined; value = this.#next.get(value)) {
			const row = writer[value]!;
			if (row !== NONE) rows.push(row);
			const before = ends.size;
			if (row !== NONE && (completed[row] === firstReturn || invoked[row] === lastInvocation)) ends.add(row);
			if (firstRead[value] === firstReturn) ends.add(this.#firstReader(value));
			if (lastRead[value] === lastInvocation) ends.add(this.#lastReader(value));
			if (ends.size > before) length = rows.length;
		}
		return [...rows.slice(0, length), ...ends, ...[...ends].flatMap((row) => this.proofOf(row))];
	}

	describe({ root }: ChainBlock): string {
		const next = this.#next.get(root);
		const { describe } = this.#names;
		return next === undefined ? describe(root) : `${describe(root)} (with ${describe(next)} made of it)`;
	}

	/**
	 * The writers from a value back to another one, which is excluded, or to the beginning of the chain. `source` is
	 * the previous value if the limit was reached.
	 */
	#writersSince(value: number, end: number, limit = Number.POSITIVE_INFINITY) {
		const { writer, from } = this.#values;
		const writers: number[] = [];
		for (let one = value; one !== end && one !== NONE; one = from[one]!) {
			if (writers.length === limit) return { writers, source: one };
			if (writer[one] !== NONE) writers.push(writer[one]!);
		}
		return { writers, source: undefined };
	}
}
