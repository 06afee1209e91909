import { type Invocation, type JsonValue, type NodeId, unknownOperation } from '../../../harness/model/index.ts';
import type { Step } from './messages.ts';

/** The initial balance of every account. */
export const initialBalance = 10;

/**
 * A transaction as a generator: it yields each step, receives its result, and returns the result of the operation.
 * Throwing `Refusal` aborts it.
 */
export type Script = Generator<Step, JsonValue, JsonValue>;

/** The transaction aborts itself. */
export class Refusal extends Error {
	override readonly name = 'Refusal';
}

/** The transaction behind an operation. */
export function scriptOf({ f, value }: Invocation, accounts: readonly string[]): Script {
	switch (f) {
		case 'transfer':
			return transfer(value as Transfer);
		case 'read':
			return readAccounts(accounts);
		case 'txn':
			return microOperations(value as readonly MicroOperation[]);
		case 'transact':
			return transact(value as Transact);
		default:
			throw unknownOperation(f, ['transfer', 'read', 'txn', 'transact', 'log']);
	}
}

type Transfer = {
	readonly from: string;
	readonly to: string;
	readonly amount: number;
};

/** Reads both accounts and writes both. Only locks protect it in between. */
function* transfer({ from, to, amount }: Transfer): Script {
	const balance = balanceIn(yield ['r', from, null]);
	if (balance < amount) throw new Refusal(`${from} has only ${balance}`);
	const other = balanceIn(yield ['r', to, null]);
	yield ['w', from, balance - amount];
	yield ['w', to, other + amount];
	return { from, to, amount };
}

function* readAccounts(accounts: readonly string[]): Script {
	const balances: Record<string, JsonValue> = {};
	for (const account of accounts) balances[account] = balanceIn(yield ['r', account, null]);
	return balances;
}

function balanceIn(value: JsonValue): number {
	return typeof value === 'number' ? value : initialBalance;
}

/** A step of Elle's transactions: `['append', key, element]`, `['w', key, value]` or `['r', key, null]`. */
export type MicroOperation =
	readonly ['append' | 'w', key: string, value: JsonValue] | readonly ['r', key: string, value: null];

function* microOperations(operations: readonly MicroOperation[]): Script {
	const done: JsonValue[] = [];
	for (const [kind, key, argument] of operations) {
		const value = yield kind === 'r' ? ['r', key, null] : [kind, key, argument];
		done.push([kind, key, kind === 'r' ? value : argument]);
	}
	return done;
}

type Transact = {
	readonly keys: readonly string[];
	/** The keys whose participants must vote No. */
	readonly no: readonly string[];
};

function* transact({ keys, no }: Transact): Script {
	for (const key of keys) yield ['append', key, 1];
	for (const key of no) yield ['vote-no', key, null];
	return { keys, outcome: 'commit' };
}

/** The value of a `log` operation. */
export type LogOperation = {
	readonly node: NodeId;
	readonly last: number | null;
};
