import { afterAll, beforeAll, expect, it } from 'vitest';
import { ConnectionError } from '../../../harness/model/index.ts';
import { describeWithEngine } from '../../../harness/runtimes/fixtures/docker-engine.ts';
import { ServerSession } from '../../../harness/runtimes/fixtures/server-session.ts';
import { etcdClient } from './client.ts';
import { completionOf } from './errors.ts';
import { EtcdError } from './gateway.ts';
import { etcdServer } from './program.ts';

describeWithEngine('errors of etcd', () => {
	const client = etcdClient('linearizable');
	let session: ServerSession;

	beforeAll(async () => {
		session = await ServerSession.start(etcdServer);
	});

	afterAll(() => session?.close());

	it('a request that is too large: it was not proposed', async () => {
		const write = { f: 'write', key: 'x', value: 'x'.repeat(1_600_000) };
		expect(await session.invoke(client, write)).toEqual({
			type: 'fail',
			outcome: 'refused',
			error: expect.stringMatching(/too large|larger than max/),
		});
		expect(await session.invoke(client, { f: 'read', key: 'x', value: null })).toMatchObject({
			type: 'ok',
			value: null,
		});
	});

	it('no connection: nothing was sent', async () => {
		const write = { f: 'write', key: 'x', value: 1 };
		const completion = await session.invoke(client, write, { ...session.address, port: 2 });
		expect(completion).toMatchObject({ type: 'fail', error: expect.stringContaining('ECONNREFUSED') });
	});
});

it('leaves open what a timeout or a lost connection did to a write', () => {
	expect(completionOf(new EtcdError(14, 'etcdserver: request timed out')).type).toBe('info');
	expect(completionOf(new ConnectionError('ECONNRESET')).type).toBe('info');
});
