import { fromFunction, reserve } from '../../../../harness/generator/index.ts';
import type { Invocation, JsonValue, Random, Workload } from '../../../../harness/model/index.ts';
import { isolationLevel } from '../../../workloads/isolation/isolation-level.ts';
import { keyOfLastRead, lastReads } from '../../../workloads/isolation/last-reads.ts';
import { pollLogs, readLogs } from './logs.ts';
import { trafficBound } from './traffic.ts';

/** The number of keys in use. */
const activeKeys = 4;
/** After this many appends a key is replaced, so lists stay short. */
const transactionsPerKey = 40;
const operationsMax = 4;

/** Elle's list-append. Every element is unique, so a read shows which appends it saw, and in which order. */
export const listAppend: Workload = {
	name: 'list-append',
	description: 'Transactions of one to four appends and reads over a few lists, on several participants',
	operations: (options) =>
		reserve(
			1,
			pollLogs(options),
			fromFunction(({ random }, index) => transaction(random, index)),
		),
	finalOperations: (options) =>
		readLogs(
			options,
			lastReads(options, transactionsPerKey, (key) => `k${key}`),
		),
	keyOf: keyOfLastRead,
	options: [isolationLevel],
	checkers: [
		{ checker: 'list-append', options: { level: 'strict-serializable' } },
		{ checker: 'atomic-commitment' },
		{ checker: 'progress', options: { boundMs: 10_000 } },
		trafficBound,
		{ checker: 'statistics' },
	],
};

function transaction(random: Random, index: number): Invocation {
	const first = Math.floor(index / transactionsPerKey);
	const count = random.integer(1, operationsMax);
	const operations: JsonValue[] = [];
	for (let i = 0; i < count; i++) {
		const key = `k${first + random.integer(0, activeKeys - 1)}`;
		operations.push(random.chance(0.5) ? ['r', key, null] : ['append', key, index * operationsMax + i]);
	}
	return { f: 'txn', value: operations };
}
