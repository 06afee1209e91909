import type { Visibility } from '../levels.ts';
import { CHOICE, INITIAL, type IsolationProblem } from '../problem.ts';
import { RW } from './order-graph.ts';
import type { KnownOrder } from './points.ts';
import { Writes } from './writes.ts';

/**
 * A transaction that reads a version and writes the key comes after that version, so every other reader of the
 * version comes before it. Two that overwrite the same version are a lost update: neither can come second if
 * transactions see what they overwrite (Huang et al., *MTC*, ICDE 2025). Takes linear time, and avoids the search for
 * histories of updates.
 */
export function addOverwrites(problem: IsolationProblem, order: KnownOrder, visibility: Visibility): void {
	const { reads } = problem;
	const overwriters = findOverwriters(problem);
	const { graph, points } = order;
	const hasReadOrder = visibility !== 'parallel-snapshot-isolation';
	for (let read = 0; read < reads.count && hasReadOrder; read++) {
		const reader = reads.transaction[read]!;
		for (const { transaction } of overwriters.get(versionOf(problem, read)) ?? []) {
			if (transaction !== reader) graph.add(points.start(reader), points.commit(transaction), RW, read);
		}
	}
	if (visibility !== 'snapshot-isolation' && hasReadOrder) return;
	for (const [one, other] of overwriters.values()) {
		if (one === undefined || other === undefined) continue;
		graph.add(points.commit(one.transaction), points.start(other.transaction), RW, one.read);
		graph.add(points.commit(other.transaction), points.start(one.transaction), RW, other.read);
	}
}

interface Overwriter {
	readonly transaction: number;
	/** The read of the version that it overwrites. */
	readonly read: number;
}

/** Indexed by version: the transactions that read it and write the key. Two are enough. */
function findOverwriters(problem: IsolationProblem): ReadonlyMap<number, readonly Overwriter[]> {
	const { reads } = problem;
	const writes = new Writes(problem);
	const overwriters = new Map<number, Overwriter[]>();
	for (let read = 0; read < reads.count; read++) {
		const transaction = reads.transaction[read]!;
		if (reads.version[read] === CHOICE || writes.find(transaction, reads.key[read]!) === -1) continue;
		const version = versionOf(problem, read);
		const known = overwriters.get(version);
		if (known === undefined) overwriters.set(version, [{ transaction, read }]);
		else if (known.length < 2 && known[0]?.transaction !== transaction) known.push({ transaction, read });
	}
	return overwriters;
}

/** The version of a read. The initial version of each key has a separate negative number. */
function versionOf({ reads }: IsolationProblem, read: number): number {
	const version = reads.version[read]!;
	return version === INITIAL ? INITIAL - reads.key[read]! - 2 : version;
}
