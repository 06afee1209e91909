import { type Anomaly, type KnownBugReference, reviewItemsOf, type Verdict } from '../checker/verdict.ts';
import type { FaultEvent } from '../fault/fault.ts';
import type { History } from '../history/history.ts';
import type { NodeId } from '../node/message.ts';

/** A bug of a built-in server that docs/bugs-found.md lists: it is confirmed on Linux, or the server's manual describes it. It names a failure, and changes no verdict. */
export interface KnownBug extends KnownBugReference {
	/** Whether the anomaly is a symptom of this bug, and the run also shows its cause. */
	explains(anomaly: Anomaly, run: BugEvidence): boolean;
}

/** What a run shows of the cause of an anomaly. */
export interface BugEvidence {
	/** Its name. */
	readonly workload: string;
	readonly history: History;
	readonly faults: readonly FaultEvent[];
	/** The lines of each node. */
	logs(): ReadonlyMap<NodeId, readonly string[]>;
}

/**
 * The bug that explains the first anomaly. Undefined if any anomaly has no explanation, so that a known bug hides no other one. In a run
 * without anomalies, the same holds for the behaviors to review.
 */
export function knownBugOf(
	bugs: readonly KnownBug[],
	checkers: Verdict['checkers'],
	run: BugEvidence,
): KnownBugReference | undefined {
	const found = Object.values(checkers).flatMap(({ anomalies }) => anomalies);
	const symptoms = found.length > 0 ? found : reviewItemsOf({ checkers }).map(({ anomaly }) => anomaly);
	const explanations = symptoms.map((anomaly) => bugs.find((bug) => bug.explains(anomaly, run)));
	const [first] = explanations;
	return first === undefined || explanations.includes(undefined) ? undefined : { title: first.title, link: first.link };
}
