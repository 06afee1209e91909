import type { HistoryEvent, OperationOutcome } from './operation.ts';

type Ended = Pick<HistoryEvent, 'f' | 'type' | 'outcome'>;

/** See `Workload`. */
interface Refusable {
	readonly mayAlwaysFail?: readonly string[];
}

/** How an operation has ended. Undefined if neither its client nor its workload says so. */
export function outcomeOf({ f, type, outcome }: Ended, { mayAlwaysFail }: Refusable): OperationOutcome | undefined {
	if (type === 'ok') return 'served';
	return outcome ?? (type === 'fail' && mayAlwaysFail?.includes(f) ? 'refused' : undefined);
}

/** Whether the outcome shows a node that does its work. */
export function isAnswer(outcome: OperationOutcome | undefined): boolean {
	return outcome === 'served' || outcome === 'refused';
}

/** Whether the request may have reached the node, and no reply came. */
export function hasNoReply({ type, outcome, status }: Pick<HistoryEvent, 'type' | 'outcome' | 'status'>): boolean {
	return type === 'info' && outcome === 'unavailable' && status === undefined;
}
