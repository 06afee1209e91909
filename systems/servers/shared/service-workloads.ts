import {
	eachProcess,
	fromFunction,
	nothing,
	once,
	phases,
	repeat,
	sequence,
	staggerMs,
	timeLimitMs,
	untilOk,
} from '../../../harness/generator/index.ts';
import type { Generator, Invocation, JsonValue, Random, Workload } from '../../../harness/model/index.ts';
import { counter } from '../../workloads/counter.ts';
import { lastReads, read, withFinalReads } from '../../workloads/final-read.ts';
import { allElements, allMessages, allSales } from '../../workloads/ledgers.ts';
import { storeWorkload } from '../../workloads/store/index.ts';
import { lock, queue, register, set } from './workloads.ts';

/** The first read shows the total that must never change, so no change may come before it. */
function changesAndReads(change: (random: Random) => Invocation, readShare: number): Generator {
	const mixed = fromFunction(({ random }) => (random.chance(readShare) ? read : change(random)));
	return sequence([untilOk(repeat(read)), mixed]);
}

/** Numbers, seats or vouchers that are given out: `generate` returns a new one. */
const uniqueIds: Workload = {
	name: 'unique-ids',
	description: 'Requests ids, numbers or seats: do two clients ever get the same one?',
	operations: () => repeat({ f: 'generate', value: null }),
	checkers: [{ checker: 'unique-ids' }, { checker: 'progress' }, { checker: 'statistics' }],
};

const accounts = ['a', 'b', 'c', 'd', 'e'] as const;

/** Money in the accounts `a` to `e`: `transfer { from, to, amount }`, and `read` of all balances: `{ a: 10, … }`. */
const account: Workload = {
	name: 'account',
	description:
		'Transfers between five accounts, and reads of all balances: does money appear or vanish, is any balance negative?',
	operations: () => changesAndReads(transfer, 0.4),
	finalOperations: lastReads,
	checkers: [{ checker: 'bank' }, { checker: 'progress' }, { checker: 'statistics' }],
	// An account may be empty.
	successMin: 0.1,
};

function transfer(random: Random): Invocation {
	const [from, to] = random.shuffle(accounts) as [string, string];
	return { f: 'transfer', value: { from, to, amount: random.integer(1, 5) } };
}

/** The stock of one article: `buy amount`, and `read` of `{ stock, sold }`, whose sum is the same in the end. */
const inventory: Workload = {
	name: 'inventory',
	description: 'Buys until the stock is empty, and reads the stock and the sales: is anything oversold?',
	operations: () => changesAndReads((random) => ({ f: 'buy', value: random.integer(1, 3) }), 0.3),
	finalOperations: lastReads,
	checkers: [{ checker: 'inventory' }, { checker: 'progress' }, { checker: 'statistics' }],
	mayAlwaysFail: ['buy'],
	successMin: 0.1,
};

const setWithStaleReads: Workload = {
	...set,
	checkers: [{ checker: 'set-full', options: { linearizable: 'review' } }, ...set.checkers.slice(1)],
};

const dequeuesUntilEmpty: Generator = {
	next(context) {
		const next = once({ f: 'dequeue', value: null }).next(context);
		return next.type === 'exhausted' ? next : { ...next, rest: dequeuesUntilEmpty };
	},
	update: (_context, { type, value }) =>
		type === 'invoke' || (type === 'ok' && value !== null) ? dequeuesUntilEmpty : nothing,
};

/** A broken queue may never become empty. */
const lastDequeuesMs = 10_000;

const queueOfService: Workload = {
	...queue,
	// The `drain` of a service may find messages that its `dequeue` never delivers.
	finalOperations: (options) =>
		phases(
			timeLimitMs(lastDequeuesMs, staggerMs(1000 / options.rate, eachProcess(dequeuesUntilEmpty))),
			queue.finalOperations!(options),
		),
	// Only the built-in brokers get a minute for their recovery.
	checkers: queue.checkers.with(1, { checker: 'progress' }),
};

/** An eventually consistent set. `delete element` must fail at a node that does not have the element. */
const setWithDeletions: Workload = {
	...set,
	name: 'set-with-deletions',
	description: 'Adds to a replicated set and deletes from it: is an element lost, or does a deleted one come back?',
	operations: () => additionsAndDeletions(0, []),
	mayAlwaysFail: ['delete'],
};

/**
 * Elements become candidates for deletion twice as often as one is deleted, so each deleted element is half as old as the run. A
 * failed deletion is repeated, which shows whether the element can never be deleted.
 *
 * @param candidates acknowledged elements, oldest first
 */
function additionsAndDeletions(index: number, candidates: readonly JsonValue[]): Generator {
	const deleted = index % 8 === 7 && index % 50 !== 49 ? candidates[0] : undefined;
	const change: Invocation = deleted === undefined ? { f: 'add', value: index } : { f: 'delete', value: deleted };
	const self: Generator = {
		next(context) {
			const next = once(index % 50 === 49 ? read : change).next(context);
			if (next.type !== 'operation') return { type: 'pending', rest: self };
			return {
				...next,
				rest: additionsAndDeletions(index + 1, deleted === undefined ? candidates : candidates.slice(1)),
			};
		},
		update(_context, { type, f, value }) {
			if (type === 'fail' && f === 'delete') return additionsAndDeletions(index, [value, ...candidates]);
			const isCandidate = type === 'ok' && f === 'add' && Number(value) % 4 === 0;
			return isCandidate ? additionsAndDeletions(index, [...candidates, value]) : self;
		},
	};
	return self;
}

const listUnderLock: Workload = {
	...lock,
	description: 'Adds to a list under a lock: is an element lost because two clients hold the lock?',
	checkers: setWithStaleReads.checkers,
};

/** Ready-made workloads for a service that has its own client. */
export const serviceWorkloads: readonly Workload[] = [
	uniqueIds,
	counter,
	account,
	withFinalReads(inventory, allSales),
	register,
	withFinalReads(setWithStaleReads, allElements),
	withFinalReads(setWithDeletions, allElements),
	withFinalReads(queueOfService, allMessages),
	withFinalReads(listUnderLock, allElements),
	storeWorkload,
];
