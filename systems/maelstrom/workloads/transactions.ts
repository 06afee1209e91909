import { fromFunction } from '../../../harness/generator/index.ts';
import { type Invocation, type JsonValue, type Random, truncate, type Workload } from '../../../harness/model/index.ts';
import { isolationLevel } from '../../workloads/isolation/isolation-level.ts';
import { keyOfLastRead, lastReads } from '../../workloads/isolation/last-reads.ts';
import { maelstromClient } from '../client.ts';
import { type MaelstromReply, ReplyError } from '../reply.ts';

/** The number of keys in use at a time. */
const activeKeys = 4;
/** After this many operations a new key replaces the oldest one. */
const transactionsPerKey = 40;
const stepsMax = 4;

export const txnListAppend: Workload = transactionWorkload({
	name: 'txn-list-append',
	description: 'Transactions that append to lists and read them',
	write: 'append',
	checker: 'list-append',
});

export const txnRwRegister: Workload = transactionWorkload({
	name: 'txn-rw-register',
	description: 'Transactions that write registers and read them',
	write: 'w',
	checker: 'rw-register',
});

interface TransactionWorkload extends Pick<Workload, 'name' | 'description'> {
	/** The name of the step that writes. */
	readonly write: 'append' | 'w';
	readonly checker: string;
}

function transactionWorkload({ name, description, write, checker }: TransactionWorkload): Workload {
	return {
		name,
		description,
		createClient: maelstromClient({
			txn: { request: ({ value }) => ({ type: 'txn', txn: value }), result: completedTransaction },
		}),
		operations: () => fromFunction(({ random }, index) => transaction(random, index, write)),
		finalOperations: (options) => lastReads(options, transactionsPerKey, (key) => key),
		keyOf: keyOfLastRead,
		options: [isolationLevel],
		checkers: [
			{ checker, options: { level: 'strict-serializable' } },
			{ checker: 'progress' },
			{ checker: 'statistics' },
		],
	};
}

/** Every write has a unique value, so a read identifies its write. Keys and values are numbers, as in Maelstrom. */
function transaction(random: Random, index: number, write: string): Invocation {
	const newestKey = Math.floor(index / transactionsPerKey);
	const steps = Array.from({ length: random.integer(1, stepsMax) }, (_, i): JsonValue => {
		const key = newestKey + random.integer(0, activeKeys - 1);
		return random.chance(0.5) ? ['r', key, null] : [write, key, index * stepsMax + i + 1];
	});
	return { f: 'txn', value: steps };
}

/** The same steps, with the results of the reads filled in. */
function completedTransaction(reply: MaelstromReply, { value }: Invocation): JsonValue {
	const completed = reply.list('txn');
	const asked = value as readonly JsonValue[];
	const isSame =
		completed.length === asked.length && completed.every((step, i) => isStepOf(step, asked[i] as JsonValue));
	if (isSame) return completed.map(withNullForZero);
	throw new ReplyError(`Expected \`txn_ok\` to contain the steps ${shorten(asked)}, got ${shorten(completed)}`);
}

/**
 * A register without a value is `null`. Programs in languages without `null` for numbers return 0, which clients never
 * write.
 */
function withNullForZero(step: JsonValue): JsonValue {
	const [f, key, value] = step as readonly JsonValue[];
	return f === 'r' && value === 0 ? [f, key as JsonValue, null] : step;
}

function isStepOf(completed: JsonValue, asked: JsonValue): boolean {
	const [f, key] = asked as readonly JsonValue[];
	return Array.isArray(completed) && completed.length === 3 && completed[0] === f && completed[1] === key;
}

function shorten(steps: readonly JsonValue[]): string {
	return truncate(JSON.stringify(steps), 200);
}
