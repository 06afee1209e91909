import { RW, VISIBLE, WW } from '../graph/order-graph.ts';
import { INITIAL } from '../problem.ts';
import type { CandidateExecution, Constraint, IsolationSearch } from './candidate.ts';

/** The maximum number of earlier writes that are compared with one read or write. Later rounds find the rest. */
const comparedMax = 8;

/**
 * Executes a candidate for serializable, snapshot isolation or prefix: each transaction reads the state at its start,
 * and writes at its commit. Returns the violated conditions; none means that the level holds. Takes linear time.
 */
export function execute(search: IsolationSearch, candidate: CandidateExecution): readonly Constraint[] {
	const execution = new Execution(search, candidate);
	const { points } = search.known;
	for (const point of candidate.order) {
		const transaction = points.transactionOf(point);
		if (transaction === -1 || !candidate.hasCommitted(transaction)) continue;
		if (points.start(transaction) === point) execution.read(transaction);
		if (points.commit(transaction) === point) execution.write(transaction);
	}
	return execution.broken;
}

class Execution {
	readonly broken: Constraint[] = [];
	readonly #search: IsolationSearch;
	readonly #candidate: CandidateExecution;
	/** Indexed by key: the last version; and by version: the previous one. */
	readonly #last: Int32Array;
	readonly #before: Int32Array;

	constructor(search: IsolationSearch, candidate: CandidateExecution) {
		this.#search = search;
		this.#candidate = candidate;
		this.#last = new Int32Array(search.problem.keys.length).fill(INITIAL);
		this.#before = new Int32Array(search.problem.writers.items.length).fill(INITIAL);
	}

	read(reader: number): void {
		const { problem } = this.#search;
		const { reads } = problem;
		for (let read = reads.start[reader]!; read < reads.start[reader + 1]!; read++) {
			const expected = this.#candidate.versionOf(read);
			let found = this.#last[reads.key[read]!]!;
			for (let i = 0; i < comparedMax && found !== expected && found !== INITIAL; i++) {
				this.#missed(reader, read, expected, found);
				found = this.#before[found]!;
			}
		}
	}

	/** `found` was written after the version that was read, so it must come earlier, or after the reader's start. */
	#missed(reader: number, read: number, expected: number, found: number): void {
		const { problem, known } = this.#search;
		const { points } = known;
		const writer = problem.writers.items[found]!;
		const commit = points.commit(writer);
		const earlier =
			expected === INITIAL
				? []
				: [
						{
							before: commit,
							after: points.commit(problem.writers.items[expected]!),
							type: VISIBLE,
							about: read,
						},
					];
		const later = writer === reader ? [] : [{ before: points.start(reader), after: commit, type: RW, about: read }];
		this.broken.push([
			...earlier,
			...later,
			...this.#candidate.unless(read),
			...this.#candidate.unlessCommitted(writer),
		]);
	}

	write(writer: number): void {
		const { writes, definition } = this.#search;
		const { start, items } = writes.groups;
		for (let at = start[writer]!; at < start[writer + 1]!; at++) {
			const version = items[at]!;
			const key = writes.keyOf[version]!;
			const before = this.#last[key]!;
			if (definition.visibility === 'snapshot-isolation') this.#compareWithConcurrent(writer, version, before);
			this.#before[version] = before;
			this.#last[key] = version;
		}
	}

	/** If two transactions write the same key, one must commit before the other starts. */
	#compareWithConcurrent(writer: number, own: number, last: number): void {
		const { problem, known } = this.#search;
		const { points } = known;
		const { rank } = this.#candidate;
		const start = rank[points.start(writer)]!;
		for (let i = 0, version = last; i < comparedMax && version !== INITIAL; i++) {
			const other = problem.writers.items[version]!;
			if (rank[points.commit(other)]! < start) return;
			this.broken.push([
				{ before: points.commit(other), after: points.start(writer), type: WW, about: own },
				{ before: points.commit(writer), after: points.start(other), type: WW, about: version },
				...this.#candidate.unlessCommitted(writer),
				...this.#candidate.unlessCommitted(other),
			]);
			version = this.#before[version]!;
		}
	}
}
