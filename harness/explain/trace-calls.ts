import { maskData, type RunRecord, type SourceFrame, type TracedCall, type TracedStall } from '../model/index.ts';
import type {
	ClockObserver,
	FaultPointObserver,
	FaultPointVisit,
	RequestHit,
	StallVisit,
	SyscallResult,
} from '../runtimes/fault-point-observer.ts';
import { StackResolver } from '../runtimes/simulation/linux/stacks/stack-resolver.ts';
import type { Investigation, Observers } from './subject.ts';

export interface TraceOptions extends Pick<Observers, 'diskObserver'> {
	/** Sees each call while the program is stopped in it. `index` is its position in `TracedRun.calls`. */
	readonly observer?: { visit(visit: FaultPointVisit, index: number): void } & Pick<FaultPointObserver, 'program'>;
	/** Also sees the starts, input, output and exits of the programs. Nothing that it sees is masked. */
	readonly recorder?: FaultPointObserver | undefined;
	/** Whether the stack of a call is taken, which costs about 0.6 ms. Default: for all calls except reads before the run. */
	readonly wantsStack?: (call: TracedCall) => boolean;
	/** Whether the first reads of the wall clock after each of its jumps are recorded. Default: false. */
	readonly recordsClockReads?: boolean;
}

/** A repetition of a run, with what its Linux programs did. Secrets are masked. */
export interface TracedRun {
	/** Compare its trace hash with that of the original. */
	readonly record: RunRecord;
	/** In order of time. */
	readonly calls: readonly TracedCall[];
	readonly stalls: readonly TracedStall[];
	readonly hits: readonly RequestHit[];
	readonly clockReads: readonly ClockRead[];
	/** What the stack of one of these calls or stalls lacks and why, one sentence each. */
	gapsOf(frames: readonly SourceFrame[] | undefined): readonly string[];
}

/** A read of the wall clock. */
export type ClockRead = Pick<TracedCall, 'time' | 'node' | 'frames'>;

/** The reads of the wall clock that are recorded: after one jump, and in a run. */
const clockReadsPerJump = 200;
const clockReadsMax = 5_000;

/** An event before the start of the run is known, and before its stack is resolved. */
interface Seen {
	readonly uptime: number;
	readonly stack: number | undefined;
}

interface SeenCall extends Seen {
	readonly call: TracedCall;
	result(): SyscallResult;
}

/** Repeats a run in the simulation, and records the calls at fault points and the stalls of threads. */
export async function traceCalls(
	{ repeat, signal }: Pick<Investigation, 'repeat' | 'signal'>,
	{
		diskObserver,
		observer,
		recorder,
		recordsClockReads,
		wantsStack = ({ call, time }) => call !== 'read' || time >= 0,
	}: TraceOptions = {},
): Promise<TracedRun> {
	// Reports are uploaded and shared, so they contain the user's code only on request.
	const readsSources = process.env['FAULTLINE_REPORT_CODE'] === 'on';
	using resolver = new StackResolver({ readsSources, signal });
	const visits: SeenCall[] = [];
	const stalls: (StallVisit & Seen)[] = [];
	let startNanos = 0;
	const hits: RequestHit[] = [];
	const clockReads: (Pick<ClockRead, 'node'> & Seen)[] = [];
	const clock: ClockObserver = {
		stepped: () => (clockReads.length < clockReadsMax ? clockReadsPerJump : 0),
		read: (visit, capture) => void clockReads.push({ ...visit, stack: resolver.add(capture()) }),
	};
	const record = await repeat.observed({
		...(diskObserver && { diskObserver }),
		onStart(nanos) {
			startNanos = nanos;
		},
		faultPointObserver: {
			isPassive: true,
			visit(visit) {
				const { time, uptime, node, faultPoint, client, result } = visit;
				const call = { time, node, call: faultPoint.call, ...visit.arguments(), ...(client && { client }) };
				const isSend = faultPoint.call === 'answer' || faultPoint.call === 'request';
				const stack = wantsStack({ ...call, ...result() }) ? resolver.add(visit.capture(), isSend) : undefined;
				observer?.visit(visit, visits.length);
				recorder?.visit(visit);
				visits.push({ call, uptime, result, stack });
			},
			hit: (hit) => void hits.push(hit),
			program(event, context) {
				observer?.program?.(event, context);
				recorder?.program?.(event, context);
			},
			clock: recordsClockReads ? clock : undefined,
			stalled: (stall, capture) => void stalls.push({ ...stall, stack: resolver.add(capture()) }),
		},
	});
	const stacks = await resolver.resolve();
	const complete = ({ uptime, stack }: Seen): Pick<TracedCall, 'time' | 'frames'> => ({
		time: uptime - startNanos,
		...(stack !== undefined && { frames: stacks[stack]!.frames }),
	});
	return {
		record,
		hits: maskData(hits),
		calls: visits.map((seen) => withResult({ ...maskData(seen.call), ...complete(seen) }, seen.result())),
		stalls: stalls.map((seen) => ({ node: seen.node, thread: seen.thread, nanos: seen.nanos, ...complete(seen) })),
		clockReads: clockReads.map((seen) => ({ node: seen.node, ...complete(seen) })),
		gapsOf: (frames) => stacks.find((stack) => stack.frames === frames)?.gaps ?? [],
	};
}

function withResult(call: TracedCall, { nanos, ...result }: SyscallResult): TracedCall {
	return { ...call, ...result, ...(nanos !== undefined && { endTime: call.time + nanos }) };
}
