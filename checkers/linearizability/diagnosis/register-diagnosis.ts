import type { JsonValue } from '../../../harness/model/index.ts';
import { plain } from '../../shared/plain.ts';
import { NONE, type OperationTable } from '../table/operations.ts';
import { candidates } from './candidates.ts';
import type { Diagnose, Diagnosis, OperationNarrator } from './diagnosis.ts';

/**
 * Finds a read (or cas) with an impossible value: one that was replaced before the read began, or one that was never
 * written. Values may repeat. Returns undefined if the violation is of another kind.
 */
export const diagnoseRegister: Diagnose = (table, initial, narrator, suspects) => {
	const register = new RegisterTable(table, initial as JsonValue);
	for (const read of candidates(table, suspects, ['read', 'cas'])) {
		const source = register.sourceOf(read);
		if (source === undefined) return invention(register, read, narrator);
		const by = register.replacedBy(read, source);
		if (by !== NONE) return staleness(register, { read, by, source }, narrator);
	}
	return undefined;
};

const READ = 0;
const WRITE = 1;
const CAS = 2;

/** Indexed by operation: the value that it found in the register and the one that it left, as ids. */
class RegisterTable {
	readonly table: OperationTable;
	readonly #codes: readonly number[];
	readonly #initial: number;

	constructor(table: OperationTable, initial: JsonValue) {
		this.table = table;
		this.#codes = table.functions.map((name) => ['read', 'write', 'cas'].indexOf(name));
		this.#initial = table.values.intern(initial);
	}

	isCas(row: number): boolean {
		return this.#code(row) === CAS;
	}

	isWriter(row: number): boolean {
		return this.#code(row) !== READ;
	}

	found(row: number): number {
		const { output, input, values } = this.table;
		return this.isCas(row) ? (values.pair(input[row]!)?.[0] ?? NONE) : output[row]!;
	}

	/** For a read, the value that it found; `NONE` if it crashed. */
	left(row: number): number {
		const { output, input, values } = this.table;
		const code = this.#code(row);
		if (code === WRITE) return input[row]!;
		return code === CAS ? (values.pair(input[row]!)?.[1] ?? NONE) : output[row]!;
	}

	/**
	 * The operation that wrote the value of a read. If there are several, the one that returned last or may still take effect.
	 * `NONE` for the initial value; undefined if no operation can have written it.
	 */
	sourceOf(read: number): number | undefined {
		const { length, invoked, completed } = this.table;
		const value = this.found(read);
		const ended = completed[read]!;
		let source = value === this.#initial ? NONE : undefined;
		for (let row = 0; row < length && invoked[row]! < ended; row++) {
			if (!this.isWriter(row) || this.left(row) !== value || row === read) continue;
			if (source === undefined || source === NONE || completed[row]! > completed[source]!) source = row;
		}
		return source;
	}

	/**
	 * An operation that proves that the value was replaced before the read was invoked: it was invoked after the last
	 * write of the value, and wrote or read another one. Prefers the reader's own write, then the latest operation.
	 */
	replacedBy(read: number, source: number): number {
		const { invoked, completed, processes } = this.table;
		const value = this.found(read);
		const began = invoked[read]!;
		const since = source === NONE ? -1 : completed[source]!;
		const process = processes[began];
		let best = NONE;
		let bestRank = -1;
		for (let row = read - 1; row >= 0 && invoked[row]! > since; row--) {
			const returned = completed[row]!;
			if (returned > began || this.left(row) === value) continue;
			const rank = this.isWriter(row) ? (processes[invoked[row]!] === process ? 2 : 1) : 0;
			if (rank < bestRank || (rank === bestRank && returned < completed[best]!)) continue;
			best = row;
			// A process runs one operation at a time, so its earlier operations returned earlier.
			if (rank === 2) break;
			bestRank = rank;
		}
		return best;
	}

	/** The last operation before this row that left this value; `NONE` for the initial value. */
	writerOf(value: number, before: number): number {
		for (let row = before - 1; row >= 0; row--) if (this.isWriter(row) && this.left(row) === value) return row;
		return NONE;
	}

	/**
	 * Whether a write that a read missed appears to be lost, as opposed to the read being stale: a later operation of
	 * another process missed it as well, and none found it.
	 *
	 * @param written the value that the read missed
	 * @param source the write that the read found instead
	 */
	isLost(written: number, read: number, source: number): boolean {
		const { length, invoked, completed, processes } = this.table;
		let isMissedAgain = false;
		for (let row = read + 1; row < length; row++) {
			if (this.#code(row) === WRITE) continue;
			if (this.found(row) === written) return false;
			const isLater = invoked[row]! > completed[read]!;
			const isOther = processes[invoked[row]!] !== processes[invoked[read]!];
			isMissedAgain ||= isLater && isOther && this.found(row) === this.found(read) && this.sourceOf(row) === source;
		}
		return isMissedAgain;
	}

	text(value: number): string {
		return plain(this.table.values.value(value));
	}

	#code(row: number): number {
		return this.#codes[this.table.f[row]!]!;
	}
}

function invention(register: RegisterTable, row: number, narrator: OperationNarrator): Diagnosis {
	const value = register.text(register.found(row));
	const isZero = value === '0' || value === '-1';
	const hint = isZero ? ` If ${value} stands for a missing value, set the option \`initial\` to ${value}.` : '';
	return {
		kind: 'invented-value',
		message: `Invented value: ${finds(register, row, narrator)}, but no write can have put it there.${hint}`,
		rows: [row],
		failing: row,
		isComplete: true,
	};
}

interface Stale {
	readonly read: number;
	readonly by: number;
	readonly source: number;
}

function staleness(register: RegisterTable, { read, by, source }: Stale, narrator: OperationNarrator): Diagnosis {
	const shown = register.left(by);
	const isWrite = register.isWriter(by);
	const sources = [source, isWrite ? NONE : register.writerOf(shown, by)];
	const isOwn = narrator.process(by) === narrator.process(read);
	const action = `${register.isCas(by) ? 'cas to' : 'write of'} ${register.text(shown)} was acknowledged`;
	const before = isWrite
		? `${isOwn ? 'its own' : `${narrator.process(by)}'s`} ${action}`
		: `${isOwn ? 'it' : narrator.process(by)} had read ${register.text(shown)}`;
	const isUpdate = register.isCas(read);
	const isLost = isWrite && !isUpdate && register.isLost(shown, read, source);
	const loss = isLost ? ' Later operations missed it as well: the write is probably lost.' : '';
	return {
		kind: isUpdate ? 'lost-update' : 'stale-read',
		message: `${isUpdate ? 'Lost update' : 'Stale read'}: ${finds(register, read, narrator)}${narrator.after(by, read)} ${before}.${loss}`,
		rows: [...sources.filter((row) => row !== NONE), by, read],
		failing: read,
		...(isWrite && { missed: by }),
		isComplete: true,
	};
}

/** `client 12 read nothing from k11` */
function finds(register: RegisterTable, row: number, narrator: OperationNarrator): string {
	const who = narrator.process(row);
	const found = register.text(register.found(row));
	if (!register.isCas(row)) return `${who} read ${found}${narrator.key('from')}`;
	return `${who}'s cas${narrator.key('of')} replaced ${found} with ${register.text(register.left(row))}`;
}
