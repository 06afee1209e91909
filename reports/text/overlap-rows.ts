import type { Overlap, OverlapStep } from '../../harness/model/index.ts';

/** A step of an overlap, and its column: 0 is the left one. */
export type OverlapRow = OverlapStep & { readonly side: number };

/** The steps of both sides in order of time. */
export function overlapRows({ sides }: Overlap): readonly OverlapRow[] {
	return sides.flatMap(({ steps }, side) => steps.map((step) => ({ ...step, side }))).sort((a, b) => a.time - b.time);
}
