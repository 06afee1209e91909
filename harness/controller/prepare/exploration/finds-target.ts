import { type ClusterView, type Nemesis, nodeNames } from '../../../model/index.ts';
import { createRandom } from '../../../model/support/seeded-random.ts';

/** A cluster size at which every nemesis finds a target, if one can exist. */
const largeNodeCount = 7;
/** Longer than any nemesis waits for a change of leaders. */
const probeMs = 2000;

/**
 * Whether a nemesis can find a target in a cluster of this size. For example, two nodes have no minority. The
 * function calls the nemesis for a simulated cluster with the leader `n1`. If it finds no target in a large cluster
 * either, it needs information from a real run, and the result is true.
 */
export function findsTarget(nemesis: Nemesis, nodeCount: number): boolean {
	let known = answers.get(nemesis);
	if (known === undefined) {
		known = new Map();
		answers.set(nemesis, known);
	}
	let answer = known.get(nodeCount);
	if (answer === undefined) {
		answer = injectsFault(nemesis, nodeCount) || !injectsFault(nemesis, largeNodeCount);
		known.set(nodeCount, answer);
	}
	return answer;
}

const answers = new WeakMap<Nemesis, Map<number, boolean>>();

function injectsFault(nemesis: Nemesis, nodeCount: number): boolean {
	const view: Omit<ClusterView, 'now'> = {
		nodes: nodeNames(nodeCount),
		random: createRandom('0', `probe:${nemesis.name}`),
		traitors: ['n1'],
		notes: new Map(),
		inspect: (node) => (node === 'n1' ? { role: 'leader', term: 1 } : {}),
	};
	try {
		for (let now = 0; now <= probeMs; now += nemesis.retryMs ?? 100) {
			if (nemesis.choose({ ...view, now }) !== undefined) return true;
		}
	} catch {
		// The nemesis needs system-specific state that this fake cluster lacks.
	}
	return false;
}
