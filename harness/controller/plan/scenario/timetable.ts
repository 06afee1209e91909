import type { Generator, GeneratorContext, Invocation, ProcessId, Scheduled } from '../../../model/index.ts';

/** An operation of a thread, and its time in nanoseconds since the start of the run. */
export interface TimedOperation {
	readonly thread: ProcessId;
	readonly at: number;
	readonly invocation: Invocation;
}

/** `place` is the position in the whole list. It determines the order of simultaneous operations. */
type Placed = TimedOperation & { readonly place: number };

/**
 * Starts each operation at its time, in order for each thread. An operation is late if its thread is busy. The
 * generator ends after the last operation, but not before `endAt` (nanoseconds).
 */
export function timetable(timedOperations: readonly TimedOperation[], endAt: number): Generator {
	const byThread = new Map<ProcessId, Placed[]>();
	timedOperations
		.toSorted((a, b) => a.at - b.at)
		.forEach((timed, place) => {
			const own = byThread.get(timed.thread);
			if (own === undefined) byThread.set(timed.thread, [{ ...timed, place }]);
			else own.push({ ...timed, place });
		});
	return timetableFrom(byThread, new Map(), timedOperations.length, endAt);
}

/** @param kept the number of started operations for each thread */
function timetableFrom(
	byThread: ReadonlyMap<ProcessId, readonly Placed[]>,
	kept: ReadonlyMap<ProcessId, number>,
	open: number,
	endAt: number,
): Generator {
	const self: Generator = {
		next(context) {
			if (open === 0) {
				return context.time >= endAt ? { type: 'exhausted' } : { type: 'pending', rest: self, until: endAt };
			}
			const next = soonest(byThread, kept, context);
			if (next === undefined) return { type: 'pending', rest: self };
			const { thread, operation } = next;
			const keptThen = new Map(kept).set(thread, (kept.get(thread) ?? 0) + 1);
			return { type: 'operation', operation, rest: timetableFrom(byThread, keptThen, open - 1, endAt) };
		},
		update: () => self,
	};
	return self;
}

function soonest(
	byThread: ReadonlyMap<ProcessId, readonly Placed[]>,
	kept: ReadonlyMap<ProcessId, number>,
	{ freeProcesses, concurrency, time }: GeneratorContext,
): { thread: ProcessId; operation: Scheduled } | undefined {
	let best: { thread: ProcessId; operation: Scheduled; place: number } | undefined;
	for (const process of freeProcesses) {
		const thread = process === 'nemesis' ? process : process % concurrency;
		const timed = byThread.get(thread)?.[kept.get(thread) ?? 0];
		if (timed === undefined) continue;
		const at = Math.max(time, timed.at);
		const { place } = timed;
		if (best !== undefined && (best.operation.time - at || best.place - place) < 0) continue;
		best = { thread, place, operation: { process, time: at, invocation: timed.invocation } };
	}
	return best;
}

/** Like `timetable`, with times relative to its start. */
export function relativeTimetable(timedOperations: readonly TimedOperation[]): Generator {
	const self: Generator = {
		next: (context) =>
			timetable(
				timedOperations.map((timed) => ({ ...timed, at: timed.at + context.time })),
				0,
			).next(context),
		update: () => self,
	};
	return self;
}
