import { fromFunction } from '../../../harness/generator/index.ts';
import type { Workload } from '../../../harness/model/index.ts';
import { checkersFor, txn } from './checked.ts';

/** The number of consecutive transactions on the same two keys. */
const transactionsPerPair = 6;

/**
 * Transactions that read two keys and write one of them, like a doctor who goes off call only if another one stays. Snapshot
 * isolation allows both to leave, serializability does not (Berenson et al., *A Critique of ANSI SQL Isolation Levels*, 1995, A5B).
 */
export function writeSkew(level: string): Workload {
	return {
		name: 'write-skew',
		description: 'Transactions that read two keys and write one of them',
		operations: () =>
			fromFunction((_, index) => {
				const pair = Math.floor(index / transactionsPerPair);
				const left = `s${pair}a`;
				const right = `s${pair}b`;
				return txn(['r', left, null], ['r', right, null], ['w', index % 2 === 0 ? left : right, index]);
			}),
		checkers: checkersFor(level),
	};
}
