import { type CallNote, describeStack, type Story, type TracedCall } from '../model/index.ts';
import { measureSimulation } from '../runtimes/shared/host/cpu-time.ts';
import { explainFiles } from './causes/explain-files.ts';
import { Draft } from './draft.ts';
import { cutFileSteps } from './files/cut-files.ts';
import { type DiskHistory, DiskLog } from './files/disk-log.ts';
import { askNodes, withRows } from './nodes/ask-nodes.ts';
import { readReplies } from './nodes/replies.ts';
import { overlapOf } from './overlap/overlap.ts';
import { eventsOf, proofOf } from './proof.ts';
import { explainStalls } from './stalls.ts';
import { chooseFaults } from './steps/choose-faults.ts';
import { hasRoles, type Investigation } from './subject.ts';
import { addSteps, headlineOf } from './tell-story.ts';
import { type TracedRun, type TraceOptions, traceCalls } from './trace-calls.ts';

/** The CPU time of the search for a stall: this much, or that of this many repetitions of the run. */
const searchMsMin = 15_000;
const searchFactor = 2;
/** The maximum number of calls on the time axis of the report. */
const callsMax = 200;

/**
 * Tells the story of a simulated run with what its repetitions show: the lines of code, the decisive file or stall, and the requests
 * that overlapped. Never rejects: a part that fails or is interrupted leaves a gap.
 *
 * @param recorder also sees the repetition of Linux programs
 */
export async function investigate(investigation: Investigation, recorder?: TraceOptions['recorder']): Promise<Draft> {
	const { run, anomaly, setup, signal } = investigation;
	const draft = new Draft({ headline: headlineOf(anomaly), traceHash: run.verdict.traceHash }, signal);
	const usedMs = measureSimulation();
	const seen = await draft.attempt('repeat the run', () => observe(investigation, recorder));
	const budgetMs = Math.max(searchMsMin, searchFactor * usedMs());
	const recorded = (): Iterable<string> => (seen?.record ?? run).trace?.() ?? [];
	const trace = await draft.attempt('ask the nodes for their roles', () => withExactRoles(investigation, recorded));
	addSteps(investigation, () => trace ?? recorded(), seen, draft);
	if (seen !== undefined && setup.isLinuxProgram) await explainPrograms(investigation, seen, budgetMs, draft);
	return draft;
}

/** A repetition of the failed run, with its trace, the calls of its programs, and what happened on its disks. */
interface Observation extends TracedRun {
	readonly disks: DiskHistory;
}

/** Repeats the run once for all parts of the story. Rejects if the repetition differs from the run. */
async function observe(investigation: Investigation, recorder: TraceOptions['recorder']): Promise<Observation> {
	const { faults, verdict } = investigation.run;
	const log = new DiskLog();
	const recordsClockReads = faults.some(({ fault }) => fault.kind.startsWith('clock-'));
	const traced = await traceCalls(investigation, { observer: log, diskObserver: log, recorder, recordsClockReads });
	if (traced.record.verdict.traceHash !== verdict.traceHash) throw new Error('a repetition of the run differed');
	return { ...traced, disks: log.historyWith(traced.calls) };
}

/** Each poll repeats the run. */
async function withExactRoles(
	{ run, anomaly, setup, repeat }: Investigation,
	trace: () => Iterable<string>,
): Promise<Iterable<string>> {
	if (!hasRoles(setup)) return trace();
	const replies = readReplies(proofOf(anomaly, run.history).operations, trace());
	return withRows(trace(), await askNodes(anomaly, replies, repeat.ask));
}

async function explainPrograms(
	investigation: Investigation,
	seen: Observation,
	budgetMs: number,
	draft: Draft,
): Promise<void> {
	const { run, anomaly } = investigation;
	const faults = eventsOf(chooseFaults(investigation, proofOf(anomaly, run.history)).all);
	await explainFiles(investigation, seen.disks, faults, draft);
	if (!draft.story.files.some(({ isDecisive }) => isDecisive))
		draft.add({ steps: cutFileSteps(investigation, seen.record.trace?.() ?? []) });
	const findStall = () => explainStalls(investigation, seen, budgetMs);
	const race = faults.length === 0 ? await draft.attempt('find the stall that matters', findStall) : undefined;
	draft.add(race);
	const raced = { ...seen, neededStall: race?.steps?.[0] };
	draft.add(draft.attemptNow('find the requests that overlapped', () => overlapOf(anomaly, raced, faults)));
	draft.add({ gaps: stackGapsOf(draft.story, seen), calls: nearbyCalls(draft.story, seen.calls) });
}

/** What the stacks in a story lack. The gaps of other stacks, such as those of a start script, would only distract. */
function stackGapsOf({ steps, likelyCause, overlapping }: Story, traced: TracedRun): readonly string[] {
	const shown = [...steps, ...(overlapping?.sides.flatMap((side) => side.steps) ?? []), likelyCause];
	return shown.flatMap((one) => traced.gapsOf(one?.frames));
}

/** The changes of files and the failed calls that are nearest in time to the steps of a story, in order. Sends are in the trace. */
function nearbyCalls({ steps, overlapping }: Story, calls: readonly TracedCall[]): readonly CallNote[] {
	const times = [...steps, ...(overlapping?.sides.flatMap((side) => side.steps) ?? [])].map(({ time }) => time);
	if (times.length === 0) return [];
	return calls
		.filter(
			({ call, path, error }) => path !== undefined && (error !== undefined || (call !== 'read' && call !== 'open')),
		)
		.map((call, index) => ({ call, index, distance: Math.min(...times.map((time) => Math.abs(time - call.time))) }))
		.sort((a, b) => a.distance - b.distance)
		.slice(0, callsMax)
		.sort((a, b) => a.index - b.index)
		.map(({ call }) => noteOf(call));
}

function noteOf({ time, node, syscall, from, path, bytes, error, frames }: TracedCall): CallNote {
	const result = error ?? bytes;
	const text = `${syscall}(${from === undefined ? '' : `${from}, `}${path})${result === undefined ? '' : ` = ${result}`}`;
	const code = describeStack(frames);
	return { time, node, text, ...(code !== undefined && { code }) };
}
