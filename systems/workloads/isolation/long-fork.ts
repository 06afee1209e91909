import { fromFunction } from '../../../harness/generator/index.ts';
import type { Workload } from '../../../harness/model/index.ts';
import { checkersFor, type IsolationStep, txn } from './checked.ts';

const transactionsPerGroup = 12;
const keysPerGroup = 2;

/**
 * Single writes of different keys, and reads of all of them. Two readers that see two writes in opposite orders prove a long fork.
 * Parallel snapshot isolation allows it, snapshot isolation does not (Sovran et al., *Transactional Storage for Geo-Replicated
 * Systems*, SOSP 2011).
 */
export function longFork(level: string): Workload {
	return {
		name: 'long-fork',
		description: 'Single writes of a few keys, and reads of all of them',
		operations: () =>
			fromFunction(({ random }, index) => {
				const group = Math.floor(index / transactionsPerGroup);
				const keys = Array.from({ length: keysPerGroup }, (_, i) => `f${group}-${i}`);
				if (random.chance(0.3)) return txn(['w', random.pick(keys), index]);
				return txn(...random.shuffle(keys).map((key): IsolationStep => ['r', key, null]));
			}),
		checkers: checkersFor(level),
	};
}
