import type { Redis } from 'ioredis';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import type { OperationOutcome } from '../../../harness/model/index.ts';
import { describeWithEngine } from '../../../harness/runtimes/fixtures/docker-engine.ts';
import { ServerSession } from '../../../harness/runtimes/fixtures/server-session.ts';
import { redisClient } from './client.ts';
import { connect } from './connection.ts';
import { completionOf } from './errors.ts';
import { redisServer } from './program.ts';

/** Each row of the table in README.md, triggered on a real server. */
const rows: readonly (readonly [
	error: string,
	outcome: OperationOutcome,
	cause: readonly string[],
	undo: readonly string[],
])[] = [
	['READONLY', 'redirected', ['REPLICAOF 127.0.0.1 1'], ['REPLICAOF NO ONE']],
	[
		'MASTERDOWN',
		'unavailable',
		['CONFIG SET replica-serve-stale-data no', 'CONFIG SET replica-read-only no', 'REPLICAOF 127.0.0.1 1'],
		['REPLICAOF NO ONE', 'CONFIG SET replica-read-only yes'],
	],
	['NOREPLICAS', 'unavailable', ['CONFIG SET min-replicas-to-write 1'], ['CONFIG SET min-replicas-to-write 0']],
	['OOM', 'error', ['CONFIG SET maxmemory 1'], ['CONFIG SET maxmemory 0']],
	['NOAUTH', 'error', ['CONFIG SET requirepass secret'], ['ACL SETUSER default nopass']],
	['NOPERM', 'error', ['ACL SETUSER default -sadd'], ['ACL SETUSER default +@all']],
	['WRONGTYPE', 'error', ['SET elements text'], ['DEL elements']],
];

describeWithEngine('errors of Redis', () => {
	const client = redisClient({ replicas: 0 });
	const add = { f: 'add', value: 1 };
	let session: ServerSession;
	let admin: Redis;
	const run = async (commands: readonly string[]): Promise<void> => {
		for (const command of commands) {
			const [name, ...words] = command.split(' ') as [string, ...string[]];
			await admin.call(name, ...words);
		}
	};

	beforeAll(async () => {
		session = await ServerSession.start(redisServer('always'));
		admin = await connect(session.address);
	});

	afterEach(async () => {
		await admin?.del('elements');
	});

	afterAll(async () => {
		admin?.disconnect();
		await session?.close();
	});

	it.each(rows)('%s: nothing has happened', async (error, outcome, cause, undo) => {
		await run(cause);
		const completion = await session.invoke(client, add);
		await run(undo);
		expect(completion).toEqual({ type: 'fail', outcome, error: expect.stringMatching(`^${error} `) });
		expect(await admin.smembers('elements')).toEqual([]);
	});

	it('no connection: nothing was sent', async () => {
		const completion = await session.invoke(client, add, { ...session.address, port: 1 });
		expect(completion).toMatchObject({ type: 'fail', error: expect.stringContaining('no connection') });
	});

	it('a connection that is lost before the answer: nobody knows', async () => {
		// The server holds back every answer to a write, and has carried it out.
		await admin.call('CLIENT', 'PAUSE', '600', 'WRITE');
		const completion = session.invoke(client, add);
		await expect.poll(async () => String(await admin.call('CLIENT', 'LIST')).includes('cmd=sadd')).toBe(true);
		await admin.call('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes');
		expect(await completion).toMatchObject({ type: 'info' });
	});
});

it('leaves open what an unknown error means', () => {
	const error = Object.assign(new Error('ERR something else'), { name: 'ReplyError' });
	expect(completionOf(error, { f: 'add' })).toEqual({ type: 'info', outcome: 'error', error: 'ERR something else' });
	expect(completionOf(new Error('READONLY is no answer of the server'), { f: 'add' }).type).toBe('info');
});
