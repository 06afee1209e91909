import { History, type HistoryEvent, hasSecrets, maskData, type RunRecord } from '../../../model/index.ts';
import { maskTrace } from './mask-trace.ts';

/**
 * Returns a run without secrets. Clients, nodes and checkers work with the real values. Reports, repros, findings and journals get only
 * this record, so they need no masking of their own.
 */
export function maskRun(run: RunRecord): RunRecord {
	const { verdict, history, assertions, trace } = run;
	// These name the test, and a replay needs them as they are.
	const { system, workload, runtime, nemeses, mutant, seed, traceHash } = verdict;
	return {
		...run,
		verdict: { ...maskData(verdict), system, workload, runtime, nemeses, mutant, seed, traceHash },
		history: maskHistory(history),
		...(assertions && { assertions: maskData(assertions) }),
		...(trace && { trace: () => maskTrace(trace()) }),
	};
}

function maskHistory(history: History): History {
	if (!hasSecrets()) return history;
	const events: HistoryEvent[] = [];
	let isChanged = false;
	for (let index = 0; index < history.length; index++) {
		const event = history.event(index);
		events.push(maskData(event));
		isChanged ||= events[index] !== event;
	}
	return isChanged ? History.of(events) : history;
}
