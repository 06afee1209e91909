import { type Anomaly, type Operation, UsageError } from '../../../harness/model/index.ts';
import { canonical } from '../../shared/canonical.ts';
import { resurrectedElement, staleDeletedElement } from './anomalies.ts';
import type { SetElement, SetRead } from './elements.ts';

/** An element that must be absent in the end. */
export interface DeletedElement {
	readonly element: SetElement;
	readonly deletion: Operation;
	/** The reads of its key, in the order of their invocations. */
	readonly reads: readonly SetRead[];
}

/** Whether a deletion may have taken effect, so that a read may miss the element. */
export function mayBeDeleted({ changes }: SetElement): boolean {
	return changes.some(({ f }) => f === 'delete');
}

/**
 * The elements with an acknowledged deletion. An addition that may have been under way during the deletion may win. Throws a
 * `UsageError` for a deleted element that was added twice, which these rules cannot judge.
 */
export function deletedElements(elements: readonly SetElement[], all: readonly SetRead[]): readonly DeletedElement[] {
	return elements.filter(mayBeDeleted).flatMap((element) => {
		const { add, changes, key, value } = element;
		if (changes.filter(({ f }) => f === 'add').length > 1)
			throw new UsageError(
				`Expected a deleted element of set-full to be added only once, got ${JSON.stringify(value)} twice`,
			);
		const deletion = changes.find(
			({ f, type, invoked }) => f === 'delete' && type === 'ok' && add?.type === 'ok' && invoked > add.completed,
		);
		if (deletion === undefined) return [];
		return [{ element, deletion, reads: all.filter(({ read }) => canonical(read.key) === canonical(key)) }];
	});
}

/** A deleted element must be absent from each `final-read`, or else from the last read. */
export function resurrectionOf({ element, deletion, reads }: DeletedElement): Anomaly | undefined {
	const later = reads.filter(({ read }) => read.invoked > deletion.completed);
	const last = later.filter((one) => one.read.f === 'final-read' || one === later.at(-1));
	const found = last.find(({ elements }) => elements.has(element.index));
	return found && resurrectedElement(element, deletion, found.read);
}

/**
 * The first read that has a deleted element although its replica had already removed it. A replica that only lags behind has no such read.
 *
 * @param replicaOf the same value for all operations that must see the same state
 */
export function staleReadOf(
	{ element, deletion, reads }: DeletedElement,
	replicaOf: (operation: Operation) => unknown,
): Anomaly | undefined {
	const firstSeenAt = new Map<unknown, number>();
	const removedBy = new Map<unknown, Operation>([[replicaOf(deletion), deletion]]);
	for (const { read, elements } of reads) {
		const replica = replicaOf(read);
		const removal = removedBy.get(replica);
		const seenAt = firstSeenAt.get(replica) ?? Number.POSITIVE_INFINITY;
		if (elements.has(element.index)) {
			if (removal !== undefined && read.invoked > Math.max(removal.completed, deletion.completed))
				return staleDeletedElement(element, deletion, removal, read);
			firstSeenAt.set(replica, Math.min(seenAt, read.completed));
		} else if (removal === undefined && read.invoked > seenAt && read.completed > deletion.invoked)
			removedBy.set(replica, read);
	}
	return undefined;
}
