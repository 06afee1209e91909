import { type Anomaly, type RunRecord, type Story, type StoryStep, titledAnomaly } from '../model/index.ts';
import { withoutTime } from '../model/support/log-excerpt.ts';
import { Draft } from './draft.ts';
import { cutFileSteps } from './files/cut-files.ts';
import { readNodeEvents } from './nodes/node-events.ts';
import { eventsOf, type FaultPeriod, proofOf } from './proof.ts';
import { chooseFaults } from './steps/choose-faults.ts';
import { chooseOperations, leftOut } from './steps/choose-operations.ts';
import { clockSteps } from './steps/clock-steps.ts';
import { commitSteps } from './steps/commit-steps.ts';
import { faultSteps } from './steps/fault-steps.ts';
import { OperationSteps } from './steps/operation-steps.ts';
import type { StorySubject } from './subject.ts';
import type { TracedRun } from './trace-calls.ts';
import { type FollowedRun, trailOf } from './trail/trail.ts';

/** The maximum number of changes of states that are not decisive. */
const statesMax = 16;

type Recordings = Partial<Pick<TracedRun, 'calls' | 'hits' | 'clockReads'>>;

/** The story that a run's own recordings tell. Secrets are masked. */
export function storyOf(subject: StorySubject & { readonly run: RunRecord }, trace: () => Iterable<string>): Story {
	const { run, anomaly, setup } = subject;
	const draft = new Draft({ headline: headlineOf(anomaly), traceHash: run.verdict.traceHash });
	addSteps(subject, trace, { record: { ...run, trace }, calls: [], gapsOf: () => [] }, draft);
	if (setup.isLinuxProgram)
		draft.add({ steps: draft.attemptNow('read the trace', () => cutFileSteps(subject, trace())) ?? [] });
	return draft.story;
}

/** Adds the steps to an anomaly. For Linux programs, they include the messages that carried its job or value. */
export function addSteps(
	subject: StorySubject,
	trace: () => Iterable<string>,
	seen: (FollowedRun & Recordings) | undefined,
	draft: Draft,
): void {
	const { run, anomaly, setup } = subject;
	const follow = (followed: FollowedRun) =>
		trailOf(anomaly, followed, eventsOf(chooseFaults(subject, proofOf(anomaly, run.history)).all));
	const trail = seen && setup.isLinuxProgram ? draft.attemptNow('follow the value', () => follow(seen)) : undefined;
	const { steps: hops = [], ...conclusion } = trail ?? {};
	// A request comes before the fault that it triggers.
	draft.add({ steps: hops });
	draft.add(draft.attemptNow('tell the story', () => tellStory(subject, trace(), seen, trail)));
	draft.add(conclusion);
}

/** The anomaly's message, without the guesses that the steps replace. */
export function headlineOf(anomaly: Anomaly): string {
	const { title, text } = titledAnomaly({ ...anomaly, message: anomaly.summary ?? anomaly.message });
	return `${title}: ${text}`.split('\n').map(withoutTime).join('\n');
}

/**
 * The steps to an anomaly, in order of time: operations, faults, and changes of the nodes' states. It repeats no run.
 *
 * @param trace the lines of the run's trace; none if it was not kept
 * @param seen what a repetition has recorded of Linux programs
 * @param trail see `trailOf`
 */
export function tellStory(
	subject: StorySubject,
	trace: Iterable<string>,
	{ calls = [], hits = [], clockReads = [] }: Recordings = {},
	trail: Partial<Story> = {},
): Pick<Story, 'steps' | 'gaps' | 'likelyCause'> {
	const { run, anomaly, setup } = subject;
	const proof = proofOf(anomaly, run.history);
	const faults = chooseFaults(subject, proof, trail);
	const operations = chooseOperations(subject, proof, faults.shown);
	const nodes = readNodeEvents(subject, proof, [...operations.decisive, ...operations.others], trace);
	const describe = new OperationSteps(subject, proof, nodes, calls);
	const steps = [
		...operations.others.map((one) => describe.of(one)),
		...operations.decisive.flatMap((one) => describe.ofDecisive(one)),
		...withStopsFirst(faults.shown).flatMap((one) => faultSteps(one, { proof, run, nodes: setup.nodes, calls, hits })),
		...nodes.others.slice(-statesMax),
		...nodes.decisive,
		...(setup.nodes.length === 1 ? commitSteps(anomaly, proof, run.history, calls) : []),
		...clockSteps(faults.shown, clockReads, proof.to),
		...failureOfNode(anomaly),
	];
	return {
		steps: steps.sort((a, b) => a.time - b.time || Number(a.kind === 'anomaly') - Number(b.kind === 'anomaly')),
		gaps: [...faults.gaps, ...operations.gaps, ...leftOut(nodes.others.length - statesMax, 'earlier state change')],
		...(nodes.cause !== undefined && { likelyCause: { text: nodes.cause } }),
	};
}

/** A stop is recorded when it is complete, so after a crash that struck during it at the same time. */
function withStopsFirst(periods: readonly FaultPeriod[]): readonly FaultPeriod[] {
	const isStop = ({ inject }: FaultPeriod): number => Number(inject.fault.kind === 'stop');
	return periods.toSorted((a, b) => isStop(b) - isStop(a));
}

/** The last step of an anomaly that is not in an answer. */
function failureOfNode({ at, type, message, exit }: Anomaly): readonly StoryStep[] {
	if (at === undefined) return [];
	const { timeNanos: time, toNanos = time, node = null } = at;
	const texts: Readonly<Record<string, string>> = {
		'failed-start': `${node} does not come up`,
		'node-crashed': exit?.process === 'child' ? `a child process of ${node} exits` : `${node} exits`,
		'no-recovery': 'no fault is active, but the errors never end',
	};
	const text = texts[type];
	if (text !== undefined) return [{ time, kind: 'anomaly', subject: node, text }];
	const [sentence = ''] = message.split(/\n|\. /, 1);
	return [{ time: toNanos, kind: 'anomaly', subject: node, text: sentence.replace(/[.:]$/, '') }];
}
