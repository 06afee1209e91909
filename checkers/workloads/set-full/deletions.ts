import { type Anomaly, UsageError } from '../../../harness/model/index.ts';
import { canonical } from '../../shared/canonical.ts';
import { resurrectedElement } from './anomalies.ts';
import type { SetElement, SetRead } from './elements.ts';

/** Whether a deletion may have taken effect, so that a read may miss the element. */
export function mayBeDeleted({ changes }: SetElement): boolean {
	return changes.some(({ f }) => f === 'delete');
}

/**
 * A deleted element must be absent from each `final-read`, or else from the last read. An addition that may have been under way
 * during the deletion may win. Throws a `UsageError` for a deleted element that was added twice, which this rule cannot judge.
 */
export function resurrectionOf(element: SetElement, reads: readonly SetRead[]): Anomaly | undefined {
	const { add, changes, key, value, index } = element;
	if (changes.filter(({ f }) => f === 'add').length > 1)
		throw new UsageError(
			`Expected a deleted element of set-full to be added only once, got ${JSON.stringify(value)} twice`,
		);
	const deletion = changes.find(
		({ f, type, invoked }) => f === 'delete' && type === 'ok' && add?.type === 'ok' && invoked > add.completed,
	);
	if (deletion === undefined) return undefined;
	const later = reads.filter(({ read }) => read.invoked > deletion.completed && canonical(read.key) === canonical(key));
	const last = later.filter((one) => one.read.f === 'final-read' || one === later.at(-1));
	const found = last.find(({ elements }) => elements.has(index));
	return found && resurrectedElement(element, deletion, found.read);
}
