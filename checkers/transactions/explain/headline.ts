import type { Dependency } from './dependencies.ts';
import type { TransactionNarrator } from './sentences.ts';

/** The usual names of phenomena, without their suffix for real time and sessions. */
const names: ReadonlyMap<string, string> = new Map([
	['G0', 'Write cycle'],
	['G1c', 'Circular reads'],
	['G-single', 'Read skew'],
	['G2-item', 'Missed writes'],
	['write-skew', 'Write skew'],
	['lost-update', 'Lost update'],
	['long-fork', 'Long fork'],
]);

/** A longer cycle does not fit into a sentence. */
const edgesMax = 3;

/**
 * A cycle in one sentence: `Read skew: T1 read T2's append of 5 to y, but T1 did not observe T2's append of 3 to x.`
 * The missed write comes last.
 *
 * @param type the type of the anomaly
 */
export function headline(type: string, cycle: readonly Dependency[], narrator: TransactionNarrator): string {
	const missed = cycle.filter((dependency) => dependency.type === 'rw');
	const own = type.startsWith('G-single') && missed.length === 1 && narrator.missedOwnWrite(missed[0]!);
	if (own) return `Missed own write: ${own}.`;
	const name = (type.startsWith('G-single') && missedWriteName(cycle)) || phenomenonName(type);
	if (cycle.length > edgesMax) return `${name}: the results of ${cycle.length} transactions contradict each other.`;
	const others = cycle.filter((dependency) => dependency.type !== 'rw');
	const parts = [others, missed].filter((some) => some.length > 0);
	const sentence = parts.map((some) => some.map((one) => narrator.because(one)).join(', and ')).join(', but ');
	return `${name}: ${partlySeen(cycle, narrator) ?? changedBetween(cycle, narrator) ?? sentence}.`;
}

/** `Read skew` for `G-single-realtime`. */
export function phenomenonName(type: string): string {
	return names.get(type.replace(/-(?:realtime|process)$/, '')) ?? 'Contradiction';
}

/** It is a read skew only if the reader has seen another write. Undefined then. */
function missedWriteName(cycle: readonly Dependency[]): string | undefined {
	const has = (type: Dependency['type']): boolean => cycle.some((dependency) => dependency.type === type);
	if (has('session') || has('realtime')) return 'Stale read';
	return has('wr') || has('visible') ? undefined : 'Missed write';
}

/** A transaction that saw one write of another transaction, and missed another one. */
function partlySeen(cycle: readonly Dependency[], narrator: TransactionNarrator): string | undefined {
	const [seen, missed] = ['wr', 'rw'].map((type) => cycle.find((dependency) => dependency.type === type));
	if (cycle.length !== 2 || seen === undefined || missed === undefined) return undefined;
	const seenKey = narrator.keyOf(seen);
	const missedKey = narrator.keyOf(missed);
	const writer = narrator.name(seen.from);
	const reader = narrator.name(seen.to);
	const write = `${writer}'s ${narrator.write(seen.from, seenKey)}`;
	if (seenKey === missedKey) {
		return `${reader} read the same key twice, with different results: one read has ${write}, and another one misses it`;
	}
	const parts = `${reader} saw ${write}, but missed its ${narrator.write(seen.from, missedKey)}`;
	if (!narrator.hasOrderedReads) return parts;
	return missed.about < seen.about
		? `${parts}. ${writer} took effect between these two reads of ${reader}`
		: `${parts}, which ${reader} read later. The changes of ${writer} did not become visible together`;
}

/** A transaction that read a value, and changed it after another transaction had done so. */
function changedBetween(cycle: readonly Dependency[], narrator: TransactionNarrator): string | undefined {
	const [earlier, missed] = ['ww', 'rw'].map((type) => cycle.find((dependency) => dependency.type === type));
	if (cycle.length !== 2 || earlier === undefined || missed === undefined) return undefined;
	const key = narrator.keyOf(earlier);
	if (key !== narrator.keyOf(missed)) return undefined;
	const first = narrator.name(earlier.from);
	const second = narrator.name(earlier.to);
	return `${first}'s ${narrator.write(earlier.from, key)} came between ${second}'s read of it and ${second}'s ${narrator.write(earlier.to, key)}`;
}
