import { fromFunction } from '../../../harness/generator/index.ts';
import type { Invocation, Random, Workload } from '../../../harness/model/index.ts';
import { checkersFor, type IsolationStep, txn } from './checked.ts';

const activeKeys = 4;
const transactionsPerKey = 30;
const stepsMax = 4;

/** Blind writes and reads of registers. All written values are unique, so a read identifies its writer. */
export function registers(level: string): Workload {
	return {
		name: 'registers',
		description: 'Transactions of one to four reads and writes over a few registers',
		operations: () => fromFunction(({ random }, index) => transaction(random, index)),
		checkers: checkersFor(level),
	};
}

function transaction(random: Random, index: number): Invocation {
	const oldest = Math.floor(index / transactionsPerKey);
	const steps = Array.from({ length: random.integer(1, stepsMax) }, (_, i): IsolationStep => {
		const key = `r${oldest + random.integer(0, activeKeys - 1)}`;
		return random.chance(0.5) ? ['r', key, null] : ['w', key, index * stepsMax + i];
	});
	return txn(...steps);
}
