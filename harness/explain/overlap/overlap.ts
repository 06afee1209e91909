import type {
	Anomaly,
	FaultEvent,
	FaultKind,
	Overlap,
	RunRecord,
	Story,
	TracedCall,
	TracedStall,
} from '../../model/index.ts';
import { wireOf } from '../../wire/wire-reader.ts';
import { concurrentChanges, staleWrite, type TaskPair } from './races.ts';
import { sideOf } from './sides.ts';
import { Suspects } from './suspects.ts';
import { type NodeTask, tasksOf } from './tasks.ts';
import { Threads } from './threads.ts';

/** A run with its trace, and with the calls of its programs. */
export interface RacedRun {
	readonly record: Pick<RunRecord, 'history' | 'faults' | 'trace'>;
	readonly calls: readonly TracedCall[];
	readonly stalls: readonly TracedStall[];
	/** The stall that causes the anomaly. The lines of all others would mislead, so they are not shown. */
	readonly neededStall?: Pick<TracedStall, 'time' | 'frames'> | undefined;
}

const raceKinds =
	/^(lost(-update|-write|-element)?|oversold|deleted-object|duplicate.*|wrong-(sum|total)|negative-balance|not-conserved|nonlinearizable|impossible-answers|G[012-].*)$/;
/** These faults change only the timing, so they cannot lose a change by themselves. */
const timingFaults: ReadonlySet<FaultKind> = new Set([
	'pause',
	'syscall-slow',
	'delay',
	'disk-slow',
	'burst',
	'client-slow',
	'connection-split',
]);

/**
 * Finds the two transactions or requests behind a race.
 *
 * @param faults the faults that the anomaly needs. Default: all faults of the run.
 */
export function overlapOf(
	anomaly: Anomaly,
	{ record, calls, stalls, neededStall }: RacedRun,
	faults: readonly FaultEvent[] = record.faults,
): Partial<Story> {
	const kind = anomaly.kind ?? anomaly.type;
	if (record.trace === undefined || !raceKinds.test(kind)) return {};
	const suspects = new Suspects(anomaly, record.history);
	const isOnlyTiming = faults.every(
		(one) => one.type !== 'inject' || one.time > suspects.time || timingFaults.has(one.fault.kind),
	);
	const { conversations, undecoded } = wireOf(record.trace());
	const threads = new Threads(conversations, calls);
	const tasks = tasksOf(conversations, (outgoing) => threads.servedBy(outgoing));
	const pair = raceOf(tasks, suspects, isOnlyTiming);
	if (pair === undefined) return {};
	const needed = stalls.filter(({ time, frames }) => time === neededStall?.time && frames === neededStall.frames);
	const sideFor = (task: NodeTask) => sideOf(task, pair.decisive, { threads, calls, stalls: needed });
	const overlapping = { summary: pair.summary, sides: [sideFor(pair.tasks[0]), sideFor(pair.tasks[1])] } as const;
	return { overlapping, gaps: gapsOf(overlapping, undecoded) };
}

function gapsOf({ sides }: Overlap, undecoded: readonly string[]): readonly string[] {
	const hasCode = sides.some(({ steps }) =>
		steps.some(({ frames }) => frames?.some(({ origin }) => origin === undefined)),
	);
	const withoutCode =
		"The two sides have no line of the program's own code: no call from that code is known to belong to one of them.";
	return [...undecodedGaps(undecoded), ...(hasCode ? [] : [withoutCode])];
}

export function undecodedGaps(servers: readonly string[]): readonly string[] {
	const gap = `The connections to ${servers.join(', ')} are encrypted or use an unknown protocol, so their requests are missing.`;
	return servers.length === 0 ? [] : [gap];
}

/** If a fault can explain the anomaly, an overlap needs statements that show the race, and an operation of the proof. */
function raceOf(tasks: readonly NodeTask[], suspects: Suspects, isOnlyTiming: boolean): TaskPair | undefined {
	const pair = staleWrite(tasks, suspects);
	if (isOnlyTiming) return pair ?? concurrentChanges(tasks, suspects);
	return suspects.isInProof(suspects.operationOf(pair?.tasks[0].request)) ? pair : undefined;
}
