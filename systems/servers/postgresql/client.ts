import type { Client } from 'pg';
import {
	asyncClient,
	type ClientContext,
	type Completion,
	type CreateClient,
	type Invocation,
	type Random,
	refusal,
	unknownOperation,
} from '../../../harness/model/index.ts';
import type { IsolationStep } from '../../workloads/isolation/checked.ts';
import { ConnectedClient, connectedClient } from '../shared/connected-client.ts';
import { NotCommitted } from '../shared/not-committed.ts';
import { SqlMix } from '../shared/sql-mix.ts';
import { connect, disconnect } from './connection.ts';
import { completionOf, isConflict } from './errors.ts';
import { dialect, sessionOf } from './statements.ts';

const thinkTime = { chance: 1 / 4, msMax: 40 };

const server = { connect, disconnect, completionOf, perform, recover };
const primary = { ...server, choose: ({ nodes }: { readonly nodes: readonly string[] }) => nodes[0]! };

/** Executes each `txn` as one transaction, at the isolation level of the server, and the operations of a register as statements. */
export const postgresqlClient: CreateClient = connectedClient(primary);

/** The same, but each read and write is one of many statements with that effect. */
export const mixingClient: CreateClient = connectedClient({
	...primary,
	perform: (client, invocation, context) => perform(client, invocation, context, context.random),
});

/** Like `postgresqlClient`, but each process reads from its own node, which may be a replica. */
export const replicaReadingClient: CreateClient = asyncClient((context) => {
	const writer = new ConnectedClient(context, primary);
	const reader = new ConnectedClient(context, server);
	return {
		invoke: (invocation, signal) => (invocation.f === 'read' ? reader : writer).invoke(invocation, signal),
		close() {
			for (const client of [writer, reader]) client.close();
		},
	};
});

const cas = 'UPDATE items SET value = to_jsonb($3::int) WHERE key = $1 AND value = to_jsonb($2::int)';

/** @param random draws the statements */
async function perform(
	client: Client,
	{ f, key, value }: Invocation,
	context: ClientContext,
	random?: Random,
): Promise<Completion> {
	const session = sessionOf(client);
	const mix = new SqlMix(session, dialect, random);
	switch (f) {
		case 'txn':
			return {
				type: 'ok',
				value: await transact(client, () => executeSteps(mix, value as readonly IsolationStep[], context)),
			};
		case 'read':
			return { type: 'ok', value: await mix.read(String(key)) };
		case 'write':
			await mix.write('w', String(key), value);
			return { type: 'ok', value };
		case 'cas': {
			const { count } = await session.execute(cas, [String(key), ...(value as readonly number[])], true);
			return count === 1 ? { type: 'ok', value } : refusal('another value');
		}
		default:
			throw unknownOperation(f, ['txn', 'read', 'write', 'cas']);
	}
}

/** A conflict between transactions leaves the session intact. A new one would make the server fork a backend. */
async function recover(client: Client, error: Error): Promise<boolean> {
	if (!isConflict(error)) return false;
	if (error instanceof NotCommitted) await client.query('ROLLBACK');
	return true;
}

/** Does the work in a transaction. An error before the commit is a `NotCommitted`. */
export async function transact<Result>(client: Client, work: () => Promise<Result>): Promise<Result> {
	let done: Result;
	try {
		await client.query('BEGIN');
		done = await work();
	} catch (error) {
		throw new NotCommitted(error);
	}
	await client.query('COMMIT');
	return done;
}

/**
 * Executes the steps and returns them with the read results filled in. It sometimes waits between two, as an application does
 * that calls another service. Otherwise one transaction would rarely span two others.
 */
async function executeSteps(
	mix: SqlMix,
	steps: readonly IsolationStep[],
	{ random, sleep }: ClientContext,
): Promise<readonly IsolationStep[]> {
	const done: IsolationStep[] = [];
	for (const step of steps) {
		if (done.length > 0 && random.chance(thinkTime.chance)) await sleep(random.integer(1, thinkTime.msMax));
		done.push(await mix.step(step));
	}
	return done;
}
