import { afterAll, beforeAll, expect, it } from 'vitest';
import { realContext } from '../../../harness/runtimes/clients/connections/real-context.ts';
import { describeWithEngine } from '../../../harness/runtimes/fixtures/docker-engine.ts';
import { ServerSession } from '../../../harness/runtimes/fixtures/server-session.ts';
import { zookeeperClient } from './client.ts';
import { completionOf } from './errors.ts';
import { zookeeperServer } from './program.ts';
import { ZookeeperSession } from './session.ts';

/** Each row of the table in README.md, triggered on a real server. */
const rows: readonly (readonly [error: string, write: (session: ZookeeperSession) => Promise<unknown>])[] = [
	['noNode', (session) => session.setData('/missing', '2')],
	['noAuth', (session) => session.setData('/zookeeper/config', '2')],
	['badVersion', (session) => session.setData('/register', '2', 7)],
	['nodeExists', (session) => session.create('/register', '2')],
];

describeWithEngine('errors of ZooKeeper', () => {
	let server: ServerSession;
	let session: ZookeeperSession;

	beforeAll(async () => {
		server = await ServerSession.start(zookeeperServer);
		const { connect } = realContext('n1', ['n1'], () => server.address);
		session = await ZookeeperSession.open(await connect('n1'), 10_000);
		await session.create('/register', '1');
	});

	afterAll(() => server?.close());

	it.each(rows)('%s: nothing has happened', async (error, write) => {
		const reason = (await write(session).catch((thrown) => thrown)) as Error;
		expect(completionOf(reason)).toEqual({ type: 'fail', outcome: 'refused', error });
		expect(await session.getData('/register')).toMatchObject({ data: '1', version: 0 });
	});

	it('no connection: nothing was sent', async () => {
		const write = { f: 'write', key: 'x', value: 1 };
		const completion = await server.invoke(zookeeperClient('after-write'), write, { ...server.address, port: 1 });
		expect(completion).toMatchObject({ type: 'fail', error: expect.stringContaining('no connection') });
	});
});

it('leaves open what a lost connection did to a write', () => {
	expect(completionOf(new Error('the server closed the connection')).type).toBe('info');
});
