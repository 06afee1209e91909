import { VISIBLE, WW } from '../graph/order-graph.ts';
import { INFO } from '../history/recorded.ts';
import { INITIAL, type IsolationProblem } from '../problem.ts';
import { type CandidateExecution, type Constraint, commitsOf, type IsolationSearch } from './candidate.ts';

/** A transaction that another one sees directly, and the conditions under which it would not. */
interface Source {
	readonly transaction: number;
	readonly unless: Constraint;
	/** The first read after which it is visible, for monotonic atomic view. */
	readonly since: number;
}

/**
 * Executes a candidate for the levels with a separate visibility relation: monotonic atomic view, read atomic,
 * causal, and parallel snapshot isolation. Each read must return the last visible write. Takes n²/32 steps and at
 * most 64 MB for the table of visible transactions.
 */
export function executeByVisibility(search: IsolationSearch, candidate: CandidateExecution): readonly Constraint[] {
	return new Visibility(search, candidate).check();
}

/** The maximum size of the visibility table. A larger one is processed in chunks. */
const tableWordsMax = 1 << 24;

class Visibility {
	readonly #search: IsolationSearch;
	readonly #candidate: CandidateExecution;
	readonly #sources: Source[][];
	readonly #isTransitive: boolean;
	readonly #broken: Constraint[] = [];

	constructor(search: IsolationSearch, candidate: CandidateExecution) {
		this.#search = search;
		this.#candidate = candidate;
		const { visibility } = search.definition;
		this.#isTransitive = visibility === 'causal' || visibility === 'parallel-snapshot-isolation';
		this.#sources = this.#findSources();
	}

	check(): readonly Constraint[] {
		const { count } = this.#search.problem.recorded;
		const words = Math.max(1, Math.min((count + 31) >> 5, Math.floor(tableWordsMax / count)));
		const table = new Int32Array(words * count);
		for (let from = 0; from < count; from += 32 * words) this.#checkWriters(from, from + 32 * words, words, table);
		return this.#broken;
	}

	/** Finds reads that miss one of these writers. The table has the visible writers of each transaction. */
	#checkWriters(from: number, to: number, words: number, table: Int32Array): void {
		const { problem, known } = this.#search;
		const { reads } = problem;
		table.fill(0);
		commitsOf(known.points, this.#candidate, (reader) => {
			if (!this.#candidate.hasCommitted(reader)) return;
			const row = reader * words;
			for (const { transaction } of this.#sources[reader]!) {
				if (transaction >= from && transaction < to) {
					const word = row + ((transaction - from) >> 5);
					table[word] = table[word]! | (1 << ((transaction - from) & 31));
				}
				if (!this.#isTransitive) continue;
				const further = transaction * words;
				for (let word = 0; word < words; word++) {
					table[row + word] = table[row + word]! | table[further + word]!;
				}
			}
			const sees = (writer: number): boolean =>
				writer >= from && writer < to && (table[row + ((writer - from) >> 5)]! & (1 << ((writer - from) & 31))) !== 0;
			for (let read = reads.start[reader]!; read < reads.start[reader + 1]!; read++) {
				this.#compare(reader, read, sees);
			}
		});
	}

