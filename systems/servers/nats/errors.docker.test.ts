import type { NatsConnection, StreamAPI } from 'nats';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { describeWithEngine } from '../../../harness/runtimes/fixtures/docker-engine.ts';
import { ServerSession } from '../../../harness/runtimes/fixtures/server-session.ts';
import { natsClient } from './client.ts';
import { connect, disconnect, streamsOf } from './connection.ts';
import { completionOf } from './errors.ts';
import { natsServer, streamName, subjects } from './program.ts';
import { WorkQueue } from './queue.ts';
import { NatsStore } from './store.ts';

describeWithEngine('errors of NATS', () => {
	const client = natsClient('leader');
	const add = { f: 'add', value: 1 };
	const answerTimeoutMs = 2_000;
	let session: ServerSession;
	let connection: NatsConnection;
	let streams: StreamAPI;

	beforeAll(async () => {
		session = await ServerSession.start(natsServer('always'));
		connection = await connect(session.address);
		streams = await streamsOf(connection, answerTimeoutMs);
	});

	afterAll(async () => {
		if (connection !== undefined) disconnect(connection);
		await session?.close();
	});

	const elements = async (): Promise<readonly number[]> => (await NatsStore.of(connection, answerTimeoutMs)).elements();

	it('10054, a message that is too large: it was not stored', async () => {
		await streams.update(streamName, { max_msg_size: 1 });
		const completion = await session.invoke(client, { f: 'add', value: 12 });
		await streams.update(streamName, { max_msg_size: -1 });
		expect(completion).toEqual({
			type: 'fail',
			outcome: 'refused',
			error: '10054 message size exceeds maximum allowed',
		});
		expect(await elements()).toEqual([]);
	});

	it('10071, another message came first: it was not stored', async () => {
		const store = await NatsStore.of(connection, answerTimeoutMs);
		const subject = `${subjects.register}.x`;
		await store.publish(subject, 1);
		const error = await store.publishAfter(0, subject, 2).then(() => undefined, completionOf);
		expect(error).toEqual({
			type: 'fail',
			outcome: 'refused',
			error: expect.stringMatching('^10071 wrong last sequence'),
		});
		expect((await store.last(subject))?.json()).toBe(1);
	});

	it('503, no stream has the subject: nobody has the message', async () => {
		await streams.update(streamName, { subjects: [`${subjects.register}.*`] });
		const completion = await session.invoke(client, add);
		await streams.update(streamName, { subjects: Object.values(subjects).map((subject) => `${subject}.*`) });
		expect(completion).toEqual({ type: 'fail', outcome: 'redirected', error: '503 no stream, or no leader' });
		expect(await elements()).toEqual([]);
	});

	it('an error while a job is taken: the worker has not got it, and it is delivered again', async () => {
		const workers = new WorkQueue(connection, 'explicit', answerTimeoutMs);
		await workers.declare('explicit', 1);
		await workers.enqueue(7);
		const request = '$JS.API.CONSUMER.MSG.NEXT.jobs-explicit.workers';
		await connection.request(request, '', { timeout: answerTimeoutMs, noMux: true });
		expect(await workers.dequeue()).toBeNull();
		await expect.poll(() => workers.dequeue(), { interval: 100 }).toBe(7);
	});

	it('no connection: nothing was sent', async () => {
		const completion = await session.invoke(client, add, { ...session.address, port: 1 });
		expect(completion).toMatchObject({ type: 'fail', error: expect.stringContaining('no connection') });
	});
});

it('leaves open what a timeout, a lost connection or another refusal did to a message', () => {
	const errorWith = (fields: object): Error => Object.assign(new Error('any'), fields);
	expect(completionOf(errorWith({ code: 'TIMEOUT' })).type).toBe('info');
	expect(completionOf(errorWith({ code: 'CONNECTION_CLOSED' })).type).toBe('info');
	// The leader may have lost its quorum, but has stored the message.
	expect(completionOf(errorWith({ code: '503', api_error: { code: 503, description: 'any' } })).type).toBe('info');
});
