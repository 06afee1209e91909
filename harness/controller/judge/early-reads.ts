/** Final operations that have run before the background work was done, and so may have missed its effects. */
import { History, isFinalRead, type Operation } from '../../model/index.ts';
import type { RecordedRun } from '../execute/execute.ts';
import { hasPassedAfterWait } from '../recover/final-checks.ts';

export interface EarlyReads {
	/** The name of a final check that had not passed yet. */
	readonly check: string;
	/** The history of the run with the same indexes, in which these operations have an unknown result. */
	readonly history: History;
}

/** Undefined if no final operation has come too early. */
export function earlyReadsOf({ history, finalChecks, finalPhaseAt }: RecordedRun): EarlyReads | undefined {
	if (finalChecks === undefined) return undefined;
	const { checks, endedAt } = finalChecks;
	const unsettled = checks.find((one) => one.kind !== 'always' && one.unsettled !== undefined);
	const check = unsettled ?? checks.find(hasPassedAfterWait);
	if (check === undefined) return undefined;
	const final = [...history.operations()].filter(
		({ f, invokedAt }) => isFinalRead(f) || (finalPhaseAt !== undefined && invokedAt >= finalPhaseAt),
	);
	const early = unsettled === undefined ? final.filter((one) => isReplacedAfter(endedAt, one)) : final;
	return early.length === 0 ? undefined : { check: check.name, history: withUnknownResults(history, early) };
}

/** The final reads are repeated after a check has waited. A drain has taken elements away, so its repetition only adds to it. */
function isReplacedAfter(time: number, { f, invokedAt }: Operation): boolean {
	return invokedAt < time && isFinalRead(f) && f !== 'final-drain';
}

/** Each of the operations gets a process of its own, because `info` ends a process. */
function withUnknownResults(history: History, operations: readonly Operation[]): History {
	const events = [...history.events()];
	let process = events.reduce((last, event) => Math.max(last, event.process), 0);
	for (const { type, invoked, completed } of operations) {
		if (type !== 'ok') continue;
		const invocation = { ...events[invoked]!, process: ++process };
		events[invoked] = invocation;
		events[completed] = { ...invocation, type: 'info', time: events[completed]!.time };
	}
	return History.of(events);
}
