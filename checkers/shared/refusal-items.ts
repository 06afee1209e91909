import type { Operation, ReviewItem } from '../../harness/model/index.ts';

/**
 * A request that the system has declined although its data permits it, and has not accepted since. The judge sees only an ordinary
 * answer there, so it takes a checker that knows the data.
 */
export interface LastingRefusal {
	/** What is refused, for the name of the behavior: `PATCH in items: status 409`. */
	readonly subject: string;
	readonly operation: Operation;
	readonly message: string;
}

/** Whether it has failed as refused, or without an outcome. A rate limit does not count. */
export function mayBeRefusal({ type, outcome = 'refused', status }: Operation): boolean {
	return type === 'fail' && outcome === 'refused' && status !== 429;
}

/** A transaction may conflict with another one, but not this often in a row. */
const conflictsMax = 3;

/** Whether concurrent operations can explain these refusals. */
export function mayBeConflicts(refused: readonly Operation[], all: readonly Operation[]): boolean {
	const hasOverlap = (one: Operation): boolean =>
		all.some((other) => other !== one && other.invoked < one.completed && other.completed > one.invoked);
	return refused.length <= conflictsMax && refused.every(hasOverlap);
}

/**
 * One item for each subject, with its last refusal as the example.
 *
 * @param ordinary those of a control run
 */
export function refusalItemsOf(
	refusals: readonly LastingRefusal[],
	ordinary: readonly LastingRefusal[] = [],
): readonly ReviewItem[] {
	const lastBySubject = new Map(refusals.map((one) => [one.subject, one]));
	for (const { subject } of ordinary) lastBySubject.delete(subject);
	return [...lastBySubject.values()].map(({ subject, operation, message }) => ({
		behavior: `refusals of ${subject}`,
		anomaly: { type: 'lasting-refusal', message, operations: [operation.invoked] },
		reason:
			'A system may refuse requests on purpose, for example until a lock expires. The run has not waited for that',
		count: refusals.filter((one) => one.subject === subject).length,
	}));
}
