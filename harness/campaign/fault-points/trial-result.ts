import type { RunEnvironment } from '../../controller/run-test.ts';
import {
	isSameFailure,
	type RunRecord,
	type Signature,
	signedAnomalies,
	signedReviewItems,
	textOfError,
} from '../../model/index.ts';

export type TrialResult =
	{ readonly kind: 'valid' } | Invalid | { readonly kind: 'undecided'; readonly reason: string };

/** A trial with an anomaly, or else with a behavior to review. The search for its earliest cause is the same. */
export interface Invalid {
	readonly kind: 'invalid';
	/** At least one. */
	readonly signatures: readonly Signature[];
	/** Set if the signatures are those of behaviors to review. */
	readonly isToReview?: true;
	readonly traceHash?: string;
}

export function resultOfRun(run: RunRecord): TrialResult {
	const { valid, checkers, traceHash } = run.verdict;
	if (valid === true) return { kind: 'valid' };
	if (valid === 'unknown') {
		const signatures = signedReviewItems(run).map(({ signature }) => signature);
		if (signatures.length > 0)
			return { kind: 'invalid', signatures, isToReview: true, ...(traceHash !== null && { traceHash }) };
		const { reason } =
			[checkers['recovery'], ...Object.values(checkers)].find((result) => result?.valid === valid) ?? {};
		return { kind: 'undecided', reason: reason ?? 'no checker could decide' };
	}
	const signatures = signedAnomalies(run)
		.map(({ signature }) => signature)
		.filter(({ checker }) => checkers[checker]!.valid === false);
	return { kind: 'invalid', signatures, ...(traceHash !== null && { traceHash }) };
}

/** Rethrows the error if the campaign was interrupted. */
export function resultOfError(error: unknown, { signal }: RunEnvironment): TrialResult {
	if (signal?.aborted) throw error;
	return { kind: 'undecided', reason: textOfError(error) };
}

/** Whether the result has an anomaly of this family. */
export function shows(result: TrialResult, wanted: Signature): boolean {
	return result.kind === 'invalid' && result.signatures.some((one) => isSameFailure(one, wanted, 'family'));
}
