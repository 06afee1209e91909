import type { SetElement } from './elements.ts';

/**
 * The outcome of an element, in Jepsen's terms.
 *
 * - `stable`: from some time on, every read contained it.
 * - `lost`: it was known, and from some time on, no read contained it. Or a `final-read` missed it.
 * - `never-read`: neither. No read began after it was known, or it was never known and never read.
 */
export type ElementOutcome =
	| {
			readonly kind: 'stable';
			/** The time from when it was known to the invocation of the last read without it, in nanoseconds. */
			readonly latency: number;
			/** Whether a read that began after it was known missed it. */
			readonly isStale: boolean;
	  }
	/**
	 * `latency`: the time from when it was known to the invocation of the last read that contained it; 0 if there is
	 * none.
	 */
	| { readonly kind: 'lost'; readonly latency: number }
	| { readonly kind: 'never-read' };

/**
 * A read that overlaps the add may miss the element. If it contains the element, the element is known, and only reads
 * that begin afterwards must contain it.
 */
export function outcomeOf({ known, lastPresent, lastAbsent }: SetElement): ElementOutcome {
	const presentSince = lastPresent?.invoked ?? -1;
	const absentSince = lastAbsent?.invoked ?? -1;
	const isMissedForGood = lastAbsent?.f === 'final-read' && known !== undefined && known.position < absentSince;
	if (known !== undefined && lastPresent !== undefined && absentSince < presentSince && !isMissedForGood) {
		const latency = lastAbsent === undefined ? 0 : Math.max(0, lastAbsent.invokedAt - known.at);
		return { kind: 'stable', latency, isStale: absentSince > known.position };
	}
	if (known !== undefined && known.position < absentSince) {
		return { kind: 'lost', latency: Math.max(0, (lastPresent?.invokedAt ?? 0) - known.at) };
	}
	return { kind: 'never-read' };
}
