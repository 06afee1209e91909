import type { JsonValue, Operation } from '../../../harness/model/index.ts';
import type { SetElement, SetEvidence, SetRead } from '../set-full/elements.ts';

/** An element that is missing in a final read. */
export interface LostBroadcast {
	readonly element: SetElement;
	/** The final reads without it, one for each node. */
	readonly missedBy: readonly Operation[];
}

/** Reads named `final-read`. Their value is the node that was read. */
export function finalReadsOf({ reads }: SetEvidence): readonly SetRead[] {
	return reads.filter(({ read }) => read.f === 'final-read');
}

/**
 * Elements that were known before the first final read began, and are missing in one of them. An element is known if
 * it was acknowledged or read: if one node has it, all others must receive it.
 */
export function lostElementsOf({ elements }: SetEvidence, finalReads: readonly SetRead[]): readonly LostBroadcast[] {
	const begin = finalReads.reduce((first, { read }) => Math.min(first, read.invoked), Number.POSITIVE_INFINITY);
	return elements
		.filter(({ known, add }) => add !== undefined && known !== undefined && known.position < begin)
		.map((element) => ({ element, missedBy: missing(element, finalReads) }))
		.filter(({ missedBy }) => missedBy.length > 0);
}

function missing(element: SetElement, finalReads: readonly SetRead[]): readonly Operation[] {
	const byNode = new Map<JsonValue, Operation>();
	for (const { read, elements } of finalReads) if (!elements.has(element.index)) byNode.set(read.input, read);
	return [...byNode.values()];
}
