import { nowUnlessInterrupted } from '../../../harness/model/support/interruption.ts';
import type { OnConflict } from './decide.ts';

/** The search ended before it reached a decision. The message says which limit was exceeded. */
export class OutOfLimits extends Error {}

/** Applies the time and memory limits to one check. The returned function throws an `OutOfLimits` once the search exceeds them. */
export function limited(timeoutMs: number, memoryMb: number): OnConflict {
	const deadline = performance.now() + timeoutMs;
	return (searchBytes) => {
		if (nowUnlessInterrupted() > deadline) throw new OutOfLimits(`time ran out after ${timeoutMs} ms`);
		if (searchBytes > memoryMb * 2 ** 20) {
			throw new OutOfLimits(`the search needs more than ${memoryMb} MB of memory`);
		}
	};
}
