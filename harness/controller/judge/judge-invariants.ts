import type { BrokenInvariant, CheckerResult, InvariantReport } from '../../model/index.ts';

/**
 * Converts the report on white-box invariants to a result of the checker `invariants`; empty if no invariants were
 * checked.
 */
export function judgeInvariants(report: InvariantReport | null): { readonly invariants?: CheckerResult } {
	if (report === null) return {};
	const { watched, events, broken } = report;
	return {
		invariants: {
			valid: broken.length === 0,
			anomalies: broken.map(anomalyOf),
			// Invariants are checked during the run, so they take no time afterwards.
			millis: 0,
			statistics: { watched, events },
		},
	};
}

function anomalyOf({
	invariant,
	message,
	node,
	time,
	event,
	number,
}: BrokenInvariant): CheckerResult['anomalies'][number] {
	const seconds = (time / 1e9).toFixed(3);
	return {
		type: invariant,
		message: `${message}. Violated at ${seconds} s at ${node}, by the event \`${event}\` (number ${number} of the trace).`,
		operations: [],
		at: { timeNanos: time, node },
		details: { event, eventNumber: number },
	};
}
