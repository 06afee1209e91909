import { eventTypes, type History, type HistoryEvent, type OperationOutcome } from '../../../model/index.ts';

/** Undefined if nobody has said how the attempt has ended. */
export type AttemptOutcome = OperationOutcome | undefined;

/** All operations of one kind, in the order of their invocations. */
export interface AttemptsOfKind {
	readonly f: string;
	/** The indices of their invocations. */
	readonly invoked: readonly number[];
	readonly outcomes: readonly AttemptOutcome[];
}

/** The operations of a history by function. */
export function attemptsOf(
	history: History,
	outcomeOf: (completion: HistoryEvent) => AttemptOutcome,
): readonly AttemptsOfKind[] {
	const { types, partners, functionIds, functions } = history.columns;
	const kinds = functions.map((f) => ({ f, invoked: [] as number[], outcomes: [] as AttemptOutcome[] }));
	for (let index = 0; index < history.length; index++) {
		if (eventTypes[types[index]!] !== 'invoke') continue;
		const kind = kinds[functionIds[index]!]!;
		const completion = partners[index]!;
		kind.invoked.push(index);
		if (completion === -1) kind.outcomes.push('unavailable');
		else kind.outcomes.push(eventTypes[types[completion]!] === 'ok' ? 'served' : outcomeOf(history.event(completion)));
	}
	return kinds;
}
