import { onProcesses } from '../../../harness/generator/index.ts';
import type { Workload } from '../../../harness/model/index.ts';
import { readAllKeys, storeOperations } from './operations.ts';
import { withValues } from './with-values.ts';

/**
 * The workload `store`, for a server on one node (docs/stores.md). Its client gets these operations:
 *
 * - `put`, with a `key` and a `value`: a string of 20 to 14,000 letters, digits and hyphens.
 * - `delete`, with a `key`, which may be missing.
 * - `get`, with a `key`. The result is the value, or null for a missing key.
 * - `compact`: starts whatever rewrites the store's files, such as a checkpoint. It may do nothing.
 *
 * A change that ends in an error is `info`, unless the store has certainly not received it.
 */
export const storeWorkload: Workload = {
	name: 'store',
	description: 'Puts, deletes, gets and compactions on one node: does every acknowledged change survive a crash?',
	operations: () => storeOperations(),
	// The requests of several clients may overtake each other, and a store does not get the late ones.
	finalOperations: () => onProcesses((thread) => thread === 0, readAllKeys()),
	wrapClient: withValues,
	checkers: [{ checker: 'store' }, { checker: 'progress' }, { checker: 'statistics' }],
	nodeCount: 1,
	usualNemeses: ['crash'],
	hasOwnFaultPoints: true,
	defaults: { concurrency: 1, rate: 50, timeMs: 10_000, recoveryMs: 3_000 },
};
