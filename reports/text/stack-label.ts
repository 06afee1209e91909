import { describeStack, type SourceFrame } from '../../harness/model/index.ts';

/** Formats the frames that a reader needs: `save (store.py:31) ← add (service.py:12)`. Empty if there are none. */
export function stackLabel(frames: readonly SourceFrame[] | undefined, framesMax = 2): string {
	return describeStack(frames, framesMax) ?? '';
}
