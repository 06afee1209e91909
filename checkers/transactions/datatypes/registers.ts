import { zeros } from '../../../harness/model/history/growth.ts';
import { type Atom, atomOf, groupsOf, Integers, textOf } from '../history/columns.ts';
import { describeRead } from '../history/describe.ts';
import { FAIL, INFO, OK, type RecordedTransactions } from '../history/recorded.ts';
import { isRead, type RecordedStep } from '../history/steps.ts';
import { ABSENT, CHOICE, COMMITTED, INITIAL, type IsolationProblem, OPTIONAL, type ReadAnomaly } from '../problem.ts';

/** A write of a value, linked to the next write of the same value to the same key. */
interface Write {
	readonly transaction: number;
	/** The version that it creates; undefined if its transaction overwrites it or was aborted. */
	version: number | undefined;
	/** The version number that the system reported: a revision, a row version or a commit timestamp. */
	readonly revision: number | undefined;
	readonly next: Write | undefined;
}

interface Register {
	readonly id: number;
	readonly name: Atom;
	readonly writes: Map<Atom, Write>;
}

/**
 * Transactions over registers: `['w', key, value]` and `['r', key, value]`. If a value was written once, a read
 * identifies its writer; otherwise the read is ambiguous. `initial` is the value of a key before the first write.
 */
export function registerProblem(recorded: RecordedTransactions, initial: Atom): IsolationProblem {
	const registers = new Registers(recorded);
	return new ReadsOfRegisters(recorded, registers, initial).problem();
}

class Registers {
	readonly keys: Atom[] = [];
	readonly #byName = new Map<Atom, Register>();
	/** Indexed by version, which is the last write of a transaction to a key: its key and its transaction. */
	readonly versionKey = new Integers();
	readonly versionTransaction = new Integers();
	/** Indexed by version: its revision, if a write or a read contains one. */
	readonly revisions = new Map<number, number>();

	constructor({ count, steps, outcome }: RecordedTransactions) {
		const last = new Map<Register, Write>();
		for (let transaction = 0; transaction < count; transaction++) {
			last.clear();
			for (const step of steps[transaction] ?? []) {
				const register = this.of(atomOf(step[1]));
				if (isRead(step)) continue;
				const value = atomOf(step[2]);
				const next = register.writes.get(value);
				const write: Write = { transaction, version: undefined, revision: revisionOf(step), next };
				register.writes.set(value, write);
				last.set(register, write);
			}
			if (outcome[transaction] === FAIL) continue;
			for (const [register, write] of last) {
				write.version = this.versionKey.push(register.id);
				this.versionTransaction.push(transaction);
				if (write.revision !== undefined) this.revisions.set(write.version, write.revision);
			}
		}
	}

	of(name: Atom): Register {
		let register = this.#byName.get(name);
		if (register === undefined) {
			register = { id: this.keys.push(name) - 1, name, writes: new Map() };
			this.#byName.set(name, register);
		}
		return register;
	}
}

class ReadsOfRegisters {
	readonly #recorded: RecordedTransactions;
	readonly #registers: Registers;
	readonly #initial: Atom;
	readonly #start: Int32Array;
	readonly #transaction = new Integers();
	readonly #key = new Integers();
	readonly #version = new Integers();
	readonly #choices = new Map<number, readonly number[]>();
	readonly #readAnomalies: ReadAnomaly[] = [];

	constructor(recorded: RecordedTransactions, registers: Registers, initial: Atom) {
		this.#recorded = recorded;
		this.#registers = registers;
		this.#initial = initial;
		this.#start = zeros(Int32Array, recorded.count + 1);
		for (let transaction = 0; transaction < recorded.count; transaction++) {
			if (recorded.outcome[transaction] === OK) this.#readsOf(transaction);
			this.#start[transaction + 1] = this.#key.length;
		}
	}

	problem(): IsolationProblem {
		const { keys, versionKey, versionTransaction } = this.#registers;
		const committed = this.#committed();
		// Renumbers the versions key by key, and drops writes that had no effect.
		const { known, rest } = this.#versionsInOrder(committed);
		const kept = [...known, ...rest];
		const ordered = zeros(Int32Array, keys.length);
		for (const version of known) ordered[versionKey.at(version)] = ordered[versionKey.at(version)]! + 1;
		const keyOfKept = Int32Array.from(kept, (version) => versionKey.at(version));
		const { start, items } = groupsOf(keys.length, keyOfKept, (i) => kept[i]!);
		const renumbered = zeros(Int32Array, versionKey.length);
		for (const [place, version] of items.entries()) renumbered[version] = place;
		const number = (version: number): number => (version < 0 ? version : renumbered[version]!);
		return {
			kind: 'register',
			recorded: this.#recorded,
			committed,
			keys,
			writers: { start, items: items.map((version) => versionTransaction.at(version)) },
			ordered,
			restIsLater: false,
			reads: {
				count: this.#key.length,
				start: this.#start,
				transaction: this.#transaction.all,
				key: this.#key.all,
				version: this.#version.all.map(number),
				choices: new Map([...this.#choices].map(([read, versions]) => [read, versions.map(number)])),
			},
			readAnomalies: this.#readAnomalies,
		};
	}

	/** Versions that took effect: first those that are ordered by revisions, then the others. */
	#versionsInOrder(committed: Uint8Array): { readonly known: readonly number[]; readonly rest: readonly number[] } {
		const { versionKey, versionTransaction, revisions } = this.#registers;
		const all = [...versionTransaction.all.keys()].filter((version) => {
			return committed[versionTransaction.at(version)] !== ABSENT;
		});
		if (revisions.size === 0) return { known: [], rest: all };
		// Two versions with the same revision, for example from a coarse clock, have no order.
		const count = new Map<string, number>();
		const nameOf = (version: number): string => `${versionKey.at(version)} ${revisions.get(version)}`;
		for (const version of all) count.set(nameOf(version), (count.get(nameOf(version)) ?? 0) + 1);
		const isKnown = (version: number): boolean =>
			revisions.has(version) &&
			count.get(nameOf(version)) === 1 &&
			committed[versionTransaction.at(version)] === COMMITTED;
		const known = all.filter(isKnown).sort((a, b) => revisions.get(a)! - revisions.get(b)!);
		return { known, rest: all.filter((version) => !isKnown(version)) };
	}

	/** A transaction with an unknown outcome matters only if a read returned one of its writes. */
	#committed(): Uint8Array {
		const { outcome } = this.#recorded;
		const { versionTransaction } = this.#registers;
		const committed = Uint8Array.from(outcome, (one) => (one === OK ? COMMITTED : ABSENT));
		for (const versions of this.#choices.values()) {
			for (const version of versions) {
				const writer = version === INITIAL ? -1 : versionTransaction.at(version);
				if (writer !== -1 && outcome[writer] === INFO) committed[writer] = OPTIONAL;
			}
		}
		for (const version of this.#version.all) {
			if (version >= 0) committed[versionTransaction.at(version)] = COMMITTED;
		}
		return committed;
	}

