import { fromFunction, limit, once, phases } from '../../../harness/generator/index.ts';
import type { Workload } from '../../../harness/model/index.ts';
import { kvOperations } from '../../reference/replicated-kv/kv-operations.ts';
import { readEachKey } from '../../reference/replicated-kv/workloads.ts';

/** Three final reads, by several clients that may ask different nodes. */
const lastReads = 3;
const addsPerRead = 50;

/** A value that no workload writes. Clients put it into changes that must have no effect, such as an aborted transaction. */
export const neverWritten = -1;

/** The workload for a client that returns versions. They are from one sequence for each key, or for the whole system. */
export function withVersions(workload: Workload, scope: 'key' | 'system'): Workload {
	return { ...workload, checkers: workload.checkers.toSpliced(1, 0, { checker: 'versions', options: { scope } }) };
}

/** Reads, writes and compare-and-sets: `read`, `write value`, `cas [old, new]` of a `key`. */
export const register: Workload = {
	name: 'register',
	description: 'Reads, writes of unique values and compare-and-set over a few registers',
	operations: () => kvOperations(),
	finalOperations: () => readEachKey(),
	checkers: [
		{ checker: 'linearizability', options: { model: 'kv' } },
		{ checker: 'cas-refusals' },
		{ checker: 'progress' },
		{ checker: 'statistics' },
	],
	mayAlwaysFail: ['cas'],
};

/** Elements that are added to one set: `add element`, `read`. What was acknowledged must be there at the end. */
export const set: Workload = {
	name: 'set',
	description: 'Adds to a set, and reads it at the end: is every acknowledged element still there?',
	operations: () =>
		fromFunction((_, index) => {
			return index % addsPerRead === addsPerRead - 1 ? { f: 'read', value: null } : { f: 'add', value: index };
		}),
	finalOperations: () =>
		limit(
			lastReads,
			fromFunction(() => ({ f: 'read', value: null })),
		),
	checkers: [{ checker: 'set-full' }, { checker: 'progress' }, { checker: 'statistics' }],
};

/** Messages of one queue: `enqueue value`, `dequeue` (null if it is empty), and `drain` at the end. */
export const queue: Workload = {
	name: 'queue',
	description: 'Enqueues and dequeues, and drains the queue at the end: does every acknowledged message arrive?',
	// Six of eleven operations enqueue, so that there are messages in the queue when a fault comes.
	operations: () =>
		fromFunction((_, index) =>
			(index % 11) % 2 === 0 ? { f: 'enqueue', value: index } : { f: 'dequeue', value: null },
		),
	// A drain that fails requeues what it took, so another one follows.
	finalOperations: () => phases(...Array.from({ length: lastReads }, () => once({ f: 'drain', value: null }))),
	checkers: [
		// A message whose acknowledgement is lost is redelivered.
		{ checker: 'total-queue', options: { duplicates: 'allowed' } },
		// RabbitMQ can take up to a minute to start on a busy host.
		{ checker: 'progress', options: { expectedMs: 60_000 } },
		{ checker: 'statistics' },
	],
};

/**
 * Elements of a list that a lock protects: `add element` reads the list and writes it back with one more element. A lease can
 * expire without its holder noticing, so two clients may hold the lock at once.
 */
export const lock: Workload = {
	...set,
	name: 'lock',
	description: 'Adds to a list under a lock. One holder in 40 pauses for 4 s, as in a GC pause',
	defaults: { operationTimeoutMs: 15_000, concurrency: 5 },
};

/**
 * The backoff of a client that has found the lock taken this many times before. Frequent polls would take most of the CPU time of a
 * run. The longest is well below the time of a lease.
 */
export function lockBackoffMs(attempts: number): number {
	return 100 << Math.min(attempts, 3);
}

/** The time that the holder of the lock pauses before it writes the list with this element. */
export function holderPauseMs(element: number): number {
	return element % 40 === 20 ? 4_000 : 0;
}
