import {
	type Anomaly,
	anomaliesLike,
	type RunRecord,
	type Signature,
	type SignedAnomaly,
	signedAnomalies,
	signedReviewItems,
	UsageError,
} from '../../../model/index.ts';

/** The position of a failure in a run, in nanoseconds. */
export interface RunFailure extends SignedAnomaly {
	readonly record: RunRecord;
	/** The time of the first operation of the proof, or of the violation of the invariant. */
	readonly from: number;
	/** The time at which the failure is complete. Later events are irrelevant. */
	readonly to: number;
}

/**
 * Returns the signature of the first anomaly of a run, or else of its first behavior to review. Throws a `UsageError` if there is none.
 *
 * @param wanted the type of an anomaly, or the name of a behavior
 */
export function chooseFailure(run: RunRecord, wanted: string | undefined): Signature {
	const signatures = [...signedAnomalies(run), ...signedReviewItems(run)].map(({ signature }) => signature);
	const found = signatures.find(
		({ type, kind, behavior }) => wanted === undefined || [type, kind, behavior].includes(wanted),
	);
	if (found !== undefined) return found;
	const types = [...new Set(signatures.map(({ type, behavior = type }) => behavior))];
	throw new UsageError(
		types.length === 0
			? 'Expected a run that failed, got a run without an anomaly: there is nothing to shrink'
			: `Expected \`--anomaly\` to be an anomaly of the run, got \`${wanted}\`. Choices: ${types.join(', ')}`,
	);
}

/** All failures with this signature, in the order of the verdict. */
export function failuresIn(record: RunRecord, signature: Signature): readonly RunFailure[] {
	return anomaliesLike(record, signature, 'operation').map((one) => ({
		record,
		...one,
		...spanOf(one.anomaly, record),
	}));
}

/** The failure that takes the least time to repeat. */
export function shortest(failures: readonly RunFailure[]): RunFailure {
	return failures.reduce((best, next) => (next.to - next.from < best.to - best.from ? next : best));
}

function spanOf({ operations, at }: Anomaly, { history }: RunRecord): { from: number; to: number } {
	const lasted = at?.toNanos !== undefined;
	if (at !== undefined && !lasted) return { from: at.timeNanos, to: at.timeNanos };
	const end = history.length === 0 ? 0 : history.event(history.length - 1).time;
	if (operations.length === 0) return { from: 0, to: end };
	const proof = operations.map((index) => history.operation(index));
	const completed = proof.map(({ completedAt }) => completedAt).filter(Number.isFinite);
	return {
		from: Math.min(...proof.map(({ invokedAt }) => invokedAt)),
		to: lasted || completed.length === 0 ? end : Math.max(...completed),
	};
}
