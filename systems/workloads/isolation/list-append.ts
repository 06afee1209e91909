import { fromFunction } from '../../../harness/generator/index.ts';
import type { Invocation, Random, Workload } from '../../../harness/model/index.ts';
import { checkersFor, type IsolationStep, txn } from './checked.ts';
import { keyOfLastRead, lastReads } from './last-reads.ts';

/**
 * The number of keys in use. After a number of transactions a new key replaces the oldest, which keeps lists short.
 */
const activeKeys = 4;
const transactionsPerKey = 30;
/** Small enough that most transactions touch a new list. */
const transactionsPerNewKey = 6;
const stepsMax = 4;

/** Elle's list-append: a read of a list shows all earlier appends in order. So every level is decided quickly. */
export function listAppend(level: string): Workload {
	const description = 'Transactions of one to four appends and reads over a few lists';
	return workload({ name: 'list-append', description, level, perKey: transactionsPerKey });
}

/** The same with short lists: most transactions meet one that another transaction has just created. */
export function listAppendNew(level: string): Workload {
	const description = 'The same with more transactions over short lists, which others have just created';
	const created = workload({ name: 'list-append-new', description, level, perKey: transactionsPerNewKey });
	return { ...created, defaults: { rate: 300, timeMs: 10_000 } };
}

interface Kind {
	readonly name: string;
	readonly description: string;
	readonly level: string;
	readonly perKey: number;
}

function workload({ name, description, level, perKey }: Kind): Workload {
	return {
		name,
		description,
		operations: () => fromFunction(({ random }, index) => transaction(random, index, perKey)),
		finalOperations: (options) => lastReads(options, perKey, (key) => `l${key}`),
		keyOf: keyOfLastRead,
		checkers: checkersFor(level),
	};
}

function transaction(random: Random, index: number, perKey: number): Invocation {
	const oldest = Math.floor(index / perKey);
	const steps = Array.from({ length: random.integer(1, stepsMax) }, (_, i): IsolationStep => {
		const key = `l${oldest + random.integer(0, activeKeys - 1)}`;
		return random.chance(0.5) ? ['r', key, null] : ['append', key, index * stepsMax + i];
	});
	return txn(...steps);
}
