/**
 * A pause stops the node's process (SIGSTOP), like a long garbage collection, and
 * resumes it later. The node loses no data, but its leases, its term and its view of the leader may have expired
 * unnoticed.
 */
import type { Fault, Nemesis, NodeChoice, NodeId } from '../harness/model/index.ts';
import { anyNemesis, nodeNemesis, nodeNemesisNamedByChoice } from './target.ts';

/** Pauses one random node. */
export const pauseOne: Nemesis = pause('pause-one', 'pauses one random node', 'one');

/** Pauses the largest possible minority. */
export const pauseMinority: Nemesis = pause('pause-minority', 'pauses the largest possible minority', 'minority');

/** Pauses the smallest majority. */
export const pauseMajority: Nemesis = pause('pause-majority', 'pauses the smallest majority', 'majority');

/** Pauses all nodes at once. */
export const pauseAll: Nemesis = pause('pause-all', 'pauses all nodes at once', 'all');

/** Pauses the leader, which still believes that it leads when it resumes. */
export const pauseLeader: Nemesis = pause(
	'pause-leader',
	'pauses the leader, which still believes that it leads when it resumes',
	'primary',
);

const sizes: readonly Nemesis[] = [pauseOne, pauseMinority, pauseMajority, pauseAll, pauseLeader];

/** One of the pauses, chosen at random each time. */
export const anyPause: Nemesis = {
	...anyNemesis('pause', 'one of the pauses, chosen at random each time', sizes),
	aimedAt: (choice) => pause('pause', 'pauses the nodes', choice),
};

/** Pauses one random node under an open-loop load. Requests pile up in its queues, which can start a retry storm. */
export const pauseUnderLoad: Nemesis = {
	...nodeNemesis({
		name: 'pause-under-load',
		description: 'pauses one random node, while clients keep their rate without waiting for answers',
		kinds: ['pause'],
		choice: 'one',
		faultOn: (nodes) => ({ kind: 'pause', nodes, underLoad: true }),
	}),
	needsLongPace: true,
};

export const pauses: readonly Nemesis[] = [...sizes, anyPause, pauseUnderLoad];

function pause(name: string, description: string, choice: NodeChoice): Nemesis {
	const faultOn = (nodes: readonly NodeId[]): Fault => ({ kind: 'pause', nodes });
	return nodeNemesisNamedByChoice({ name, description, kinds: ['pause'], choice, faultOn });
}