	#compare(reader: number, read: number, sees: (writer: number) => boolean): void {
		const { problem, known } = this.#search;
		const { writers, reads } = problem;
		const { rank } = this.#candidate;
		const { points } = known;
		const key = reads.key[read]!;
		const expected = this.#candidate.versionOf(read);
		const source = expected === INITIAL ? -1 : writers.items[expected]!;
		const since = source === -1 ? -1 : rank[points.commit(source)]!;
		for (let version = writers.start[key]!; version < writers.start[key + 1]!; version++) {
			const writer = writers.items[version]!;
			if (writer === source || writer === reader || !sees(writer)) continue;
			if (rank[points.commit(writer)]! < since) continue;
			const why = this.#whyVisible(reader, writer, read);
			if (why === undefined) continue;
			const earlier =
				source === -1
					? []
					: [{ before: points.commit(writer), after: points.commit(source), type: VISIBLE, about: read }];
			this.#broken.push([...earlier, ...why, ...this.#candidate.unless(read)]);
		}
	}

	/** The conditions under which `reader` would not see `writer`, along the shortest visibility path. */
	#whyVisible(reader: number, writer: number, read: number): Constraint | undefined {
		const isMonotonic = this.#search.definition.visibility === 'monotonic-atomic-view';
		const next = new Map<number, readonly [transaction: number, unless: Constraint]>();
		const queue = [reader];
		for (const transaction of queue) {
			for (const source of this.#sources[transaction]!) {
				if ((isMonotonic && source.since >= read) || next.has(source.transaction)) continue;
				next.set(source.transaction, [transaction, source.unless]);
				if (source.transaction === writer) return collect(next, writer, reader);
				if (this.#isTransitive) queue.push(source.transaction);
			}
		}
		return undefined;
	}

	#findSources(): Source[][] {
		const { problem, definition } = this.#search;
		const { recorded } = problem;
		const sources: Source[][] = Array.from({ length: recorded.count }, () => []);
		this.#addReadFrom(problem, sources);
		if (definition.keeps !== 'none' && definition.visibility !== 'monotonic-atomic-view')
			this.#addSessions(problem, sources);
		if (definition.visibility === 'parallel-snapshot-isolation') this.#addOverwritten(problem, sources);
		return sources;
	}

	#addReadFrom({ reads, writers }: IsolationProblem, sources: Source[][]): void {
		for (let read = 0; read < reads.count; read++) {
			const version = this.#candidate.versionOf(read);
			if (version === INITIAL) continue;
			const transaction = writers.items[version]!;
			const reader = reads.transaction[read]!;
			sources[reader]!.push({ transaction, unless: this.#candidate.unless(read), since: read });
		}
	}

	/** On levels below causal, a session only adds its own transactions, so each sees all earlier ones. */
	#addSessions({ recorded }: IsolationProblem, sources: Source[][]): void {
		const earlier = Array.from({ length: recorded.sessionCount }, () => [] as number[]);
		for (let transaction = 0; transaction < recorded.count; transaction++) {
			if (!this.#candidate.hasCommitted(transaction)) continue;
			const before = earlier[recorded.session[transaction]!]!;
			for (const other of this.#isTransitive ? before.slice(-1) : before) {
				sources[transaction]!.push({ transaction: other, unless: [], since: -1 });
			}
			if (recorded.outcome[transaction] !== INFO) before.push(transaction);
		}
	}

	/** Parallel snapshot isolation: a transaction that overwrites a version sees its writer. */
	#addOverwritten({ keys, writers }: IsolationProblem, sources: Source[][]): void {
		const { writes, known } = this.#search;
		const { points } = known;
		const last = new Int32Array(keys.length).fill(-1);
		commitsOf(points, this.#candidate, (transaction) => {
			if (!this.#candidate.hasCommitted(transaction)) return;
			for (const version of writes.of(transaction)) {
				const key = writes.keyOf[version]!;
				const before = last[key]!;
				last[key] = version;
				if (before === -1) continue;
				const other = writers.items[before]!;
				const unless = [
					{ before: points.commit(transaction), after: points.commit(other), type: WW, about: before },
					...this.#candidate.unlessCommitted(transaction),
					...this.#candidate.unlessCommitted(other),
				];
				sources[transaction]!.push({ transaction: other, unless, since: -1 });
			}
		});
	}
}

function collect(
	next: ReadonlyMap<number, readonly [transaction: number, unless: Constraint]>,
	from: number,
	to: number,
): Constraint {
	const all: Constraint[number][] = [];
	for (let at = from; at !== to;) {
		const [transaction, unless] = next.get(at) as readonly [number, Constraint];
		all.push(...unless);
		at = transaction;
	}
	return all;
}
