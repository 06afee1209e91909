import { zeros } from '../../../harness/model/history/growth.ts';
import { INFO } from '../history/recorded.ts';
import type { Visibility } from '../levels.ts';
import { ABSENT, type IsolationProblem } from '../problem.ts';
import { addVisible } from './add-visible.ts';
import { addCausallyVisible } from './causal.ts';
import type { KnownOrder } from './points.ts';
import { Writes } from './writes.ts';

/**
 * No read misses a visible write: a visible writer of the key comes before the writer of the returned version. For
 * monotonic atomic view, read atomic and causal, the reads determine visibility, so these constraints are edges
 * (Biswas and Enea, *On the Complexity of Checking Transactional Consistency*, OOPSLA 2019; Møldrup and Pavlogiannis,
 * *AWDIT*, PLDI 2025).
 */
export function addVisibleWrites(
	problem: IsolationProblem,
	order: KnownOrder,
	visibility: Visibility,
	keepsSessions: boolean,
): void {
	if (visibility === 'causal') addCausallyVisible(problem, order);
	if (visibility === 'monotonic-atomic-view' || visibility === 'read-atomic') {
		addDirectlyVisible(problem, order, visibility === 'monotonic-atomic-view');
	}
	// On weaker levels the commit order respects session order, but a transaction need not see earlier writes of its
	// session.
	if (visibility === 'read-atomic' && keepsSessions) addVisibleInSession(problem, order);
}

/** A transaction sees the transactions that it reads from. For monotonic atomic view, only its later reads do. */
function addDirectlyVisible(problem: IsolationProblem, order: KnownOrder, isOnlyLater: boolean): void {
	const { recorded, reads, writers } = problem;
	const writes = new Writes(problem);
	/** Indexed by transaction: the last reader that was compared with it. */
	const comparedBy = zeros(Int32Array, recorded.count).fill(-1);
	for (let reader = 0; reader < recorded.count; reader++) {
		const first = reads.start[reader]!;
		const end = reads.start[reader + 1]!;
		if (end - first < 2) continue;
		for (let source = first; source < end; source++) {
			const from = reads.version[source]!;
			if (from < 0) continue;
			const writer = writers.items[from]!;
			if (comparedBy[writer] === reader) continue;
			comparedBy[writer] = reader;
			for (let read = isOnlyLater ? source + 1 : first; read < end; read++) {
				const version = reads.version[read]!;
				if (read === source || (version >= 0 && writers.items[version] === writer)) continue;
				const visible = writes.find(writer, reads.key[read]!);
				if (visible !== -1) addVisible(problem, order, read, visible);
			}
		}
	}
}

/**
 * A transaction sees the earlier ones of its session. The last write of each key is enough, because session order is
 * preserved.
 */
function addVisibleInSession(problem: IsolationProblem, order: KnownOrder): void {
	const { recorded, reads, committed } = problem;
	const writes = new Writes(problem);
	const last = Array.from({ length: recorded.sessionCount }, () => new Map<number, number>());
	for (let transaction = 0; transaction < recorded.count; transaction++) {
		if (committed[transaction] === ABSENT || recorded.outcome[transaction] === INFO) continue;
		const lastOfSession = last[recorded.session[transaction]!]!;
		for (let read = reads.start[transaction]!; read < reads.start[transaction + 1]!; read++) {
			const visible = lastOfSession.get(reads.key[read]!);
			if (visible !== undefined && visible !== reads.version[read]) addVisible(problem, order, read, visible);
		}
		for (const version of writes.of(transaction)) lastOfSession.set(writes.keyOf[version]!, version);
	}
}
