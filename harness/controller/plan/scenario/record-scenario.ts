import {
	type AimedFault,
	type FaultEvent,
	type HistoryEvent,
	isAimed,
	type RunRecord,
	type Scenario,
	type ScenarioFault,
	type ScenarioOperation,
	traitsOf,
} from '../../../model/index.ts';
import { giveUpMsOf } from '../pace/scale.ts';

/** Converts a finished run to a scenario. */
export function recordScenario(run: RunRecord): Scenario {
	const { options, history } = run;
	const { timeMs, concurrency } = options;
	const events = [...history.events()];
	const finalFrom = finalPhaseFrom(run);
	const main = events.filter(({ type, time }) => type === 'invoke' && time < finalFrom);
	const final = afterTheirCauses(events.filter(({ time }) => time >= finalFrom));
	const finalPhaseAt = Math.max(finalFrom, lastEndBefore(final[0], run));
	const lastMs = history.length === 0 ? timeMs : history.event(history.length - 1).time / 1e6;
	const endMs = endsInSilence(run) ? Math.max(lastMs, finalFrom / 1e6) : lastMs;
	return {
		operations: main.map((event) => operationOf(event, 0, concurrency)),
		finalOperations: final.map((event) => operationOf(event, finalPhaseAt, concurrency)),
		faults: spansOf(run, endMs, !traitsOf(options.runtime).deterministic),
		endMs: Math.min(endMs, finalFrom / 1e6),
		...(options.pace !== undefined && { giveUpMs: giveUpMsOf(options) }),
	};
}

/** Whether the run went on without clients until its final checks. */
function endsInSilence({ options: { scenario, steps, recoveryLoad }, history, verdict }: RunRecord): boolean {
	const isSilent = recoveryLoad === 'off' || history.length === 0;
	return isSilent && (scenario ?? steps) === undefined && 'final-checks' in verdict.checkers;
}

/** In nanoseconds. If a long preparation has extended the run, its faults show by how much. */
function finalPhaseFrom({
	options: { timeMs, recoveryMs, steps, pace, nemeses, heal },
	faults,
	verdict,
}: RunRecord): number {
	// Such a run has no recovery time before its last reads.
	if (steps !== undefined) return Number.POSITIVE_INFINITY;
	const afterLastFault = (faults.at(-1)?.time ?? 0) + recoveryMs * 1e6;
	if (heal !== undefined) return afterLastFault;
	if (verdict.faultsEndedAt !== undefined) return verdict.faultsEndedAt + recoveryMs * 1e6;
	const planned = (timeMs + recoveryMs) * 1e6;
	const limitOf = (nemesis: string): number =>
		pace !== undefined && nemeses.includes(nemesis) ? timeMs * 1e6 : planned;
	const isExtended = faults.some(
		({ type, nemesis, time, orderedAt = time }) => type === 'inject' && orderedAt > limitOf(nemesis),
	);
	return isExtended ? afterLastFault : planned;
}

/**
 * The end of the last operation or fault before the first final operation, in nanoseconds. The final phase begins
 * then. The time until its first operation is a wait of the workload.
 */
function lastEndBefore(firstFinal: HistoryEvent | undefined, { history, faults }: RunRecord): number {
	let end = 0;
	if (firstFinal === undefined) return end;
	for (const { index, type, time } of history.events()) {
		if (index >= firstFinal.index) break;
		if (type !== 'invoke') end = Math.max(end, time);
	}
	for (const { type, time } of faults) if (type === 'heal' && time <= firstFinal.time) end = Math.max(end, time);
	return end;
}

/** @param start the time that becomes 0, in nanoseconds */
export function operationOf(
	{ time, process, f, key, value }: HistoryEvent,
	start: number,
	concurrency: number,
): ScenarioOperation {
	return { atMs: (time - start) / 1e6, client: process % concurrency, f, ...(key !== undefined && { key }), value };
}

/**
 * The invocations among events. If an invocation has the same time as another client's completion, the completion
 * caused it. To keep this order, the invocation moves by a nanosecond.
 */
function afterTheirCauses(events: readonly HistoryEvent[]): HistoryEvent[] {
	const invocations: HistoryEvent[] = [];
	let begun = false;
	let cause: HistoryEvent | undefined;
	for (const event of events) {
		if (event.type !== 'invoke') {
			if (begun) cause = event;
			continue;
		}
		begun = true;
		// A client waits for its own previous operation anyway, but not for operations that were invoked earlier by
		// others.
		const isOwn = cause?.process === event.process && (invocations.at(-1)?.time ?? 0) <= event.time;
		invocations.push(cause?.time === event.time && !isOwn ? { ...event, time: event.time + 1 } : event);
	}
	return invocations;
}

/** The scenario also includes refused faults, because their requests affect the run. */
function spansOf({ faults, refusedFaults = [] }: RunRecord, endMs: number, tellsLeader: boolean): ScenarioFault[] {
	const healedAt = new Map(faults.filter(({ type }) => type === 'heal').map(({ id, time }) => [id, time / 1e6]));
	return [...faults.filter(({ type }) => type === 'inject'), ...refusedFaults]
		.flatMap((event): ScenarioFault | [] => {
			const untilMs = event.type === 'refused' ? event.time / 1e6 : (healedAt.get(event.id) ?? endMs);
			if (event.type !== 'refused' && isAimed(event.fault)) return injectionOf(event, event.fault, untilMs);
			// The controller repeats a restart during the first start by itself.
			if (event.time < 0) return [];
			return {
				atMs: (event.orderedAt ?? event.time) / 1e6,
				untilMs,
				fault: event.fault,
				...(tellsLeader && event.leader !== undefined && { leader: event.leader }),
			};
		})
		.sort((a, b) => a.atMs - b.atMs);
}

/** The fault is armed shortly before its injection, so that it hits the same call without the earlier operations. */
function injectionOf({ time, armed }: FaultEvent, fault: AimedFault, untilMs: number): ScenarioFault {
	if (armed === undefined) return { atMs: 0, fault, beforeStart: { forMs: Math.round(untilMs * 1e6 - time) / 1e6 } };
	// The operation at that time may lead to the call at once.
	const atMs = Math.max(0, armed.time - 1) / 1e6;
	return { atMs, untilMs, fault: { ...fault, at: { ...fault.at, occurrence: armed.occurrence } } };
}
