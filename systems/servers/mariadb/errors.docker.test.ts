import type { Connection } from 'mysql2/promise';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Completion, Invocation } from '../../../harness/model/index.ts';
import { describeWithEngine } from '../../../harness/runtimes/fixtures/docker-engine.ts';
import { ServerSession } from '../../../harness/runtimes/fixtures/server-session.ts';
import { mariadbClient } from './client.ts';
import { connect, disconnect } from './connection.ts';
import { completionOf } from './errors.ts';
import { MariadbItems } from './items.ts';
import { mariadbServer } from './program.ts';

const server = mariadbServer({ isolation: 'SERIALIZABLE', flushLog: 'at-commit', syncWait: true });
const write = { f: 'write', key: 'x', value: 1 };
/** For clients that connect later. */
const waitLong = 'SET GLOBAL innodb_lock_wait_timeout = 30';

describeWithEngine('errors of MariaDB', () => {
	let session: ServerSession;
	let admin: Connection;
	let items: MariadbItems;

	beforeAll(async () => {
		session = await ServerSession.start(server);
		admin = await connect(session.address);
		items = new MariadbItems(admin);
	});

	afterAll(async () => {
		if (admin !== undefined) disconnect(admin);
		await session?.close();
	});

	/** Invokes the operation while another transaction holds the lock of `x`, whose value is null. */
	const invokeWhileLocked = async (invocation: Invocation, meanwhile?: () => Promise<void>): Promise<Completion> => {
		await items.write('x', null);
		await admin.query('BEGIN');
		await admin.query("SELECT * FROM items WHERE name = 'x' FOR UPDATE");
		try {
			const completion = session.invoke(mariadbClient, invocation);
			await meanwhile?.();
			return await completion;
		} finally {
			await admin.query('ROLLBACK');
		}
	};
	/** Ends the connection of the client that waits for the lock. */
	const killWaiting = async (): Promise<void> => {
		const waiting =
			"SELECT id FROM information_schema.processlist WHERE info LIKE '%INSERT%' AND id <> CONNECTION_ID()";
		const find = async (): Promise<unknown> => ((await admin.query(waiting))[0] as { readonly id: number }[])[0]?.id;
		await expect.poll(find).toBeDefined();
		await admin.query(`KILL ${await find()}`);
	};

	it('1062, the key is there already: it was not stored', async () => {
		await items.insert('e1', 1);
		const completion = await session.invoke(mariadbClient, { f: 'add', value: 1 });
		expect(completion).toEqual({ type: 'fail', outcome: 'refused', error: expect.stringMatching('^1062 ') });
	});

	it('1205, the lock was not free in time: the statement was rolled back', async () => {
		const completion = await invokeWhileLocked(write);
		expect(completion).toEqual({ type: 'fail', outcome: 'refused', error: expect.stringMatching('^1205 ') });
		expect(await items.read('x')).toBeNull();
	});

	it('the connection is lost before COMMIT: the transaction was rolled back', async () => {
		await admin.query(waitLong);
		const completion = await invokeWhileLocked({ f: 'txn', value: [['w', 'x', 1]] }, killWaiting);
		expect(completion).toMatchObject({ type: 'fail' });
		expect(await items.read('x')).toBeNull();
	});

	it('the connection is lost during a single statement: nobody knows', async () => {
		await admin.query(waitLong);
		expect(await invokeWhileLocked(write, killWaiting)).toMatchObject({ type: 'info' });
	});

	it('no connection: nothing was sent', async () => {
		const completion = await session.invoke(mariadbClient, write, { ...session.address, port: 1 });
		expect(completion).toMatchObject({ type: 'fail', error: expect.stringContaining('no connection') });
	});
});

describeWithEngine('errors of Galera', () => {
	let session: ServerSession;
	let first: Connection;
	let second: Connection;

	beforeAll(async () => {
		session = await ServerSession.start(server, ['n1', 'n2', 'n3']);
		first = await connect(session.addressOf('n1'));
		second = await connect(session.addressOf('n2'));
	});

	afterAll(async () => {
		for (const connection of [first, second]) if (connection !== undefined) disconnect(connection);
		await session?.close();
	});

	it('1213, COMMIT answers that another server has changed the same item: it was rolled back', async () => {
		await new MariadbItems(first).write('x', null);
		for (const connection of [second, first]) await connection.query('BEGIN');
		await new MariadbItems(second).write('x', 2);
		await new MariadbItems(first).write('x', 1);
		await first.query('COMMIT');
		const completion = await second.query('COMMIT').then(() => undefined, completionOf);
		expect(completion).toEqual({ type: 'fail', outcome: 'refused', error: expect.stringMatching('^1213 ') });
		expect(await new MariadbItems(second).read('x')).toBe(1);
	});

	it('1047, the server has no majority or refuses queries: it did nothing', async () => {
		await new MariadbItems(first).write('x', null);
		await second.query("SET GLOBAL wsrep_reject_queries = 'ALL'");
		const completion = await session.invoke(mariadbClient, write, session.addressOf('n2'));
		await second.query("SET GLOBAL wsrep_reject_queries = 'NONE'");
		expect(completion).toEqual({
			type: 'fail',
			outcome: 'unavailable',
			error: expect.stringMatching('1047|not yet prepared'),
		});
		expect(await new MariadbItems(first).read('x')).toBeNull();
	});
});

it('leaves open what an unknown error means', () => {
	expect(completionOf(Object.assign(new Error('any'), { errno: 1_180 })).type).toBe('info');
	expect(completionOf(new Error('Connection lost: The server closed the connection.')).type).toBe('info');
});
