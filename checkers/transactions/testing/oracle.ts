import { type Atom, atomOf } from '../history/columns.ts';
import { INFO, NEVER, OK, type RecordedTransactions } from '../history/recorded.ts';
import { isRead, type RecordedStep } from '../history/steps.ts';
import { definitionOf, type IsolationLevel } from '../levels.ts';
import type { DatatypeKind } from '../problem.ts';

/**
 * A brute-force implementation of the definitions in README.md, for tests. Tries every choice of transactions with an
 * unknown outcome, every commit order, and every writer for each read. Slow for six transactions.
 */
export function isAllowed(
	recorded: RecordedTransactions,
	kind: DatatypeKind,
	initial: Atom,
	level: IsolationLevel,
): boolean {
	if (level === 'read-uncommitted') return isAllowedUncommitted(recorded, kind, initial);
	const known = transactionsWith(recorded, OK);
	return subsets(transactionsWith(recorded, INFO)).some((some) =>
		new Search(recorded, kind, initial, level, [...known, ...some]).extend([]),
	);
}

function transactionsWith({ outcome }: RecordedTransactions, wanted: number): number[] {
	return [...outcome.keys()].filter((transaction) => outcome[transaction] === wanted);
}

function subsets(all: readonly number[]): readonly (readonly number[])[] {
	const [first, ...rest] = all;
	return first === undefined ? [[]] : subsets(rest).flatMap((some) => [some, [first, ...some]]);
}

/** A transaction in the order, with the transactions that it sees and reads from. */
interface Placed {
	readonly transaction: number;
	readonly sees: ReadonlySet<number>;
}

class Search {
	readonly #recorded: RecordedTransactions;
	readonly #kind: DatatypeKind;
	readonly #initial: Atom;
	readonly #level: IsolationLevel;
	readonly #members: readonly number[];

	constructor(
		recorded: RecordedTransactions,
		kind: DatatypeKind,
		initial: Atom,
		level: IsolationLevel,
		members: readonly number[],
	) {
		this.#recorded = recorded;
		this.#kind = kind;
		this.#initial = initial;
		this.#level = level;
		this.#members = members;
	}

