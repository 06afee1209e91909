import type { Client } from 'pg';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Completion } from '../../../harness/model/index.ts';
import { describeWithEngine } from '../../../harness/runtimes/fixtures/docker-engine.ts';
import { ServerSession } from '../../../harness/runtimes/fixtures/server-session.ts';
import { postgresqlClient } from './client.ts';
import { connect, disconnect } from './connection.ts';
import { completionOf } from './errors.ts';
import { postgresqlServer } from './program.ts';

const append = { f: 'txn', value: [['append', 'x', 1]] };

describeWithEngine('errors of PostgreSQL', () => {
	let session: ServerSession;
	let admin: Client;

	beforeAll(async () => {
		session = await ServerSession.start(postgresqlServer({ isolation: 'serializable', synchronousCommit: 'on' }));
		admin = await connect(session.address);
	});

	afterAll(async () => {
		if (admin !== undefined) disconnect(admin);
		await session?.close();
	});

	/** Runs the transaction with this action triggered at its COMMIT. */
	const commitThat = async (action: string): Promise<Completion> => {
		await admin.query(`
			CREATE OR REPLACE FUNCTION at_commit() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN ${action}; RETURN NULL; END $$;
			CREATE CONSTRAINT TRIGGER at_commit AFTER INSERT OR UPDATE ON items DEFERRABLE INITIALLY DEFERRED
				FOR EACH ROW EXECUTE FUNCTION at_commit()`);
		try {
			return await session.invoke(postgresqlClient, append);
		} finally {
			await admin.query('DROP TRIGGER at_commit ON items');
		}
	};
	const count = async (): Promise<number> => (await admin.query('SELECT * FROM items')).rows.length;

	it.each(['40001', '40P01', '23505'])('COMMIT answers %s: it was rolled back', async (code) => {
		expect(await commitThat(`RAISE EXCEPTION 'no' USING ERRCODE = '${code}'`)).toEqual({
			type: 'fail',
			outcome: 'refused',
			error: `${code} no`,
		});
		expect(await count()).toBe(0);
	});

	it.each(['40003', '57P01'])('COMMIT answers %s: nobody knows', async (code) => {
		expect(await commitThat(`RAISE EXCEPTION 'no' USING ERRCODE = '${code}'`)).toMatchObject({ type: 'info' });
	});

	it('the connection is lost before COMMIT: it was rolled back', async () => {
		await admin.query('BEGIN; LOCK TABLE items');
		const completion = session.invoke(postgresqlClient, append);
		const end = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event_type = 'Lock'";
		const endWaiting = async (): Promise<number> => {
			// Within a transaction, the statistics view returns a cached snapshot.
			await admin.query('SELECT pg_stat_clear_snapshot()');
			return (await admin.query(end)).rows.length;
		};
		await expect.poll(endWaiting).toBe(1);
		await admin.query('ROLLBACK');
		expect(await completion).toMatchObject({ type: 'fail' });
		expect(await count()).toBe(0);
	});

	it('no connection: nothing was sent', async () => {
		const completion = await session.invoke(postgresqlClient, append, { ...session.address, port: 1 });
		expect(completion).toMatchObject({ type: 'fail', error: expect.stringContaining('ECONNREFUSED') });
	});
});

it('leaves open what a lost connection did to a COMMIT', () => {
	expect(completionOf(new Error('Connection terminated unexpectedly')).type).toBe('info');
});
