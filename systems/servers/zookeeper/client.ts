import {
	type Completion,
	type CreateClient,
	type Invocation,
	type Random,
	unknownOperation,
} from '../../../harness/model/index.ts';
import { connectedClient } from '../shared/connected-client.ts';
import { connect, type ZookeeperConnection } from './connection.ts';
import { completionOf } from './errors.ts';
import { compareAndSet, orCreate, readRegister, writeRegister } from './register.ts';
import type { ZookeeperSession } from './session.ts';

/** What a client does before a read: a write, a `sync`, or nothing. */
export type ZookeeperReads = 'after-write' | 'after-sync' | 'local';

export const barrierPath = '/barrier';

/** Each process talks to one server. */
export function zookeeperClient(reads: ZookeeperReads): CreateClient {
	return connectedClient<ZookeeperConnection>({
		connect: (_, context) => connect(context, 10_000),
		disconnect: ({ close }) => close(),
		completionOf,
		perform: ({ session }, invocation, { random }) => perform(session, reads, invocation, random),
	});
}

async function perform(
	session: ZookeeperSession,
	reads: ZookeeperReads,
	{ f, key, value }: Invocation,
	random: Random,
): Promise<Completion> {
	const path = `/${key}`;
	// A `cas` reads too, and a stale value would make it refuse.
	if (f !== 'write' && reads === 'after-write') await catchUp(session);
	if (f !== 'write' && reads === 'after-sync') await session.sync(path);
	switch (f) {
		case 'read':
			return readRegister(session, path, random);
		case 'write':
			return writeRegister(session, path, value, random);
		case 'cas':
			return compareAndSet(session, path, value, random);
		default:
			throw unknownOperation(f, ['read', 'write', 'cas']);
	}
}

/**
 * Makes the session's next read linearizable. That takes a write, because `sync` is not a quorum operation (ZooKeeper
 * Internals, "Consistency Guarantees").
 */
export function catchUp(session: ZookeeperSession): Promise<unknown> {
	return write(session, barrierPath, '');
}

/** Sets the data of a znode, which need not exist. */
export function write(session: ZookeeperSession, path: string, data: string): Promise<unknown> {
	return orCreate(session.setData(path, data), session, path, data);
}
