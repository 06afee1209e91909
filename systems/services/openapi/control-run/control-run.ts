import type { OperationScript } from '../../../../harness/generator/scripted.ts';
import {
	ControlRunError,
	type FaultEvent,
	type GeneratorEvent,
	learn,
	type Operation,
	type SuspectedRun,
} from '../../../../harness/model/index.ts';
import { learning, read } from '../invocations.ts';
import { learnedCallsIn, learnedRulesIn } from '../read-lessons.ts';
import { isUnavailable, retried } from '../script.ts';
import { IdMapping } from './id-mapping.ts';

/**
 * Replays the requests of a suspect run against a fresh copy of the service, sequentially and no earlier than originally. Learning
 * is repeated, because it may assign other ids. At the end each object is read once more, so that timers of the service show their
 * effect.
 */
export function* controlRun({ history, faults }: SuspectedRun): OperationScript {
	const operations = [...history.operations()];
	const lessons = yield* learningAgain(operations.filter(({ f }) => f === learn));
	if (learnedCallsIn(lessons) !== undefined) return yield* callsAgain(operations.filter(({ f }) => f !== learn));
	const ids = new IdMapping(learnedRulesIn(history.events()), learnedRulesIn(lessons));
	for (const operation of operations) {
		const invocation = ids.translate(operation);
		if (invocation === undefined) continue;
		const { type, invokedAt: notBefore } = operation;
		const completion = type === 'ok' ? yield* retried(() => invocation, notBefore) : yield { invocation, notBefore };
		if (type === 'ok' && isUnavailable(completion))
			throw new ControlRunError(`\`${invocation.f} ${invocation.key}\` kept failing: ${completion.error}`);
		ids.record(operation, invocation, completion);
	}
	const end = history.event(history.length - 1).time;
	const notBefore = end + clockErrorOf(faults, end);
	for (const { resource, id } of ids.created()) yield* retried(() => read(resource, { id }), notBefore);
}

/** A call creates its own objects, so it needs no ids. */
function* callsAgain(operations: readonly Operation[]): OperationScript {
	for (const { f, key, input, invokedAt } of operations)
		yield { invocation: { f, key: String(key), value: input }, notBefore: invokedAt };
}

/** Learns as much as the suspected run did, or recalls the same lessons. */
function* learningAgain(steps: readonly Operation[]): OperationScript<readonly GeneratorEvent[]> {
	if (steps.every(({ input }) => input === null)) {
		const isComplete = steps.some(({ type, output }) => type === 'ok' && output === null);
		return yield* learning(steps[0]?.key, isComplete ? Number.POSITIVE_INFINITY : steps.length);
	}
	const completions: GeneratorEvent[] = [];
	for (const { f, input } of steps) completions.push(yield { invocation: { f, value: input } });
	return completions;
}

/** The maximum apparent ageing of an object under clock faults, in nanoseconds. An object may have expired that much earlier. */
function clockErrorOf(faults: readonly FaultEvent[], end: number): number {
	const offsetsMs = faults.flatMap(({ fault }) => {
		if (fault.kind === 'clock-drift') return ((fault.rate - 1) * end) / 1e6;
		return 'offsetMs' in fault ? fault.offsetMs : 'offsetsMs' in fault ? fault.offsetsMs : [];
	});
	return Math.ceil(Math.max(0, ...offsetsMs) - Math.min(0, ...offsetsMs)) * 1e6;
}
