import { describeStack, type Story, type StoryStep, showsFailure, type TracedStall } from '../model/index.ts';
import { isolate } from '../model/support/delta-debugging.ts';
import { formatDuration } from '../model/support/words.ts';
import { measureSimulation } from '../runtimes/shared/host/cpu-time.ts';
import { Deadline } from '../runtimes/shared/host/deadline.ts';
import { proofOf } from './proof.ts';
import type { Investigation } from './subject.ts';
import type { TracedRun } from './trace-calls.ts';

/** A stall that only delays a request no longer makes it meet the other one if it lasts this much longer. */
const longerNanos = 20_000_000;

const eventLoopGap =
	"The anomaly needs the stall, but its line does not matter: no other thread runs the program's own code, so requests only queue up.";

type ThreadEvent = Pick<TracedStall, 'time' | 'node' | 'thread' | 'frames'>;

/** Whether a repetition fails that has only the first `count` stalls, of which the last is longer by `extraNanos`. */
type Fails = (count: number, extraNanos?: number) => Promise<boolean>;

/**
 * Finds the stall of a thread that causes a race. A run has hundreds of stalls, and removing one changes all that
 * follows. But a repetition is the same up to the first stall that it lacks, so a bisection finds the stall with which
 * the anomaly appears if all later ones are removed.
 *
 * @param budgetMs CPU time
 */
export async function explainStalls(
	{ run, anomaly, signature, repeat, signal }: Investigation,
	{ calls, stalls }: Pick<TracedRun, 'calls' | 'stalls'>,
	budgetMs: number,
): Promise<Partial<Story>> {
	const { operations, to } = proofOf(anomaly, run.history);
	const countBefore = (time: number): number => stalls.findLastIndex((stall) => stall.time < time) + 1;
	const none = countBefore(0);
	const early = countBefore(operations[0]?.invokedAt ?? 0);
	const all = countBefore(to);
	if (all === none || !hasSeveralThreads([...calls, ...stalls])) return {};
	using deadline = new Deadline(budgetMs, measureSimulation(), signal);
	const fails: Fails = async (count, extraNanos = 0) => {
		const changed = await repeat.changed({ kind: 'stalls', count, extraNanos }, deadline.signal);
		return showsFailure(changed, signature, 'operation');
	};
	try {
		if (await fails(none)) return {};
		const isEarly = early === all || (early > none && (await fails(early)));
		const count = await (isEarly ? isolate(none, early, fails) : isolate(early, all, fails));
		if (count === all && all < stalls.length && !(await fails(all)))
			return { gaps: ['The anomaly needs stalls of threads, but it is not known which.'] };
		const stall = stalls[count - 1]!;
		if (isOnlyThreadOfOwnCode(stall, [...calls, ...stalls])) return { steps: [stepOf(stall)], gaps: [eventLoopGap] };
		return describe(stall, await fails(count, stall.nanos + longerNanos));
	} catch (error) {
		if (!deadline.signal.aborted || signal.aborted) throw error;
		return { gaps: ['Threads were stalled, but time ran out before it was known whether one of the stalls matters.'] };
	}
}

function hasSeveralThreads(events: readonly ThreadEvent[]): boolean {
	return new Set(events.filter(({ time }) => time >= 0).map(({ node, thread }) => `${node} ${thread}`)).size > 1;
}

/** In an event loop, requests interleave where the code awaits something, and not where its thread is stalled. */
export function isOnlyThreadOfOwnCode(stall: ThreadEvent, events: readonly ThreadEvent[]): boolean {
	const isInOwnCode = ({ frames = [] }: ThreadEvent): boolean =>
		frames.some(({ origin, line }) => origin === undefined && line !== undefined);
	return isInOwnCode(stall) && !hasSeveralThreads(events.filter(isInOwnCode));
}

function stepOf({ time, node, thread, nanos }: TracedStall): StoryStep {
	const text = `thread ${thread} of ${node} is stalled for ${formatDuration(nanos, 2)}, while other threads continue`;
	return { time, kind: 'fault', subject: node, text };
}

/** @param failsIfLonger then the position of the thread matters, and not only the time at which it continues */
function describe(stall: TracedStall, failsIfLonger: boolean): Partial<Story> {
	const step = stepOf(stall);
	const { frames } = stall;
	if (!failsIfLonger) {
		const gap = 'The anomaly needs the stall, but also its length, so it is not known whether its position matters.';
		return { steps: [step], gaps: [gap] };
	}
	const steps = [{ ...step, ...(frames && { frames }) }];
	if (frames === undefined || describeStack(frames) === undefined)
		return { steps, gaps: ["The anomaly needs the stall, but it is not known where in the program's code it is."] };
	const cause =
		'a race. The anomaly occurs if a thread is held up here while others continue, and not without that stall.';
	return { steps, likelyCause: { text: cause, frames } };
}
