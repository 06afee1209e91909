import { RW, VISIBLE, WW } from '../graph/order-graph.ts';
import { COMMITTED } from '../problem.ts';
import type { IsolationSearch } from './candidate.ts';

/**
 * Adds constraints from real time and reads together. A writer that returned before the reader was invoked comes before
 * the version that the reader returned. A writer that was invoked after that version's writer returned comes after the
 * reader. Only concurrent writers of the key are examined, so this takes nearly linear time; the other constraints
 * follow from real time alone. Returns false if there is a cycle.
 */
export function addFromTimes(search: IsolationSearch): boolean {
	const { keeps } = search.definition;
	if (keeps !== 'real-time' || search.problem.kind === 'list') return true;
	addAll(search);
	return search.known.graph.topologicalOrder() !== undefined;
}

function addAll({ problem, known, definition }: IsolationSearch): void {
	const { graph, points } = known;
	const { reads, writers, recorded, committed } = problem;
	const byCall = new WritersByTime(problem, recorded.invoked);
	const byAnswer = new WritersByTime(problem, recorded.completed);
	const isExclusive = definition.visibility === 'snapshot-isolation';
	for (let read = 0; read < reads.count; read++) {
		const version = reads.version[read]!;
		if (version < 0) continue;
		const key = reads.key[read]!;
		const reader = reads.transaction[read]!;
		const source = writers.items[version]!;
		const called = recorded.invoked[reader]!;
		byAnswer.between(key, recorded.invoked[source]!, called, (writer) => {
			if (writer === source || committed[writer] !== COMMITTED) return;
			if (isExclusive) graph.add(points.commit(writer), points.start(source), WW, version);
			else graph.add(points.commit(writer), points.commit(source), VISIBLE, read);
		});
		byCall.between(key, recorded.completed[source]!, recorded.completed[reader]!, (writer) => {
			if (writer !== reader && committed[writer] === COMMITTED) {
				graph.add(points.start(reader), points.commit(writer), RW, read);
			}
		});
	}
}

/** The writers of each key, sorted by invocation or by completion. */
class WritersByTime {
	readonly #writers: Int32Array;
	readonly #start: Int32Array;
	readonly #times: Int32Array;

	constructor({ writers, keys }: IsolationSearch['problem'], times: Int32Array) {
		this.#start = writers.start;
		this.#times = times;
		this.#writers = writers.items.slice();
		for (let key = 0; key < keys.length; key++) {
			this.#writers.subarray(writers.start[key], writers.start[key + 1]).sort((a, b) => times[a]! - times[b]!);
		}
	}

	/** Calls `found` for the writers of the key between two times. */
	between(key: number, from: number, to: number, found: (writer: number) => void): void {
		let low = this.#start[key]!;
		let high = this.#start[key + 1]!;
		const end = high;
		while (low < high) {
			const middle = (low + high) >> 1;
			if (this.#times[this.#writers[middle]!]! <= from) low = middle + 1;
			else high = middle;
		}
		for (let at = low; at < end; at++) {
			const writer = this.#writers[at]!;
			if (this.#times[writer]! >= to) return;
			found(writer);
		}
	}
}
