import type { FailedAssertion } from '../../../model/assertions/assertion-log.ts';
import { type Anomaly, type BrokenInvariant, truncate } from '../../../model/index.ts';
import { isWanted } from '../../execute/environment.ts';
import type { RecordedRun } from '../../execute/execute.ts';
import { findingsIn, type RuleContext, type RunFinding } from '../finding.ts';

/** No white-box invariant was broken, and no assertion of a program has failed. */
export function invariants(
	{ test, invariants: report, assertions }: RecordedRun,
	context: RuleContext,
): readonly RunFinding[] {
	const failed = test.options.invariants === 'off' ? [] : assertions.failed;
	if (!isWanted(context, 'invariants') || (report === null && failed.length === 0)) return [];
	const anomalies = [...(report?.broken ?? []).map(anomalyOf), ...failed.map(anomalyOfAssertion)];
	return findingsIn('invariants', {
		valid: anomalies.length === 0,
		anomalies,
		// Invariants are checked during the run, so they take no time afterwards.
		millis: 0,
		...(report && { statistics: { watched: report.watched, events: report.events } }),
	});
}

function anomalyOfAssertion({ message, node, time, location, details }: FailedAssertion): Anomaly {
	const where = location === undefined ? '' : ` in ${location}`;
	const values = details === undefined ? '' : ` Details: ${truncate(JSON.stringify(details), 500)}`;
	return {
		type:
			message
				.toLowerCase()
				.match(/[\p{L}\p{N}]+/gu)
				?.join('-') ?? 'assertion',
		message: `The assertion \`${message}\` failed at ${(time / 1e9).toFixed(3)} s at ${node}${where}.${values}`,
		operations: [],
		at: { timeNanos: time, node },
	};
}

function anomalyOf({ invariant, message, node, time, event, number }: BrokenInvariant): Anomaly {
	const seconds = (time / 1e9).toFixed(3);
	return {
		type: invariant,
		message: `${message}. Violated at ${seconds} s at ${node}, by the event \`${event}\` (number ${number} of the trace).`,
		operations: [],
		at: { timeNanos: time, node },
		details: { event, eventNumber: number },
	};
}
