import { fromFunction, limit, sequence, sleepMs } from '../../../harness/generator/index.ts';
import type { Generator, Invocation, Random, Workload, WorkloadOptions } from '../../../harness/model/index.ts';
import { defaultOptions } from './options.ts';

const fileCount = 12;
/** Files that are in use at a time, by several clients each. The others are idle, and their replicas must still recover. */
const openFiles = 3;
/** After this many operations, a new file replaces the oldest one. */
const operationsPerFile = 40;
/** After this many operations, the clients move on to new logs. A read fetches each block, so its cost would grow without a limit. */
const operationsPerSetOfLogs = 3600;
/** Missing replicas are replaced in this time. */
const settlingMs = 3000;
/** Few names, so that clients contend. */
const names = 6;

/** Records are appended to files by several clients in turn. */
const logs: Workload = {
	name: 'logs',
	description: 'Records are appended to files by several clients in turn, and read; in the end from each replica',
	operations: () => fromFunction(({ random }, index) => onLog(random, index)),
	finalOperations: (options) => sequence([sleepMs(settlingMs), readEachReplica(options)]),
	checkers: [
		{ checker: 'linearizability', options: { model: 'append-list' } },
		{ checker: 'progress', options: { boundMs: 10_000 } },
		{ checker: 'cost', options: { messagesPerOperationMax: 60, messagesPerSecondMax: 500 } },
		{ checker: 'statistics' },
	],
};

const replacements: Workload = {
	name: 'replacements',
	description: 'Files are replaced atomically, by renaming a temporary file',
	operations: () =>
		fromFunction(({ random }, index) => {
			const key = `file${nth(index, random)}`;
			return random.chance(0.5) ? { f: 'get', key, value: null } : { f: 'put', key, value: `${index}` };
		}),
	finalOperations: () =>
		limit(
			fileCount,
			fromFunction((_, index) => ({ f: 'get', key: `file${index}`, value: null })),
		),
	checkers: [
		{ checker: 'linearizability', options: { model: 'kv' } },
		{ checker: 'progress', options: { boundMs: 10_000 } },
		{ checker: 'statistics' },
	],
};

const directory: Workload = {
	name: 'directory',
	description: 'Empty files are created, deleted and looked up',
	operations: () =>
		fromFunction(({ random }) => ({ f: random.pick(['add', 'remove', 'contains']), value: random.integer(1, names) })),
	finalOperations: () =>
		limit(
			names,
			fromFunction((_, index) => ({ f: 'contains', value: index + 1 })),
		),
	checkers: [
		{ checker: 'linearizability', options: { model: 'set' } },
		{ checker: 'progress', options: { boundMs: 10_000 } },
		{ checker: 'statistics' },
	],
};

export const workloads: readonly Workload[] = [logs, replacements, directory];

function onLog(random: Random, index: number): Invocation {
	const key = `log${fileCount * Math.floor(index / operationsPerSetOfLogs) + nth(index, random)}`;
	return random.chance(0.5) ? { f: 'read', key, value: null } : { f: 'append', key, value: index };
}

function nth(index: number, random: Random): number {
	return (Math.floor(index / operationsPerFile) + random.integer(0, openFiles - 1)) % fileCount;
}

function readEachReplica({ nodeCount }: WorkloadOptions): Generator {
	const replicas = Math.min(defaultOptions.replication, nodeCount - 1);
	const read = (index: number): Invocation => ({
		f: 'read',
		key: `log${Math.floor(index / replicas)}`,
		value: index % replicas,
	});
	return limit(
		fileCount * replicas,
		fromFunction((_, index) => read(index)),
	);
}