	extend(order: readonly Placed[]): boolean {
		const left = this.#members.filter((one) => !order.some(({ transaction }) => transaction === one));
		if (left.length === 0) return true;
		return left.some(
			(next) =>
				left.every((other) => other === next || !this.#mustPrecede(other, next)) &&
				this.#readers(next, order).some((sources) => {
					const placed = this.#place(next, sources, order);
					return placed !== undefined && this.extend([...order, placed]);
				}),
		);
	}

	/** Whether the level requires this order of two transactions. */
	#mustPrecede(a: number, b: number): boolean {
		const { keeps } = definitionOf(this.#level);
		const { session, completed, invoked } = this.#recorded;
		const isEarlier = completed[a] !== NEVER && completed[a]! < invoked[b]!;
		return isEarlier && (keeps === 'real-time' || (keeps === 'session' && session[a] === session[b]));
	}

	/**
	 * All choices of writers for the reads of a transaction; -1 is the initial state. Reads of its own writes are
	 * checked here.
	 */
	#readers(reader: number, order: readonly Placed[]): readonly (readonly Source[])[] {
		if (this.#recorded.outcome[reader] !== OK) return [[]];
		const steps = this.#recorded.steps[reader]!;
		let choices: readonly (readonly Source[])[] = [[]];
		for (const [at, step] of steps.entries()) {
			if (!isRead(step)) continue;
			const own = steps.slice(0, at).filter((one) => !isRead(one));
			const sources = this.#sourcesOf(step, own, order);
			choices = choices.flatMap((choice) => sources.map((more) => [...choice, ...more]));
		}
		return choices;
	}

	#sourcesOf(
		step: RecordedStep,
		own: readonly RecordedStep[],
		order: readonly Placed[],
	): readonly (readonly Source[])[] {
		const key = atomOf(step[1]);
		const ownWrites = own.filter((one) => atomOf(one[1]) === key);
		const writersOf = (isWrite: (one: RecordedStep) => boolean): readonly number[] =>
			order.map(({ transaction }) => transaction).filter((one) => this.#writes(one).some(isWrite));
		if (this.#kind === 'set') return this.#sourcesOfSet(step, ownWrites, order);
		const writers = [-1, ...writersOf((one) => atomOf(one[1]) === key)];
		if (this.#kind === 'register') {
			const value = atomOf(step[2]);
			if (ownWrites.length > 0) return atomOf(ownWrites.at(-1)?.[2]) === value ? [[]] : [];
			const written = (writer: number): Atom =>
				writer === -1 ? this.#initial : atomOf(this.#writes(writer).findLast((one) => atomOf(one[1]) === key)?.[2]);
			return writers.filter((writer) => written(writer) === value).map((writer) => [{ key, writer }]);
		}
		const list = JSON.stringify(step[2] ?? []);
		const possible = ownWrites.length > 0 ? writers.slice(-1) : writers;
		return possible
			.filter((writer) => {
				const upTo = writers.slice(1, writers.indexOf(writer) + 1).flatMap((one) => this.#writes(one));
				const elements = [...upTo, ...ownWrites].filter((one) => atomOf(one[1]) === key).map((one) => one[2]);
				return JSON.stringify(elements) === list;
			})
			.map((writer) => [{ key, writer }]);
	}

	/** Each element of a set is a separate register. */
	#sourcesOfSet(
		step: RecordedStep,
		own: readonly RecordedStep[],
		order: readonly Placed[],
	): readonly (readonly Source[])[] {
		const set = atomOf(step[1]);
		const isOfSet = (one: RecordedStep): boolean => !isRead(one) && atomOf(one[1]) === set;
		const all = new Set(
			this.#recorded.steps
				.flat()
				.filter(isOfSet)
				.map((one) => atomOf(one[2])),
		);
		const read = ((step[2] ?? []) as readonly RecordedStep[number][]).map(atomOf);
		if (new Set(read).size < read.length || read.some((element) => !all.has(element))) return [];
		let choices: readonly (readonly Source[])[] = [[]];
		for (const element of all) {
			const key = JSON.stringify([set, element]);
			const isThere = read.includes(element);
			const isOwn = own.some((one) => atomOf(one[2]) === element);
			const adders = order
				.map(({ transaction }) => transaction)
				.filter((one) => this.#writes(one).some((write) => isOfSet(write) && atomOf(write[2]) === element));
			const writers = isThere ? adders : [-1];
			const sources = isOwn ? (isThere ? [[]] : []) : writers.map((writer) => [{ key, writer }]);
			choices = choices.flatMap((choice) => sources.map((more) => [...choice, ...more]));
		}
		return choices;
	}

	/** Adds the transaction to the end of the order, if no read misses a visible write. */
	#place(transaction: number, sources: readonly Source[], order: readonly Placed[]): Placed | undefined {
		const sees = this.#seenBy(transaction, sources, order);
		const position = (one: number): number => order.findIndex((placed) => placed.transaction === one);
		const isMonotonic = definitionOf(this.#level).visibility === 'monotonic-atomic-view';
		const isComplete = sources.every(({ key, writer }, at) => {
			const visible = isMonotonic ? new Set(sources.slice(0, at).map((source) => source.writer)) : sees;
			return [...visible].every((one) => one === -1 || !this.#writesKey(one, key) || position(one) <= position(writer));
		});
		return isComplete ? { transaction, sees } : undefined;
	}

	#seenBy(transaction: number, sources: readonly Source[], order: readonly Placed[]): ReadonlySet<number> {
		const { visibility } = definitionOf(this.#level);
		const before = order.map((placed) => placed.transaction);
		const readFrom = sources.map(({ writer }) => writer).filter((writer) => writer !== -1);
		const kept = before.filter((one) => this.#mustPrecede(one, transaction));
		const keys = this.#keysOf(transaction);
		const overwritten = before.filter((one) => keys.some((key) => this.#writesKey(one, key)));
		const upTo = (some: readonly number[]): ReadonlySet<number> =>
			new Set(before.slice(0, Math.max(-1, ...some.map((one) => before.indexOf(one))) + 1));
		const withTheirs = (some: readonly number[]): ReadonlySet<number> =>
			new Set(some.flatMap((one) => [one, ...order.find((placed) => placed.transaction === one)!.sees]));
		switch (visibility) {
			case 'read-atomic':
				return new Set([...readFrom, ...kept]);
			case 'causal':
				return withTheirs([...readFrom, ...kept]);
			case 'prefix':
				return upTo([...readFrom, ...kept]);
			case 'parallel-snapshot-isolation':
				return withTheirs([...readFrom, ...kept, ...overwritten]);
			case 'snapshot-isolation':
				return upTo([...readFrom, ...kept, ...overwritten]);
			case 'serializable':
				return new Set(before);
			default:
				return new Set();
		}
	}

	#writes(transaction: number): readonly RecordedStep[] {
		return this.#recorded.steps[transaction]!.filter((step) => !isRead(step));
	}

	#keysOf(transaction: number): readonly Atom[] {
		const isSet = this.#kind === 'set';
		return this.#writes(transaction).map((one) =>
			isSet ? JSON.stringify([atomOf(one[1]), atomOf(one[2])]) : atomOf(one[1]),
		);
	}

	#writesKey(transaction: number, key: Atom): boolean {
		return this.#keysOf(transaction).includes(key);
	}
}

interface Source {
	readonly key: Atom;
	readonly writer: number;
}

/** Read uncommitted: every value that was read was written. For lists, there must also be an order of all appends. */
function isAllowedUncommitted(recorded: RecordedTransactions, kind: DatatypeKind, initial: Atom): boolean {
	const { steps, outcome } = recorded;
	const writes = steps.flat().filter((step) => !isRead(step));
	const reads = steps.flatMap((transaction, i) => (outcome[i] === OK ? transaction.filter(isRead) : []));
	const isWritten = (key: RecordedStep[number], value: RecordedStep[number] | undefined): boolean =>
		writes.some((one) => atomOf(one[1]) === atomOf(key) && atomOf(one[2]) === atomOf(value));
	const elementsOf = (read: RecordedStep): readonly RecordedStep[number][] =>
		(read[2] ?? []) as readonly RecordedStep[number][];
	if (kind === 'register') {
		return reads.every((read) => atomOf(read[2]) === initial || isWritten(read[1] as RecordedStep[number], read[2]));
	}
	const areWritten = reads.every((read) => {
		const elements = elementsOf(read);
		const areUnique = new Set(elements.map(atomOf)).size === elements.length;
		return areUnique && elements.every((element) => isWritten(read[1] as RecordedStep[number], element));
	});
	if (!areWritten || kind === 'set') return areWritten;
	return permutations(transactionsWith(recorded, OK)).some((order) =>
		reads.every((read) => {
			const isOfKey = (one: RecordedStep): boolean => !isRead(one) && atomOf(one[1]) === atomOf(read[1]);
			const whole = order.flatMap((one) => steps[one]!.filter(isOfKey)).map((one) => atomOf(one[2]));
			const seen = elementsOf(read)
				.map(atomOf)
				.filter((element) => whole.includes(element));
			return seen.every((element, i) => element === whole[i]);
		}),
	);
}

function permutations(all: readonly number[]): readonly (readonly number[])[] {
	if (all.length === 0) return [[]];
	return all.flatMap((first) => permutations(all.filter((one) => one !== first)).map((rest) => [first, ...rest]));
}
