import { withScenario } from '../trials/candidate.ts';
import { outcomesOf } from '../trials/outcomes.ts';
import type { Trials } from '../trials/trials.ts';

/**
 * Keeps only the operations that prove the anomaly. Where each trial is slow, this is one step instead of many.
 */
export async function keepTheProof(trials: Trials): Promise<void> {
	const { best, failure } = trials;
	const { operations, finalOperations } = best.scenario;
	const proof = outcomesOf(best, failure.record).filter(({ invoked }) => failure.anomaly.operations.includes(invoked));
	const isProof = (operation: unknown): boolean => proof.some(({ planned }) => planned === operation);
	const kept = operations.filter(isProof);
	const keptInTheEnd = trials.keepsFinalOperations ? finalOperations : finalOperations.filter(isProof);
	if (kept.length === operations.length || kept.length + keptInTheEnd.length === 0) return;
	await trials.accepts(withScenario(best, { operations: kept, finalOperations: keptInTheEnd }));
}
