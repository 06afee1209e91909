import { afterAll, beforeAll, expect, it } from 'vitest';
import { describeWithEngine } from '../../../harness/runtimes/fixtures/docker-engine.ts';
import { ServerSession } from '../../../harness/runtimes/fixtures/server-session.ts';
import { rabbitmqClient } from './client.ts';
import { connect, type RabbitmqConnection } from './connection.ts';
import { completionOf } from './errors.ts';
import { rabbitmqServer } from './program.ts';
import { declare, dequeue, enqueue } from './queue.ts';

describeWithEngine('errors of RabbitMQ', () => {
	const client = rabbitmqClient('quorum');
	let session: ServerSession;
	let connection: RabbitmqConnection;

	beforeAll(async () => {
		session = await ServerSession.start(rabbitmqServer);
		connection = await connect(session.address, (channel) => declare(channel, 'quorum'));
	});

	afterAll(async () => {
		connection?.destroy();
		await session?.close();
	});

	it('no connection: nothing was sent', async () => {
		const completion = await session.invoke(client, { f: 'enqueue', value: 1 }, { ...session.address, port: 1 });
		expect(completion).toMatchObject({ type: 'fail', error: expect.stringContaining('no connection') });
	});

	it('a message that comes back: no queue has taken it', async () => {
		const { channel } = connection;
		await channel.deleteQueue('quorum');
		const error = await enqueue(channel, 'quorum', 1).catch((reason) => reason);
		expect(completionOf(error, { f: 'enqueue' })).toEqual({
			type: 'fail',
			outcome: 'error',
			error: 'no queue `quorum`',
		});
		await declare(channel, 'quorum');
		expect(await dequeue(channel, 'quorum')).toBeNull();
	});

	it('a dequeue without an acknowledgement: the message is in the queue again', async () => {
		await enqueue(connection.channel, 'quorum', 7);
		const other = await connect(session.address, (channel) => channel.get('quorum'));
		other.destroy();
		await expect.poll(() => dequeue(connection.channel, 'quorum')).toBe(7);
	});

	it('a connection that is lost before the confirmation: the outcome is open', async () => {
		const other = await connect(session.address, (channel) => declare(channel, 'quorum'));
		const sent = enqueue(other.channel, 'quorum', 8).catch((reason) => reason);
		other.destroy();
		expect(completionOf(await sent, { f: 'enqueue' })).toMatchObject({ type: 'info' });
	});
});

it('leaves open what a refused confirmation means', () => {
	expect(completionOf(new Error('message nacked'), { f: 'enqueue' }).type).toBe('info');
	expect(completionOf(new Error('channel closed'), { f: 'dequeue' }).type).toBe('fail');
});
