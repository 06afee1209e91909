import type { Connection } from 'mysql2/promise';
import {
	type Completion,
	type CreateClient,
	type Invocation,
	type JsonValue,
	type Random,
	refusal,
	unknownOperation,
} from '../../../harness/model/index.ts';
import type { IsolationStep } from '../../workloads/isolation/checked.ts';
import { accounts } from '../../workloads/isolation/index.ts';
import { connectedClient } from '../shared/connected-client.ts';
import { NotCommitted } from '../shared/not-committed.ts';
import { SqlMix } from '../shared/sql-mix.ts';
import { connect, disconnect } from './connection.ts';
import { completionOf } from './errors.ts';
import { MariadbItems } from './items.ts';
import { dialect, sessionOf } from './statements.ts';

const server = { connect, disconnect, completionOf };

/** Transactions (`txn`), single statements on registers, and elements of a set. Each process talks to its own node. */
export const mariadbClient: CreateClient = connectedClient({
	...server,
	perform: (connection, invocation) => perform(connection, invocation),
});

/** The same, but each read and write of an item is one of many statements with that effect. */
export const mixingClient: CreateClient = connectedClient({
	...server,
	perform: (connection, invocation, { random }) => perform(connection, invocation, random),
});

/** Transfers between accounts, and reads of all of them. */
export const bankClient: CreateClient = connectedClient({ ...server, perform: performBankOperation });

/** @param random draws the statements */
async function perform(connection: Connection, { f, key, value }: Invocation, random?: Random): Promise<Completion> {
	const items = new MariadbItems(connection);
	const mix = new SqlMix(sessionOf(connection), dialect, random);
	switch (f) {
		case 'txn':
			await createMissing(items, value);
			return transaction(connection, async () => ({ type: 'ok', value: await executeSteps(mix, value) }));
		case 'add':
			await items.insert(`e${value}`, value);
			return { type: 'ok', value };
		case 'read':
			return { type: 'ok', value: key === undefined ? await items.startingWith('e') : await mix.read(String(key)) };
		case 'write':
			await mix.write('w', String(key), value);
			return { type: 'ok', value };
		case 'cas': {
			const [from, to] = value as readonly [number, number];
			const isDone = await items.replace(String(key), from, to);
			return isDone ? { type: 'ok', value } : refusal('another value');
		}
		default:
			throw unknownOperation(f, ['txn', 'add', 'read', 'write', 'cas']);
	}
}

async function performBankOperation(connection: Connection, { f, value }: Invocation): Promise<Completion> {
	const items = new MariadbItems(connection);
	switch (f) {
		case 'transfer':
			return transaction(connection, () => transfer(items, value as Transfer));
		case 'read':
			return { type: 'ok', value: await items.named(accounts) };
		default:
			throw unknownOperation(f, ['transfer', 'read']);
	}
}

/** Commits if the work ends with `ok`. */
export async function transaction(connection: Connection, work: () => Promise<Completion>): Promise<Completion> {
	let completion: Completion;
	try {
		await connection.query('BEGIN');
		completion = await work();
		if (completion.type !== 'ok') await connection.query('ROLLBACK');
	} catch (error) {
		throw new NotCommitted(error);
	}
	if (completion.type === 'ok') await connection.query('COMMIT');
	return completion;
}

/**
 * Creates the items of a transaction that writes registers, with the value null. Under serializable, a read of a
 * missing item takes a gap lock, and transactions on new items deadlock for as long as others follow.
 */
async function createMissing(items: MariadbItems, steps: JsonValue): Promise<void> {
	const all = steps as readonly IsolationStep[];
	if (!all.some(([f]) => f === 'w')) return;
	try {
		await items.createMissing(all.map(([, key]) => key));
	} catch (error) {
		throw new NotCommitted(error);
	}
}

/** Executes the steps and returns them with the read results filled in. */
async function executeSteps(mix: SqlMix, steps: JsonValue): Promise<JsonValue> {
	const done: IsolationStep[] = [];
	for (const step of steps as readonly IsolationStep[]) done.push(await mix.step(step));
	return done;
}

type Transfer = {
	readonly from: string;
	readonly to: string;
	readonly amount: number;
};

/** Reads both balances and writes the values that the client has computed, as applications with an ORM do. */
async function transfer(items: MariadbItems, { from, to, amount }: Transfer): Promise<Completion> {
	const source = Number(await items.read(from));
	const target = Number(await items.read(to));
	if (source < amount) return refusal('too little money');
	await items.write(from, source - amount);
	await items.write(to, target + amount);
	return { type: 'ok', value: { from, to, amount } };
}
