import { initialWrite, noRead, type RegisterHistory } from './register-history.ts';

/** The intervals in which operations may take effect, as positions in the history. */
export interface Spans {
	invoked(operation: number): number;
	completed(operation: number): number;
}

/**
 * Checks whether the operations on one register, grouped by `blocksOf`, are linearizable within the given spans: the
 * zones of Gibbons and Korach (1997), one for each chain of cas. The write and the reads of a value are adjacent in
 * every order, and so is a chain of cas. Such a block lies between its first completion and its last invocation. Two
 * blocks conflict if each would have to be first. O(n log n).
 */
export function isLinearizable(blocks: readonly ZoneBlock[], spans: Spans): boolean {
	const zones: Zone[] = [];
	for (const block of blocks) {
		const zone = zoneOf(block, spans);
		if (zone === undefined) return false;
		zones.push(zone);
	}
	return areCompatible(zones);
}

/** A value of a plain write, followed by the values that a chain of cas derived from it, each with its readers. */
export type ZoneBlock = readonly { readonly write: number; readonly readers: readonly number[] }[];

/** From the first completion to the last invocation. `first` is after `last` if all operations of a block overlap. */
interface Zone {
	readonly first: number;
	readonly last: number;
}

/** Returns nothing if two cas found the same value, or if cas form a cycle: the history is then not linearizable. */
export function blocksOf(
	operations: readonly number[],
	{ readsFrom, writes }: RegisterHistory,
): readonly ZoneBlock[] | undefined {
	const readers = new Map<number, number[]>();
	const next = new Map<number, number>();
	for (const operation of operations) {
		const returned = readsFrom[operation]!;
		if (returned === noRead) continue;
		if (writes[operation] === 1) {
			if (next.has(returned)) return undefined;
			next.set(returned, operation);
		} else if (readers.get(returned)?.push(operation) === undefined) readers.set(returned, [operation]);
	}
	const heads = operations.filter((one) => writes[one] === 1 && readsFrom[one] === noRead);
	const blocks = [initialWrite, ...heads].map((head) => {
		const block = [];
		for (let write: number | undefined = head; write !== undefined; write = next.get(write)) {
			block.push({ write, readers: readers.get(write) ?? [] });
		}
		return block;
	});
	const inBlocks = blocks.reduce((sum, block) => sum + block.length, 0);
	return inBlocks === 1 + operations.filter((one) => writes[one] === 1).length ? blocks : undefined;
}

/**
 * Returns nothing if an operation on a later value of the block completed before one on an earlier value was invoked.
 */
function zoneOf(block: ZoneBlock, { invoked, completed }: Spans): Zone | undefined {
	let first = Number.POSITIVE_INFINITY;
	let last = Number.NEGATIVE_INFINITY;
	for (const { write, readers } of block) {
		if (write === initialWrite) first = Number.NEGATIVE_INFINITY;
		else {
			if (completed(write) < last) return undefined;
			first = Math.min(first, completed(write));
			last = Math.max(last, invoked(write));
		}
		if (readers.some((read) => completed(read) < last)) return undefined;
		for (const read of readers) {
			first = Math.min(first, completed(read));
			last = Math.max(last, invoked(read));
		}
	}
	return { first, last };
}

/** No two blocks exclude each other. This suffices, because longer cycles contain such a pair. */
function areCompatible(zones: readonly Zone[]): boolean {
	const forward = zones.filter(({ first, last }) => first < last).sort((a, b) => a.first - b.first);
	for (let i = 1; i < forward.length; i++) {
		if (forward[i]!.first < forward[i - 1]!.last) return false;
	}
	return zones.every(({ first, last }) => {
		if (first < last) return true;
		const around = lastBefore(forward, last);
		return around === undefined || around.last <= first;
	});
}

/** The last zone that begins before a position; zones are sorted by `first`. */
function lastBefore(zones: readonly Zone[], position: number): Zone | undefined {
	let low = 0;
	let high = zones.length;
	while (low < high) {
		const middle = (low + high) >> 1;
		if (zones[middle]!.first < position) low = middle + 1;
		else high = middle;
	}
	return zones[low - 1];
}
