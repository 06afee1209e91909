import {
	type ClientContext,
	type Completion,
	type CreateClient,
	type Invocation,
	type JsonValue,
	unknownOperation,
} from '../../../harness/model/index.ts';
import { connectedClient } from '../shared/connected-client.ts';
import { holderPauseMs, lockBackoffMs } from '../shared/workloads.ts';
import { catchUp, write } from './client.ts';
import { connect, inSession, type ZookeeperConnection } from './connection.ts';
import { completionOf } from './errors.ts';
import { errorCodes, hasCode, type ZookeeperSession } from './session.ts';

const lockPath = '/lock';
const listPath = '/list';
const sessionTimeoutMs = 2_000;

/**
 * Adds to a list under a lock: an ephemeral znode. A paused client sends no pings, so its session expires, and with it
 * the lock. The list is written in the same session. ZooKeeper refuses that after the session has expired.
 */
export const zookeeperLockClient: CreateClient = connectedClient<ZookeeperConnection>({
	connect: (_, context) => connect(context, sessionTimeoutMs),
	disconnect: ({ close }) => close(),
	completionOf,
	perform,
});

async function perform(
	{ session, whilePaused }: ZookeeperConnection,
	{ f, value }: Invocation,
	context: Pick<ClientContext, 'sleep' | 'connect' | 'home'>,
): Promise<Completion> {
	const { sleep } = context;
	if (f === 'read') return { type: 'ok', value: await readList(session) };
	if (f !== 'add') throw unknownOperation(f, ['add', 'read']);
	await acquire(session, sleep);
	const list = await readList(session);
	const pauseMs = holderPauseMs(value as number);
	await whilePaused(sleep(pauseMs));
	try {
		await write(session, listPath, JSON.stringify([...list, value]));
	} catch (error) {
		if (pauseMs < sessionTimeoutMs) throw error;
		// A server refuses an expired session by closing its connection. Unlike a dead server, it then accepts a new one.
		await inSession(context, async () => {});
		return { ...completionOf(error as Error), outcome: 'refused' };
	}
	// The list is written. Without a session, the lock disappears by itself.
	await session.delete(lockPath).catch(() => {});
	return { type: 'ok', value };
}

/** Creates the lock znode once it is free. */
async function acquire(session: ZookeeperSession, sleep: ClientContext['sleep']): Promise<void> {
	for (let attempts = 0; ; attempts++) {
		try {
			await session.create(lockPath, '', { isEphemeral: true });
			return;
		} catch (error) {
			if (!hasCode(error, errorCodes.nodeExists)) throw error;
			await sleep(lockBackoffMs(attempts));
		}
	}
}

async function readList(session: ZookeeperSession): Promise<readonly JsonValue[]> {
	await catchUp(session);
	try {
		return JSON.parse((await session.getData(listPath)).data);
	} catch (error) {
		if (hasCode(error, errorCodes.noNode)) return [];
		throw error;
	}
}
