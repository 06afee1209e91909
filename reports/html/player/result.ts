import { nodesOf, type RunRecord } from '../../../harness/model/index.ts';
import { describeFault } from '../../faults/describe-fault.ts';
import { endOf, outcome } from '../../outcome.ts';
import { firstFound, witnessOf } from '../../verdict/witness.ts';
import type { Result } from './protocol.ts';

/** What the page shows about a run that it has simulated. */
export function resultOf(run: RunRecord, given: Pick<Result, 'scenario' | 'mutants' | 'command' | 'repro'>): Result {
	const { verdict, reason, operations } = outcome(run);
	const anomaly = firstFound(run)?.anomaly;
	const end = anomaly === undefined ? Number.NaN : endOf(anomaly, witnessOf(anomaly, run.history).operations);
	const faultTexts = given.scenario.faults.map(({ fault }) => {
		const { targets, parameters } = describeFault(fault, nodesOf(run.options));
		return parameters === '' ? targets : `${targets}: ${parameters}`;
	});
	const { traceHash } = run.verdict;
	return { ...given, verdict, reason, operations, faultTexts, traceHash, anomalyAt: Number.isFinite(end) ? end : null };
}
