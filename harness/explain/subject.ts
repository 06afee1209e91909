import {
	type Anomaly,
	anomaliesLike,
	type Inspection,
	inOrderOfAnswers,
	type NodeId,
	type RunRecord,
	type Signature,
	type SignedAnomaly,
	type System,
	signedFailures,
} from '../model/index.ts';
import type { DiskObserver } from '../runtimes/disk-observer.ts';
import type { FaultPointObserver } from '../runtimes/fault-point-observer.ts';
import type { RunChange } from '../runtimes/run-change.ts';

/** The failure that a story is about. */
export interface StorySubject {
	readonly run: Pick<RunRecord, 'history' | 'faults'>;
	/** The first wrong answer. */
	readonly anomaly: Anomaly;
	readonly setup: StorySetup;
	/** Whether shrinking has run the run without each of its faults, and it did not fail. */
	readonly needsAllFaults: boolean;
}

/** What a story needs to know of the test. */
export interface StorySetup {
	readonly system: Pick<System, 'describeChange' | 'hasLeader'>;
	readonly nodes: readonly NodeId[];
	/** The nodes that no client contacts. Any answer may depend on them. */
	readonly backends: readonly NodeId[];
	/** Whether the nodes are simulated Linux programs. Only changed runs can show which of their files matters. */
	readonly isLinuxProgram: boolean;
	/** Whether the run followed a scenario, as a shrunk run does. */
	readonly isScenario: boolean;
}

/** Whether the role of a node can explain an answer. */
export function hasRoles({ system, nodes }: StorySetup): boolean {
	return system.hasLeader !== false && nodes.length > 1;
}

/** A failure in the simulation, where its run can be repeated. */
export interface Investigation extends StorySubject {
	/** Its secrets are masked. */
	readonly run: RunRecord;
	readonly signature: Signature;
	readonly repeat: Repetitions;
	/** Aborts when the budget ends, and on Ctrl-C. */
	readonly signal: AbortSignal;
}

/** The ways to repeat a simulated run. They write no folder, and reject like a run. */
export interface Repetitions {
	/** Repeats the run with one change. */
	changed(change: RunChange, signal: AbortSignal): Promise<RunRecord>;
	/** Repeats the run exactly. The record has its trace. */
	observed(observers: Observers): Promise<RunRecord>;
	/** Repeats the run up to this time, in nanoseconds, and polls the node's state. Undefined if the node does not answer. */
	ask(node: NodeId, time: number): Promise<Inspection | undefined>;
}

export interface Observers {
	readonly faultPointObserver: FaultPointObserver;
	readonly diskObserver?: Omit<DiskObserver, 'postponesCrash'>;
	/** Called with the uptime of the machines at the start of the run, in nanoseconds. */
	onStart(startNanos: number): void;
}

/**
 * The first wrong answer of a run, or else its first behavior to review. Undefined if it has neither.
 *
 * @param wanted only failures like this one count
 */
export function firstFailureOf(
	run: Pick<RunRecord, 'verdict' | 'history'>,
	wanted?: Signature,
): SignedAnomaly | undefined {
	const all = wanted === undefined ? signedFailures(run) : anomaliesLike(run, wanted, 'operation');
	const [first] = inOrderOfAnswers(all.map(({ anomaly }) => anomaly));
	return all.find(({ anomaly }) => anomaly === first);
}