	#readsOf(transaction: number): void {
		const own = new Map<Register, Atom>();
		for (const step of this.#recorded.steps[transaction] ?? []) {
			const register = this.#registers.of(atomOf(step[1]));
			if (!isRead(step)) own.set(register, atomOf(step[2]));
			else if (step.length === 2) continue;
			else if (own.has(register))
				this.#compareWithOwn(transaction, register, atomOf(step[2]), own.get(register) as Atom);
			else this.#readOfOthers(transaction, register, atomOf(step[2]), revisionOf(step));
		}
	}

	#compareWithOwn(transaction: number, register: Register, value: Atom, expected: Atom): void {
		if (value === expected) return;
		if (value !== this.#initial && !register.writes.has(value)) this.#explain(transaction, register, value);
		this.#addAnomaly('internal', transaction, register, value, `it had written ${textOf(expected)} itself before`);
	}

	#readOfOthers(transaction: number, register: Register, value: Atom, revision: number | undefined): void {
		const versions: number[] = value === this.#initial ? [INITIAL] : [];
		for (let write = register.writes.get(value); write !== undefined; write = write.next) {
			if (write.version !== undefined && write.transaction !== transaction) versions.push(write.version);
		}
		if (versions.length === 0) {
			this.#explain(transaction, register, value);
			return;
		}
		if (revision !== undefined && !this.#hasRevision(versions, revision)) {
			const why = `none of its writes has version ${revision}: the system reported another version for it`;
			this.#addAnomaly('wrong-version', transaction, register, value, why);
			return;
		}
		const read = this.#key.push(register.id);
		this.#transaction.push(transaction);
		this.#version.push(versions.length === 1 ? versions[0]! : CHOICE);
		if (versions.length > 1) this.#choices.set(read, versions);
	}

	/** Removes the versions that cannot have this revision. If one version remains, stores the revision for it. */
	#hasRevision(versions: number[], revision: number): boolean {
		const { revisions } = this.#registers;
		const possible = versions.filter((version) => {
			return version === INITIAL || (revisions.get(version) ?? revision) === revision;
		});
		const exact = possible.filter((version) => revisions.get(version) === revision);
		versions.splice(0, versions.length, ...(exact.length > 0 ? exact : possible));
		const [only] = versions;
		if (versions.length === 1 && only !== undefined && only !== INITIAL) revisions.set(only, revision);
		return versions.length > 0;
	}

	/** Explains why no committed state had this value. */
	#explain(transaction: number, register: Register, value: Atom): void {
		const writers: number[] = [];
		for (let write = register.writes.get(value); write !== undefined; write = write.next)
			writers.push(write.transaction);
		const writer = writers.find((one) => one !== transaction);
		if (writer !== undefined) {
			if (this.#recorded.outcome[writer] === FAIL) {
				this.#addAnomaly(
					'G1a',
					transaction,
					register,
					value,
					'the transaction that wrote it was aborted (aborted read)',
					writer,
				);
			} else {
				const why = 'the transaction that wrote it overwrote it before it ended (intermediate read)';
				this.#addAnomaly('G1b', transaction, register, value, why, writer);
			}
		} else if (writers.length > 0) {
			this.#addAnomaly('future-read', transaction, register, value, 'it writes this itself, but only later');
		} else {
			const why = `no transaction wrote it, and registers start with ${textOf(this.#initial)} (option \`initial\`)`;
			this.#addAnomaly('phantom', transaction, register, value, why);
		}
	}

	#addAnomaly(type: string, transaction: number, { name }: Register, value: Atom, why: string, writer?: number): void {
		this.#readAnomalies.push({
			type,
			forbiddenBy: type === 'phantom' ? 'read-uncommitted' : 'read-committed',
			transactions: writer === undefined ? [transaction] : [writer, transaction],
			key: name,
			message: `${describeRead(this.#recorded, transaction, name, textOf(value))}, but ${why}.`,
		});
	}
}

function revisionOf(step: RecordedStep): number | undefined {
	return typeof step[3] === 'number' ? step[3] : undefined;
}
