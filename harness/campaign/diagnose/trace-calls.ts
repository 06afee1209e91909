import { type RunEnvironment, runTest } from '../../controller/run-test.ts';
import { maskData, type RunRecord, type TestOptions, type TracedCall, type TracedStall } from '../../model/index.ts';
import type { PlaceObserver, PlaceVisit } from '../../runtimes/place-observer.ts';

export interface TraceOptions {
	/** Sees each call while the program is stopped in it. `index` is its position in `TracedRun.calls`. */
	readonly observer?: { visit(visit: PlaceVisit, index: number): void };
	/** Also sees the starts, input, output and exits of the programs. Nothing that it sees is masked. */
	readonly recorder?: PlaceObserver | undefined;
	/** Whether the stack of a call is taken, which costs about 0.2 ms. Default: for all calls except reads before the run. */
	readonly wantsStack?: (call: TracedCall) => boolean;
}

/** A repetition of a run, with what its Linux programs did. Secrets are masked. */
export interface TracedRun {
	/** Compare its trace hash with that of the original. */
	readonly record: RunRecord;
	/** In order of time. */
	readonly calls: readonly TracedCall[];
	readonly stalls: readonly TracedStall[];
	/** What the stacks lack and why, one sentence each. */
	readonly gaps: readonly string[];
}

/** Repeats a run in the simulation, and records the calls at places and the stalls of threads. Rejects like `runTest`. */
export async function traceCalls(
	options: TestOptions,
	environment: RunEnvironment,
	{ observer, recorder, wantsStack = ({ call, time }) => call !== 'read' || time >= 0 }: TraceOptions = {},
): Promise<TracedRun> {
	const pending: (() => TracedCall)[] = [];
	const stalls: TracedStall[] = [];
	const record = await runTest(options, {
		...environment,
		placeObserver: {
			visit(visit) {
				const { time, node, place, client, result } = visit;
				const call = { time, node, call: place.call, ...visit.arguments(), ...(client && { client }) };
				const frames = wantsStack({ ...call, ...result() }) ? visit.capture().frames : undefined;
				observer?.visit(visit, pending.length);
				recorder?.visit(visit);
				pending.push(() => ({ ...call, ...result(), ...(frames && { frames }) }));
			},
			program: (event, context) => recorder?.program?.(event, context),
			stalled: (stall, capture) => void stalls.push({ ...stall, frames: capture().frames }),
		},
	});
	return { record, ...maskData({ calls: pending.map((finish) => finish()), stalls }), gaps: [] };
}
