import { countOf } from '../../../model/support/words.ts';
import type { Size } from './candidate.ts';

/** How far a run was shrunk: not at all or only partly, because the search ended early; or as far as the search can. */
export type Extent = 'not' | 'partly' | 'fully';

/**
 * Why a search ended.
 *
 * - `smallest`: the run has only a short proof and one cause, and needs each of them.
 * - `irreducible`: no single operation or fault can be removed, but a different run may be smaller.
 * - `effort`: further simulations were unlikely to help.
 * - `budget`, `interrupted`: the next result may differ.
 */
export type EndReason = 'smallest' | 'irreducible' | 'effort' | 'budget' | 'interrupted';

/**
 * @param isSmaller whether the search found a smaller run
 * @param earlier the repro from which it has continued
 */
export function extentOf(isSmaller: boolean, ended: EndReason, earlier?: { readonly shrunk?: Extent }): Extent {
	if (ended !== 'budget' && ended !== 'interrupted') return 'fully';
	if (isSmaller) return 'partly';
	return earlier === undefined ? 'not' : (earlier.shrunk ?? 'fully');
}

/** A search for the smallest run. */
export interface ShrinkSearch {
	readonly before: Size;
	readonly after: Size;
	readonly ended: EndReason;
	readonly extent: Extent;
}

/**
 * Says what the search achieved: `shrunk from 1344 operations and 30 faults to 3 and 2`, or `not shrunk, because the budget ran
 * out (1344 operations, 30 faults)`.
 */
export function formatExtent({ before, after, ended, extent }: ShrinkSearch): string {
	const reason = ended === 'interrupted' ? 'the search was interrupted' : 'the budget ran out';
	const operations = countOf(before.operations, 'operation');
	const faults = countOf(before.faults, 'fault');
	const isSame = before.operations === after.operations && before.faults === after.faults;
	if (extent === 'not' || (extent === 'partly' && isSame))
		return `not shrunk, because ${reason} (${operations}, ${faults})`;
	const sizes = `shrunk from ${operations} and ${faults} to ${after.operations} and ${after.faults}`;
	return extent === 'partly' ? `${sizes} before ${reason}` : sizes;
}
