import { renameNodes } from '../../../controller/plan/scenario/rename-nodes.ts';
import { type NodeId, nodeNames, type ScenarioFault } from '../../../model/index.ts';
import { type Candidate, withScenario } from '../trials/candidate.ts';
import type { Trials } from '../trials/trials.ts';
import { choices } from './events.ts';

/** The number of selections of nodes that are tried for each size. */
const choicesMax = 10;

/**
 * Finds the smallest cluster of a realistic size that still fails. Raft can fail on one node too, but such a run does
 * not show what the bug is about: elections, majorities and messages. The remaining nodes are renumbered.
 */
export async function fewerNodes(trials: Trials, seedCount: number): Promise<void> {
	const { best } = trials;
	if (best.nodeNames !== undefined) return;
	for (let size = trials.nodeCountMin; size < best.nodeCount; size++) {
		for (const stay of choices(nodeNames(best.nodeCount, best.firstNode), size).slice(0, choicesMax)) {
			if (await trials.accepts(withNodes(best, stay), seedCount)) return;
		}
	}
}

function withNodes(candidate: Candidate, stay: readonly NodeId[]): Candidate {
	const newNames = nodeNames(stay.length, candidate.firstNode);
	const names = new Map(stay.map((node, i) => [node, newNames[i]!]));
	const { faults } = candidate.scenario;
	return {
		...withScenario(candidate, {
			faults: faults.map((fault) => withNames(fault, names)),
		}),
		nodeCount: stay.length,
	};
}

function withNames({ leader, fault, ...times }: ScenarioFault, names: ReadonlyMap<NodeId, NodeId>): ScenarioFault {
	const newLeader = leader === undefined ? undefined : names.get(leader);
	return { ...times, fault: renameNodes(fault, names), ...(newLeader !== undefined && { leader: newLeader }) };
}
