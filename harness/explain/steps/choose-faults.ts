import {
	type Anomaly,
	type Fault,
	familyOf,
	isAimed,
	isPowerFailure,
	type NodeId,
	type Story,
} from '../../model/index.ts';
import { countOf } from '../../model/support/words.ts';
import { type FaultPeriod, missingValuesOf, type Proof, periodsOf } from '../proof.ts';
import type { StorySubject } from '../subject.ts';

/** The faults of a story. */
export interface ChosenFaults {
	/** All that began before the anomaly was complete. */
	readonly all: readonly FaultPeriod[];
	readonly shown: readonly FaultPeriod[];
	/** Empty if the failure needs each of them. */
	readonly gaps: readonly string[];
}

/** The maximum number of faults that may not be needed: of a scenario, and of a longer run. */
const scenarioMax = 12;
const suspectsMax = 4;

/** Faults that make a node lose state. */
const losesState = /^(?:crash|stop|disk-(?!slow)|syscall|member)/;
const slowsMessages: ReadonlySet<string> = new Set(['delay', 'reorder', 'bandwidth', 'connection-split']);
/** Faults that only slow a node down, or affect single messages. */
const mild: ReadonlySet<string> = new Set([...slowsMessages, 'loss', 'duplicate', 'disk-slow']);

/** Only shrinking can tell which faults a failure needs. Without it, a story has the most suspicious ones, and says so. */
export function chooseFaults(subject: StorySubject, proof: Proof, trail: Partial<Story> = {}): ChosenFaults {
	const { run, setup, needsAllFaults } = subject;
	const all = periodsOf(run.faults).filter(({ from }) => from <= proof.to);
	if (needsAllFaults || all.length === 0) return { all, shown: all, gaps: [] };
	const suspects =
		setup.isScenario && all.length <= scenarioMax
			? all
			: orLast(
					suspectsOf(all, subject, proof)
						.filter(({ from }) => from <= decidedAt(trail))
						.slice(0, suspectsMax)
						.filter((one) => !missesTrail(one, trail)),
					all,
				);
	const gap =
		suspects.length === all.length
			? 'It is not known whether the failure needs each fault.'
			: `The steps have ${suspects.length} of the ${countOf(all.length, 'fault')} before the anomaly. \`faultline shrink\` finds those that it needs.`;
	return { all, shown: all.filter((one) => suspects.includes(one)), gaps: [gap] };
}

/** A trail that shows its cause is complete, so later faults have changed nothing. */
function decidedAt({ steps = [], likelyCause }: Partial<Story>): number {
	return likelyCause === undefined ? Number.POSITIVE_INFINITY : Math.max(...steps.map(({ time }) => time));
}

/** Whether a fault has only slowed down messages at a time when none of the trail was sent. */
function missesTrail({ inject, from, to }: FaultPeriod, { steps = [] }: Partial<Story>): boolean {
	return (
		slowsMessages.has(inject.fault.kind) && steps.length > 0 && !steps.some(({ time }) => from <= time && time <= to)
	);
}

/** The faults that hit the nodes of the proof while it lasted, the most harmful first. */
function suspectsOf(
	all: readonly FaultPeriod[],
	{ anomaly, setup, run }: StorySubject,
	{ from, wrong, operations, isMissed }: Proof,
): readonly FaultPeriod[] {
	if (wrong === undefined) {
		const writes = missingValuesOf(anomaly, run.history).map(({ change }) => change.invokedAt);
		return writes.length > 0 ? all.filter(({ to }) => to > Math.min(...writes)) : suspectsOfNode(all, anomaly);
	}
	const answering = [
		...Object.values(anomaly.answeredBy ?? {}).map(({ node }) => node),
		anomaly.missed?.node ?? [],
	].flat();
	const involved = new Set(answering.length === 0 ? setup.nodes : [...answering, ...setup.backends]);
	// A fault at a fault point can damage files long before the change.
	const possible = all.filter(
		({ inject: { fault }, to }) => (to > from || isAimed(fault)) && concerns(fault, involved),
	);
	const lastSeen = isMissed ? operations.findLast(({ completedAt }) => completedAt < wrong.invokedAt) : undefined;
	const byRank = (a: FaultPeriod, b: FaultPeriod): number => rankOf(a.inject.fault) - rankOf(b.inject.fault);
	// Of equally harmful faults, the first ones since the value was last seen are the most likely cause, and then the latest ones.
	const since = possible.filter(({ to }) => to > (lastSeen?.invokedAt ?? from)).sort(byRank);
	return [...new Set([...since.slice(0, suspectsMax / 2), ...possible.toReversed()])].sort(byRank);
}

/** The last fault that made the failing node lose state, and then the others from the latest on. */
function suspectsOfNode(all: readonly FaultPeriod[], { type, at }: Anomaly): readonly FaultPeriod[] {
	const node = at?.node;
	const hitsNode = (fault: Fault): boolean => 'nodes' in fault && fault.nodes.some((one) => one === node);
	const last = all.findLast(({ inject: { fault } }) => losesState.test(fault.kind) && hitsNode(fault));
	// A restart wipes out what faults have left in memory, so only the node's files and a lasting clock can keep it from starting.
	const mayLast = ({ inject: { fault } }: FaultPeriod): boolean =>
		hitsNode(fault) && (losesState.test(fault.kind) || 'stays' in fault);
	const others = type === 'failed-start' && last !== undefined ? all.filter(mayLast) : all;
	return [...new Set([last ?? [], others.toReversed()].flat())];
}

/** An earlier fault may have left the state that the proof shows. */
function orLast(suspects: readonly FaultPeriod[], all: readonly FaultPeriod[]): readonly FaultPeriod[] {
	return suspects.length > 0 ? suspects : all.slice(-1);
}

function concerns(fault: Fault, involved: ReadonlySet<NodeId>): boolean {
	// A power failure on any node may lose what that node stored for them.
	if (isPowerFailure(fault)) return true;
	if ('links' in fault) return fault.links.some(({ from, to }) => involved.has(from) || involved.has(to));
	return !('nodes' in fault) || fault.nodes.some((node) => involved.has(node));
}

function rankOf({ kind }: Fault): number {
	return losesState.test(kind) ? 0 : mild.has(kind) || familyOf(kind) === 'load' ? 2 : 1;
}
