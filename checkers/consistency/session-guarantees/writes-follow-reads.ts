import type { Budget } from '../budget.ts';
import { type Causality, isRead } from '../causality.ts';
import { type Forced, ForcedAtKey, type PrefixBounds } from '../forced.ts';
import type { Edge } from '../order-graph.ts';
import { type Writers, writersByKey } from '../writers.ts';

/**
 * Writes follow reads (Terry et al. 1994): a process that sees a write also sees everything that its writer had read
 * before. So an answer is never visible without its question. This is transitive.
 *
 * The visible writes are not a prefix of a session, so each key is checked separately; O(n · writers) for each key
 * with a suspicious read.
 */
export function forcedByWritesFollowReads(causality: Causality, suspects: readonly number[], budget: Budget): Forced[] {
	const { history, graph } = causality;
	const suspectsByKey = new Map<number, Set<number>>();
	for (const read of suspects) {
		const key = history.key[read]!;
		if (suspectsByKey.get(key)?.add(read) === undefined) suspectsByKey.set(key, new Set([read]));
	}
	const writers = writersByKey(history);
	const readers = Int32Array.from(graph.successors, (edges) => edges.filter(isReading).length);
	const forced: Forced[] = [];
	for (const [key, reads] of suspectsByKey) {
		const atKey = new ForcedAtKey(history, writers[key]!, budget, forced);
		collectAt(key, causality, writers[key]!, readers.slice(), reads, atKey, budget);
	}
	return forced;
}

/**
 * Writes to one key: for each writing session, the position of its latest write, plus one. Earlier writes follow from
 * the session's order.
 */
type Seen = PrefixBounds;

function collectAt(
	key: number,
	{ history, order }: Causality,
	writers: readonly Writers[],
	/** By write: the number of remaining readers. */
	readersLeft: Int32Array,
	suspects: ReadonlySet<number>,
	forced: ForcedAtKey,
	budget: Budget,
): void {
	const { session, position, readsFrom } = history;
	const column = new Map(writers.map((one, i) => [one.session, i]));
	/** The writes visible to a session through its reads, and those together with the reads themselves. */
	const visible: (Seen | undefined)[] = new Array(history.sessions.length);
	const read: (Seen | undefined)[] = new Array(history.sessions.length);
	/** The writes that were visible when a write was made, for its readers. */
	const behind = new Map<number, Seen>();
	for (const operation of order) {
		budget.spend();
		const own = session[operation]!;
		const returned = readsFrom[operation]!;
		if (isRead(operation, history) && returned >= 0) {
			const more = behind.get(returned);
			if (more !== undefined) {
				visible[own] = merged(visible[own], more);
				read[own] = merged(read[own], more);
			}
			readersLeft[returned] = readersLeft[returned]! - 1;
			if (readersLeft[returned] === 0) behind.delete(returned);
			if (history.key[operation] === key) {
				const seen = new Int32Array(writers.length);
				seen[column.get(session[returned]!)!] = position[returned]! + 1;
				read[own] = merged(read[own], seen);
			}
		}
		const sees = visible[own];
		if (sees !== undefined && suspects.has(operation)) forced.add(operation, returned, sees);
		// A cas reads before it writes.
		const before = read[own];
		if (readersLeft[operation]! > 0 && before !== undefined) behind.set(operation, before);
	}
}

function isReading({ cause }: Edge): boolean {
	return cause.kind === 'reads-from';
}

/** Does not change its arguments, because writes share them. */
function merged(one: Seen | undefined, other: Seen): Seen {
	if (one === undefined) return other;
	let isMore = false;
	for (let i = 0; i < other.length && !isMore; i++) isMore = other[i]! > one[i]!;
	return isMore ? one.map((count, i) => Math.max(count, other[i]!)) : one;
}
