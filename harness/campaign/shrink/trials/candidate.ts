import type {
	Fault,
	Operation,
	RunRecord,
	Scenario,
	ScenarioFault,
	ScenarioOperation,
	TestOptions,
} from '../../../model/index.ts';

/** What the shrinker works on: the options of a run that follows a scenario. */
export type Candidate = TestOptions & { readonly scenario: Scenario };

/** The size of a candidate. */
export interface Size {
	readonly faults: number;
	readonly operations: number;
	readonly clients: number;
	readonly nodes: number;
	/** Virtual time. */
	readonly millis: number;
}

export function sizeOf({ scenario, nodeCount }: Candidate): Size {
	const operations = [...scenario.operations, ...scenario.finalOperations];
	return {
		faults: scenario.faults.length,
		operations: operations.length,
		clients: new Set(operations.map(({ client }) => client)).size,
		nodes: nodeCount,
		millis: Math.round(scenario.endMs),
	};
}

/** The size of a candidate that has run. Its time ends with its last operation or fault, so it includes all waits. */
export function sizeOfRun(candidate: Candidate, { history, faults }: RunRecord): Size {
	const last = history.length === 0 ? 0 : history.event(history.length - 1).time;
	return { ...sizeOf(candidate), millis: Math.round(Math.max(last, faults.at(-1)?.time ?? 0) / 1e6) };
}

export function eventCountOf({
	scenario: { operations, finalOperations, faults },
}: Pick<Candidate, 'scenario'>): number {
	return operations.length + finalOperations.length + faults.length;
}

const smallMax = 20;

/** A small run is likely to be the result of the search. */
export function isSmall(candidate: Candidate): boolean {
	return eventCountOf(candidate) <= smallMax;
}

/** Sets the option `timeMs` to the length of the scenario. The run does not depend on it, but reports show it. */
export function withOwnTime(candidate: Candidate): Candidate {
	return { ...candidate, timeMs: Math.max(1, Math.ceil(candidate.scenario.endMs)) };
}

/** Candidates with the same key have the same run. */
export function keyOf({ timeMs: _, scenario, ...options }: Candidate): string {
	return JSON.stringify([Object.entries(options).sort(), scenario]);
}

export function withScenario(candidate: Candidate, changes: Partial<Scenario>): Candidate {
	return { ...candidate, scenario: { ...candidate.scenario, ...changes } };
}

/**
 * Sorts the events of a candidate by time, and removes faults without a target or a duration. The run lasts until
 * every event has begun.
 *
 * @param settleMs the minimum time from the last operation to the final operations
 */
export function normalize(candidate: Candidate, settleMs = 0): Candidate {
	const { operations, finalOperations, faults, endMs } = candidate.scenario;
	const some = faults
		.map(withoutUnusedTimes)
		.filter(({ fault, atMs, untilMs }) => !hitsNothing(fault) && (untilMs ?? Number.POSITIVE_INFINITY) > atMs);
	const lastOperation = Math.max(0, ...operations.map(({ atMs }) => atMs));
	// The recovery time begins after the last healing anyway.
	const healsInTime = some.every(({ untilMs, beforeStart }) => untilMs !== undefined || beforeStart !== undefined);
	const settled = finalOperations.length > 0 && healsInTime ? lastOperation + settleMs : 0;
	const last = Math.max(settled, lastOperation, ...some.map(({ atMs }) => atMs));
	return withScenario(candidate, {
		operations: operations.toSorted((a, b) => a.atMs - b.atMs),
		faults: some.toSorted((a, b) => a.atMs - b.atMs),
		endMs: Math.max(last, endMs),
	});
}

/** Returns the candidate with one of its faults changed. */
export function replaceFault(candidate: Candidate, index: number, changes: Partial<ScenarioFault>): Candidate {
	const { faults } = candidate.scenario;
	return withScenario(candidate, {
		faults: faults.with(index, { ...faults[index]!, ...changes }),
	});
}

/** Returns the fault with a different start time and the same duration. */
export function movedTo({ atMs: formerMs, untilMs, ...rest }: ScenarioFault, atMs: number): ScenarioFault {
	return { atMs, ...(untilMs !== undefined && { untilMs: atMs + untilMs - formerMs }), ...rest };
}

/** Passes move all faults, but the times of one that is armed before the first start mean nothing. */
function withoutUnusedTimes(one: ScenarioFault): ScenarioFault {
	const { fault, beforeStart } = one;
	return beforeStart === undefined ? one : { atMs: 0, fault, beforeStart };
}

function hitsNothing(fault: Fault): boolean {
	return ('nodes' in fault && fault.nodes.length === 0) || ('links' in fault && fault.links.length === 0);
}

/** An operation of a scenario, and what it did in a run. */
export interface PlannedOperation extends Operation {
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
): readonly PlannedOperation[] {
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
