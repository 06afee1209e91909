import type { CheckerResult } from '../../harness/model/index.ts';
import type { AnomalyCollector } from './anomaly-collector.ts';

/**
 * The verdict of a checker: invalid with anomalies, otherwise valid, or unknown if nothing was tested.
 *
 * @param unknown the reason for an unknown verdict: `nothing was tested: no echo was answered`
 */
export function verdictOf(
	collector: AnomalyCollector,
	unknown: string | undefined,
): Pick<CheckerResult, 'valid' | 'reason' | 'anomalies' | 'anomalyCount' | 'omitted'> {
	const { anomalies, count } = collector;
	if (count > anomalies.length)
		return { valid: false, anomalies, anomalyCount: count, omitted: () => collector.omitted() };
	if (count > 0) return { valid: false, anomalies };
	if (unknown === undefined) return { valid: true, anomalies };
	return { valid: 'unknown', reason: unknown, anomalies };
}
