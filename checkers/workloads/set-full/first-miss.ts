import type { Operation } from '../../../harness/model/index.ts';
import { canonical } from '../../shared/canonical.ts';
import type { SetElement, SetRead } from './elements.ts';

/** A lost element, with the first read that misses it after it was last known to be in the set. */
export interface LostElement {
	readonly element: SetElement;
	readonly firstMiss: Operation;
}

/** Sorts lost elements by the first read that misses them. */
export function firstMissed(lost: readonly SetElement[], reads: readonly SetRead[]): readonly LostElement[] {
	const byKey = new Map<string, Operation[]>();
	for (const { read } of reads) {
		const name = canonical(read.key);
		const sameKey = byKey.get(name);
		if (sameKey === undefined) byKey.set(name, [read]);
		else sameKey.push(read);
	}
	return lost
		.flatMap((element) => {
			const later = firstAfter(lastKnown(element), byKey.get(canonical(element.key)) ?? []);
			// A `final-read` of one node may begin before the last read of another.
			const firstMiss = later ?? element.lastAbsent;
			return firstMiss === undefined ? [] : [{ element, firstMiss }];
		})
		.sort((a, b) => a.firstMiss.invoked - b.firstMiss.invoked);
}

/** The position at which the element was last seen: the call of the last read with it, or when it was first known. */
function lastKnown({ known, lastPresent }: SetElement): number {
	return Math.max(known?.position ?? -1, lastPresent?.invoked ?? -1);
}

/** @param reads in the order of their calls */
function firstAfter(position: number, reads: readonly Operation[]): Operation | undefined {
	let low = 0;
	let high = reads.length;
	while (low < high) {
		const middle = (low + high) >> 1;
		if (reads[middle]!.invoked > position) high = middle;
		else low = middle + 1;
	}
	return reads[low];
}
