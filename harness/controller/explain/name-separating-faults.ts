import type { Anomaly, CheckerResult, FaultEvent, Operation, StoryStep, Verdict } from '../../model/index.ts';
import { formatSeconds } from '../../model/support/words.ts';
import { faultStep, separatingFaults } from './separating-faults.ts';
import type { StorySource } from './story-source.ts';

/** The maximum number of faults in a message. */
const kindsMax = 4;
/** Faults that make a node lose state. They are the most relevant. */
const losesState = /^(?:crash|disk|member)/;

/**
 * Adds the faults between the operations to each anomaly that is about two of them and has no other story: to its
 * message, or as its story if the message lists the edges of a cycle.
 */
export function nameSeparatingFaults(checkers: Verdict['checkers'], source: StorySource): Verdict['checkers'] {
	const named = ([checker, result]: [string, CheckerResult]) => [
		checker,
		{ ...result, anomalies: result.anomalies.map((anomaly) => withFaults(anomaly, source)) },
	];
	return Object.fromEntries(Object.entries(checkers).map(named));
}

function withFaults(anomaly: Anomaly, source: StorySource): Anomaly {
	const { history } = source;
	const pair = anomaly.story === undefined ? pairOf(anomaly) : undefined;
	if (pair === undefined) return anomaly;
	const operations = pair.map((invoked) => history.operation(invoked));
	const kinds = lastOfEachKind(faultsBetween(operations, anomaly, source));
	if (kinds.length === 0) return anomaly;
	const steps = kinds.map(({ last, earlier }) => ({ ...faultStep(last, source), earlier }));
	if (anomaly.cycle !== undefined) {
		const story = steps.toSorted((a, b) => a.time - b.time).map(({ earlier: _, ...step }) => step);
		return { ...anomaly, story };
	}
	return { ...anomaly, message: `${anomaly.message} In the meantime: ${steps.map(describeStep).join(', ')}.` };
}

/** `n1 crashes (2.113 s; 3 times before)` */
function describeStep({ time, text, earlier }: StoryStep & { readonly earlier: number }): string {
	const before = earlier === 0 ? '' : `; ${earlier === 1 ? 'once' : `${earlier} times`} before`;
	return `${text} (${formatSeconds(time)}${before})`;
}

/** The two operations of an anomaly: a change and the operation that missed it, or all if there are only two. */
function pairOf({ missed, operations }: Anomaly): readonly number[] | undefined {
	if (missed !== undefined) return [missed.change, missed.by];
	return operations.length === 2 ? operations : undefined;
}

function faultsBetween(
	pair: readonly Operation[],
	{ answeredBy = {} }: Anomaly,
	source: StorySource,
): readonly FaultEvent[] {
	const involved = pair.flatMap(({ invoked }) => answeredBy[invoked]?.node ?? []);
	const since = Math.min(...pair.map(({ invokedAt }) => invokedAt));
	const ends = pair.map(({ invokedAt, completedAt }) => (Number.isFinite(completedAt) ? completedAt : invokedAt));
	return separatingFaults(source, involved, [since, Math.max(...ends)]);
}

/** Faults of the same kind on the same nodes. */
interface FaultGroup {
	readonly last: FaultEvent;
	/** The number of faults of this kind before the last one. */
	readonly earlier: number;
}

/** The most relevant kinds come first. */
function lastOfEachKind(events: readonly FaultEvent[]): readonly FaultGroup[] {
	const kinds = new Map<string, FaultGroup>();
	for (const event of events) {
		if (event.type !== 'inject') continue;
		const { fault } = event;
		const kind = `${fault.kind} ${'status' in fault ? fault.status : ''} ${'nodes' in fault ? fault.nodes.toSorted() : ''}`;
		kinds.set(kind, { last: event, earlier: (kinds.get(kind)?.earlier ?? -1) + 1 });
	}
	const rank = ({ last }: FaultGroup): number => Number(!losesState.test(last.fault.kind));
	return [...kinds.values()].sort((a, b) => rank(a) - rank(b) || b.last.time - a.last.time).slice(0, kindsMax);
}
