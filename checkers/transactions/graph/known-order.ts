import { zeros } from '../../../harness/model/history/growth.ts';
import { INFO, NEVER } from '../history/recorded.ts';
import type { LevelDefinition } from '../levels.ts';
import { ABSENT, CHOICE, COMMITTED, INITIAL, type IsolationProblem } from '../problem.ts';
import { Latecomers } from './latecomers.ts';
import { OrderGraph, REALTIME, RW, SESSION, THROUGH, WITHIN, WR, WW } from './order-graph.ts';
import { addOverwrites } from './overwrites.ts';
import type { KnownOrder, Points } from './points.ts';
import { addVisibleWrites } from './visible-writes.ts';

/**
 * Builds the graph of dependencies that certainly hold at a level. If every read identifies its version and the order
 * of versions is known, the level holds if and only if this graph has no cycle.
 *
 * For snapshot isolation and prefix, a transaction has two points: it reads the state at its start and writes at its
 * commit (Cerone and Gotsman, *Analysing Snapshot Isolation*, 2018, as a graph with two layers).
 */
export function knownOrder(problem: IsolationProblem, { visibility, keeps }: LevelDefinition): KnownOrder {
	const { recorded, reads } = problem;
	const hasSnapshots = visibility === 'snapshot-isolation' || visibility === 'prefix';
	const points = hasSnapshots ? twoPoints(recorded.count) : onePoint(recorded.count);
	const graph = new OrderGraph(points.perTransaction * recorded.count, 2 * reads.count + problem.writers.items.length);
	if (hasSnapshots) {
		for (let transaction = 0; transaction < recorded.count; transaction++) {
			graph.add(points.start(transaction), points.commit(transaction), WITHIN);
		}
	}
	const order = { graph, points };
	if (visibility !== 'read-uncommitted') addReadsFrom(problem, order);
	addVersionOrder(problem, order, visibility === 'snapshot-isolation');
	if (hasSnapshots || visibility === 'serializable') addAntiDependencies(problem, order);
	const seesOverwritten = visibility === 'serializable' || visibility.endsWith('snapshot-isolation');
	if (problem.kind !== 'list' && (hasSnapshots || seesOverwritten)) addOverwrites(problem, order, visibility);
	if (keeps !== 'none') addSessions(problem, order);
	if (keeps === 'real-time') addRealTime(problem, order);
	addVisibleWrites(problem, order, visibility, keeps !== 'none');
	return order;
}

function onePoint(count: number): Points {
	const same = (transaction: number): number => transaction;
	return { perTransaction: 1, start: same, commit: same, transactionOf: (point) => (point < count ? point : -1) };
}

function twoPoints(count: number): Points {
	return {
		perTransaction: 2,
		start: (transaction) => 2 * transaction,
		commit: (transaction) => 2 * transaction + 1,
		transactionOf: (point) => (point < 2 * count ? point >> 1 : -1),
	};
}

function addReadsFrom({ reads, writers }: IsolationProblem, { graph, points }: KnownOrder): void {
	for (let read = 0; read < reads.count; read++) {
		const version = reads.version[read]!;
		if (version < 0) continue;
		const writer = writers.items[version]!;
		const reader = reads.transaction[read]!;
		graph.add(points.commit(writer), points.start(reader), WR, read);
	}
}

/**
 * Adds an edge from each version to the next one. Under snapshot isolation, the second transaction starts after the
 * first one's commit.
 */
function addVersionOrder(problem: IsolationProblem, { graph, points }: KnownOrder, isExclusive: boolean): void {
	const { keys, writers, ordered, restIsLater } = problem;
	const next = isExclusive ? points.start : points.commit;
	for (let key = 0; key < keys.length; key++) {
		const first = writers.start[key]!;
		const last = first + ordered[key]! - 1;
		for (let version = first; version < last; version++) {
			const writer = writers.items[version]!;
			const overwriter = writers.items[version + 1]!;
			graph.add(points.commit(writer), next(overwriter), WW, version + 1);
		}
		if (!restIsLater || last < first) continue;
		for (let version = last + 1; version < writers.start[key + 1]!; version++) {
			graph.add(points.commit(writers.items[last]!), next(writers.items[version]!), WW, version);
		}
	}
}

/** Adds anti-dependency (rw) edges from a transaction that read a version to the writers of later versions. */
function addAntiDependencies(problem: IsolationProblem, { graph, points }: KnownOrder): void {
	const { reads, writers, ordered, restIsLater, committed } = problem;
	const latecomers = new Latecomers(problem, graph, points);
	for (let read = 0; read < reads.count; read++) {
		const version = reads.version[read]!;
		if (version === CHOICE) continue;
		const key = reads.key[read]!;
		const reader = reads.transaction[read]!;
		const first = writers.start[key]!;
		const afterOrdered = first + ordered[key]!;
		const next = version === INITIAL ? first : version + 1;
		const isOrdered = version === INITIAL || version < afterOrdered;
		if (isOrdered && next < afterOrdered) {
			const overwriter = writers.items[next]!;
			if (overwriter !== reader && committed[overwriter] === COMMITTED) {
				graph.add(points.start(reader), points.commit(overwriter), RW, read);
			}
		}
		if (version === INITIAL ? next >= afterOrdered || !restIsLater : restIsLater && next === afterOrdered) {
			latecomers.comeAfter(reader, key, read);
		}
	}
}

/**
 * Each committed transaction comes before the next one of its session. A transaction with an unknown outcome may
 * commit at any later time.
 */
function addSessions({ recorded, committed }: IsolationProblem, { graph, points }: KnownOrder): void {
	const last = zeros(Int32Array, recorded.sessionCount).fill(-1);
	for (let transaction = 0; transaction < recorded.count; transaction++) {
		if (committed[transaction] === ABSENT) continue;
		const session = recorded.session[transaction]!;
		const before = last[session]!;
		if (before !== -1) graph.add(points.commit(before), points.start(transaction), SESSION);
		if (recorded.outcome[transaction] !== INFO) last[session] = transaction;
	}
}

/**
 * Adds real-time order with a linear number of edges: a chain of points, each after all transactions that had
 * returned by then.
 */
function addRealTime({ recorded, committed }: IsolationProblem, { graph, points }: KnownOrder): void {
	const transactionAt = zeros(Int32Array, recorded.length).fill(-1);
	for (let transaction = 0; transaction < recorded.count; transaction++) {
		if (committed[transaction] === ABSENT) continue;
		transactionAt[recorded.invoked[transaction]!] = transaction;
		const completed = recorded.completed[transaction]!;
		if (completed !== NEVER) transactionAt[completed] = transaction;
	}
	let last = -1;
	let isClosed = true;
	for (const [at, transaction] of transactionAt.entries()) {
		if (transaction === -1) continue;
		if (at === recorded.invoked[transaction]) {
			isClosed = true;
			if (last !== -1) graph.add(last, points.start(transaction), THROUGH);
			continue;
		}
		if (isClosed) {
			const point = graph.addPoint();
			if (last !== -1) graph.add(last, point, THROUGH);
			last = point;
			isClosed = false;
		}
		graph.add(points.commit(transaction), last, REALTIME);
	}
}
