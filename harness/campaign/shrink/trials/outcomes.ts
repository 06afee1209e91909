import type { Operation, RunRecord, ScenarioOperation } from '../../../model/index.ts';
import type { Candidate } from './candidate.ts';

/** An operation of a scenario, and what it did in a run. */
export interface Outcome extends Operation {
	readonly planned: ScenarioOperation;
	readonly isFinal: boolean;
	/** In nanoseconds. Unlike `completedAt`, it is finite if the client has given up. */
	readonly endedAt: number;
}

/**
 * Pairs the operations of a scenario with those of its run, in order of invocation. The n-th operation of a client in the
 * scenario is its n-th in the history.
 */
export function outcomesOf(
	{ scenario, concurrency }: Candidate,
	{ history }: Pick<RunRecord, 'history'>,
): readonly Outcome[] {
	const { preparation = [], operations, finalOperations } = scenario;
	const byClient = new Map<number, ScenarioOperation[]>();
	for (const planned of [...operations, ...finalOperations].toReversed())
		if (byClient.get(planned.client)?.push(planned) === undefined) byClient.set(planned.client, [planned]);
	const final = new Set(finalOperations);
	return [...history.operations()].slice(preparation.length).flatMap((operation) => {
		const planned = byClient.get(operation.process % concurrency)?.pop();
		if (planned === undefined) return [];
		const hasEnded = operation.completed >= 0 && operation.completed < history.length;
		const endedAt = hasEnded ? history.event(operation.completed).time : Number.POSITIVE_INFINITY;
		return { ...operation, planned, isFinal: final.has(planned), endedAt };
	});
}
