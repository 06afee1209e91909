import { type Anomaly, inOrderOfAnswers, type Verdict } from '../../harness/model/index.ts';

/**
 * Sorts all anomalies by importance: those that clients saw, the first wrong answer first, then
 * violated invariants by time.
 */
export function byImportance({ checkers: { invariants, ...others } }: Pick<Verdict, 'checkers'>): readonly Anomaly[] {
	const seen = inOrderOfAnswers(Object.values(others).flatMap(({ anomalies }) => anomalies));
	const violated = (invariants?.anomalies ?? []).toSorted((a, b) => timeOf(a) - timeOf(b));
	return [...seen, ...violated];
}

function timeOf({ at }: Anomaly): number {
	return at?.timeNanos ?? 0;
}
