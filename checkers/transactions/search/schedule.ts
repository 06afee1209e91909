import { type Groups, groupsOf } from '../history/columns.ts';
import { CHOICE, INITIAL } from '../problem.ts';
import type { IsolationSearch } from './candidate.ts';

/** The maximum number of points that are examined before one with a conflict is chosen. */
const choicesMax = 64;

/**
 * Returns a topological order of all points, chosen greedily to avoid conflicts: a transaction starts while the
 * versions that it read are current, and overwrites a version only after all its readers have started. If the order of
 * transactions is roughly known, for example from real time, the result is usually an execution. Otherwise it is a good
 * start for the solver. The graph must have no cycle.
 */
export function schedule(search: IsolationSearch): Int32Array {
	return new Schedule(search).order();
}

class Schedule {
	readonly #search: IsolationSearch;
	readonly #outgoing: Groups;
	/** Indexed by point: the number of remaining predecessors. */
	readonly #waiting: Int32Array;
	readonly #ready: number[] = [];
	/** Indexed by key: its newest version. */
	readonly #current: Int32Array;
	/** By version, or by key for the initial state: the remaining reads. */
	readonly #unread: Int32Array;
	readonly #unreadInitial: Int32Array;
	/** Indexed by key: the transactions that have started and will write it. */
	readonly #writing: Int32Array;

	constructor(search: IsolationSearch) {
		const { graph } = search.known;
		const { reads, keys, writers } = search.problem;
		this.#search = search;
		this.#outgoing = groupsOf(graph.count, graph.from.all, (edge) => graph.to.at(edge));
		this.#waiting = new Int32Array(graph.count);
		for (const to of graph.to.all) this.#waiting[to] = this.#waiting[to]! + 1;
		this.#current = new Int32Array(keys.length).fill(INITIAL);
		this.#unread = new Int32Array(writers.items.length);
		this.#unreadInitial = new Int32Array(keys.length);
		this.#writing = new Int32Array(keys.length);
		for (let read = 0; read < reads.count; read++) this.#count(read, 1);
	}

	order(): Int32Array {
		const order = new Int32Array(this.#waiting.length);
		for (let point = 0; point < order.length; point++) if (this.#waiting[point] === 0) this.#ready.push(point);
		for (let place = 0; place < order.length; place++) {
			const point = this.#choose();
			order[place] = point;
			this.#execute(point);
			const { start, items } = this.#outgoing;
			for (let at = start[point]!; at < start[point + 1]!; at++) {
				const next = items[at]!;
				this.#waiting[next] = this.#waiting[next]! - 1;
				if (this.#waiting[next] === 0) this.#ready.push(next);
			}
		}
		return order;
	}

	/** The first point without a conflict, otherwise the first point. */
	#choose(): number {
		const ready = this.#ready;
		for (let i = 0; i < ready.length && i < choicesMax; i++) {
			if (this.#fits(ready[i]!)) return ready.splice(i, 1)[0]!;
		}
		return ready.shift()!;
	}

	#fits(point: number): boolean {
		const { known } = this.#search;
		const transaction = known.points.transactionOf(point);
		if (transaction === -1) return true;
		const isStart = known.points.start(transaction) === point;
		const isCommit = known.points.commit(transaction) === point;
		return (!isStart || this.#mayStart(transaction)) && (!isCommit || this.#mayCommit(transaction, isStart));
	}

	#mayStart(transaction: number): boolean {
		const { problem, definition, writes } = this.#search;
		const { reads } = problem;
		for (let read = reads.start[transaction]!; read < reads.start[transaction + 1]!; read++) {
			const version = reads.version[read]!;
			if (version !== CHOICE && this.#current[reads.key[read]!] !== version) return false;
		}
		if (definition.visibility !== 'snapshot-isolation') return true;
		return writes.of(transaction).every((version) => this.#writing[writes.keyOf[version]!] === 0);
	}

	/** Whether no remaining read needs the versions that the transaction overwrites. */
	#mayCommit(transaction: number, isStart: boolean): boolean {
		const { problem, writes } = this.#search;
		const { reads } = problem;
		return writes.of(transaction).every((version) => {
			const key = writes.keyOf[version]!;
			const current = this.#current[key]!;
			let unread = current === INITIAL ? this.#unreadInitial[key]! : this.#unread[current]!;
			if (!isStart) return unread === 0;
			for (let read = reads.start[transaction]!; read < reads.start[transaction + 1]!; read++) {
				if (reads.version[read] === current && reads.key[read] === key) unread--;
			}
			return unread === 0;
		});
	}

	#execute(point: number): void {
		const { problem, known, writes } = this.#search;
		const { reads } = problem;
		const transaction = known.points.transactionOf(point);
		if (transaction === -1) return;
		if (known.points.start(transaction) === point) {
			for (let read = reads.start[transaction]!; read < reads.start[transaction + 1]!; read++) {
				this.#count(read, -1);
			}
			for (const version of writes.of(transaction)) this.#mark(writes.keyOf[version]!, 1);
		}
		if (known.points.commit(transaction) !== point) return;
		for (const version of writes.of(transaction)) {
			const key = writes.keyOf[version]!;
			this.#mark(key, -1);
			this.#current[key] = version;
		}
	}

	#count(read: number, change: number): void {
		const { reads } = this.#search.problem;
		const version = reads.version[read]!;
		const key = reads.key[read]!;
		if (version >= 0) this.#unread[version] = this.#unread[version]! + change;
		else if (version === INITIAL) this.#unreadInitial[key] = this.#unreadInitial[key]! + change;
	}

	#mark(key: number, change: number): void {
		this.#writing[key] = this.#writing[key]! + change;
	}
}
