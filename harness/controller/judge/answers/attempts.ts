import { eventTypes, type History, type Workload } from '../../../model/index.ts';
import { isReferral, isRefusal } from './refusals.ts';

/**
 * The result of an attempt. A refusal is an ordinary answer. A failure is `doubtful` if the system may be working
 * anyway: a non-leader rejected the operation, or another tool's log gives no reason.
 */
export type AttemptOutcome = 'success' | 'refusal' | 'error' | 'doubtful';

/** All operations of one kind, in the order of their invocations. */
export interface AttemptsOfKind {
	readonly f: string;
	/** The indices of their invocations. */
	readonly invoked: readonly number[];
	readonly outcomes: readonly AttemptOutcome[];
}

/** The operations of a history by function. */
export function attemptsOf(history: History, workload: Pick<Workload, 'mayAlwaysFail'>): readonly AttemptsOfKind[] {
	const { types, partners, functionIds, functions } = history.columns;
	const kinds = functions.map((f) => ({ f, invoked: [] as number[], outcomes: [] as AttemptOutcome[] }));
	for (let index = 0; index < history.length; index++) {
		if (eventTypes[types[index]!] !== 'invoke') continue;
		const kind = kinds[functionIds[index]!]!;
		const completion = partners[index]!;
		const type = completion === -1 ? 'info' : eventTypes[types[completion]!];
		kind.invoked.push(index);
		if (type === 'ok') kind.outcomes.push('success');
		else if (type === 'info') kind.outcomes.push('error');
		else kind.outcomes.push(outcomeOf(kind.f, history.event(completion).error, workload));
	}
	return kinds;
}

function outcomeOf(f: string, error: string | undefined, workload: Pick<Workload, 'mayAlwaysFail'>): AttemptOutcome {
	if (isRefusal(f, error ?? '', workload)) return 'refusal';
	return error === undefined || isReferral(error) ? 'doubtful' : 'error';
}
