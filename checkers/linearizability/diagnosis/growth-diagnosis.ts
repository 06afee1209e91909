import type { JsonValue } from '../../../harness/model/index.ts';
import { canonical } from '../../shared/canonical.ts';
import { plain } from '../../shared/plain.ts';
import { CRASHED, isCrashed, NONE, type OperationTable } from '../table/operations.ts';
import { candidates } from './candidates.ts';
import type { Diagnose, Diagnosis, OperationNarrator } from './diagnosis.ts';

/** Describes an object whose value grows with each addition, until another operation replaces it. */
interface Growth {
	readonly read: string;
	readonly add: string;
	readonly replace?: string;
	/** Whether the result of a read contains this part. */
	has(whole: JsonValue, part: JsonValue): boolean;
	/** Whether the result of a read may have started with this value. */
	startsWith?(whole: JsonValue, part: JsonValue): boolean;
	/** Whether two added parts can be distinguished in the result of a read. */
	differ(one: JsonValue, other: JsonValue): boolean;
}

const has = (whole: JsonValue, part: JsonValue) =>
	Array.isArray(whole) && whole.some((one) => one === part || canonical(one) === canonical(part));

const differ = (one: JsonValue, other: JsonValue) => canonical(one) !== canonical(other);

/** If the texts never overlap, a concatenation contains this one only where it was added. */
function neverOverlap(text: JsonValue, other: JsonValue): boolean {
	const one = `${text ?? ''}`;
	const another = `${other ?? ''}`;
	for (let i = 0; i < another.length; i++) {
		const end = another.slice(i);
		if (end.startsWith(one) || one.startsWith(end)) return false;
	}
	return one !== '';
}

/** For strings with `get`, `put` and `append`. */
export const diagnoseString: Diagnose = diagnoseGrowth({
	read: 'get',
	add: 'append',
	replace: 'put',
	has: (whole, part) => typeof part !== 'string' || `${whole ?? ''}`.includes(part),
	startsWith: (whole, part) => `${whole ?? ''}`.startsWith(`${part ?? ''}`),
	differ: neverOverlap,
});
/** For lists with `append` and `read` of the whole list. */
export const diagnoseList: Diagnose = diagnoseGrowth({ read: 'read', add: 'append', has, differ });
/** For sets with `add` and `read` of the whole set. */
export const diagnoseGrowingSet: Diagnose = diagnoseGrowth({ read: 'read', add: 'add', has, differ });

/**
 * Finds a read that misses a value added before it began. Added values remain until everything is replaced. So the
 * read is wrong if every replacement that can have started its value had returned before the addition was invoked.
 */
function diagnoseGrowth(growth: Growth): Diagnose {
	return (table, initial, narrator, suspects) => {
		const rows = new GrowingTable(table, initial as JsonValue, growth);
		for (const read of candidates(table, suspects, [growth.read])) {
			const missing = rows.missingFrom(read);
			if (missing !== undefined) return describeMissing(missing, rows, narrator);
		}
		return undefined;
	};
}

interface Missing {
	readonly read: number;
	/** The row of the missing addition. */
	readonly addition: number;
	/** The row of the last replacement before it. */
	readonly start: number;
}

class GrowingTable {
	readonly table: OperationTable;
	readonly growth: Growth;
	readonly #initial: JsonValue;
	readonly #additions: readonly number[];
	readonly #replacements: readonly number[];

	constructor(table: OperationTable, initial: JsonValue, growth: Growth) {
		this.table = table;
		this.growth = growth;
		this.#initial = initial;
		const rows = Array.from({ length: table.length }, (_, row) => row);
		this.#additions = rows.filter((row) => this.is(row, growth.add) && !isCrashed(table, row));
		this.#replacements = growth.replace === undefined ? [] : rows.filter((row) => this.is(row, growth.replace!));
	}

	is(row: number, f: string): boolean {
		return this.table.functions[this.table.f[row]!] === f;
	}

	input(row: number): JsonValue {
		return this.table.values.value(this.table.input[row]!);
	}

	output(row: number): JsonValue {
		return this.table.values.value(this.table.output[row]!);
	}

	returned(row: number): number {
		return this.table.completed[row]!;
	}

	invoked(row: number): number {
		return this.table.invoked[row]!;
	}

	process(row: number): number {
		return this.table.processes[this.invoked(row)]!;
	}

	/** The missing addition: the last one by the reader's own process, or otherwise the last one. */
	missingFrom(read: number): Missing | undefined {
		const whole = this.output(read);
		const start = this.#startOf(read, whole);
		if (start === undefined) return undefined;
		const missing = this.#additions.filter(
			(row) =>
				this.returned(row) < this.invoked(read) &&
				(start === NONE || this.returned(start) < this.invoked(row)) &&
				!this.growth.has(whole, this.input(row)),
		);
		const own = missing.filter((row) => this.process(row) === this.process(read));
		const [addition, ...others] = own.length > 0 ? own : missing;
		if (addition === undefined) return undefined;
		return { read, start, addition: others.reduce((a, b) => (this.returned(b) > this.returned(a) ? b : a), addition) };
	}

	/**
	 * The replacement that started the value that was read: of several, the one that returned last; `NONE` for the
	 * initial value. Returns undefined if one of them crashed, because it may have taken effect at any time, or if
	 * there is none.
	 */
	#startOf(read: number, whole: JsonValue): number | undefined {
		const { startsWith } = this.growth;
		if (startsWith === undefined) return NONE;
		const starts = this.#replacements.filter(
			(row) => this.invoked(row) < this.returned(read) && startsWith(whole, this.input(row)),
		);
		if (starts.length === 0) return startsWith(whole, this.#initial) ? NONE : undefined;
		const last = starts.reduce((a, b) => (this.returned(b) > this.returned(a) ? b : a));
		return this.returned(last) === CRASHED ? undefined : last;
	}

	/** An addition that the read certainly contains, and that was invoked after the missing one had returned. */
	laterShown({ read, addition }: Missing): number {
		const whole = this.output(read);
		const later = this.#additions.find(
			(row) => this.invoked(row) > this.returned(addition) && this.growth.has(whole, this.input(row)),
		);
		return later !== undefined && this.#isUnmistakable(later) ? later : NONE;
	}

	#isUnmistakable(row: number): boolean {
		const { differ, read } = this.growth;
		if (!differ(this.input(row), this.#initial)) return false;
		for (let other = 0; other < this.table.length; other++) {
			if (other !== row && !this.is(other, read) && !differ(this.input(row), this.input(other))) return false;
		}
		return true;
	}
}

function describeMissing(missing: Missing, rows: GrowingTable, narrator: OperationNarrator): Diagnosis {
	const { read, addition, start } = missing;
	const later = rows.laterShown(missing);
	const isOwn = rows.process(read) === rows.process(addition);
	const what = `${isOwn ? 'its own' : `${narrator.process(addition)}'s`} ${rows.growth.add} of ${plain(rows.input(addition))}`;
	const reader = `${narrator.process(read)}'s ${rows.growth.read}${narrator.key('of')}`;
	const message =
		later === NONE
			? `Stale read: ${reader} misses ${what}${narrator.after(addition, read)} it was acknowledged.`
			: `Lost write: ${reader} shows ${plain(rows.input(later))}, but misses ${what}, which was acknowledged before.`;
	return {
		kind: later === NONE ? 'stale-read' : 'lost-write',
		message,
		rows: [start, addition, later, read].filter((row) => row !== NONE),
		failing: read,
		missed: addition,
	};
}
