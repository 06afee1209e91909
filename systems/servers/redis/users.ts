import type { Redis } from 'ioredis';
import { fromFunction } from '../../../harness/generator/index.ts';
import { type Completion, type Invocation, unknownOperation, type Workload } from '../../../harness/model/index.ts';
import { connectedClient } from '../shared/connected-client.ts';
import { set } from '../shared/workloads.ts';
import { connect } from './connection.ts';
import { completionOf } from './errors.ts';

const prefix = 'user-';

/** A set whose elements are users: https://redis.io/docs/latest/operate/oss_and_stack/management/security/acl/. */
export const users: Workload = {
	...set,
	name: 'users',
	description: 'Creates users on one server, and saves them (`ACL SAVE`): is every saved user still there?',
	// A user is visible before it is saved: reads during the run would see it vanish in a crash.
	operations: () => fromFunction((_, index) => ({ f: 'add', value: index })),
	createClient: connectedClient({
		connect: (address) => connect(address),
		disconnect: (redis) => redis.disconnect(),
		perform,
		completionOf: (error, invocation) => ({ ...completionOf(error, invocation), type: 'info' }),
	}),
	nodeCount: 1,
	nemeses: ['crash'],
	defaults: { concurrency: 1, rate: 10, timeMs: 10_000, recoveryMs: 3_000 },
	hasOwnFaultPoints: true,
	isInBackups: false,
};

async function perform(redis: Redis, { f, value }: Invocation): Promise<Completion> {
	switch (f) {
		case 'add':
			await redis.acl('SETUSER', `${prefix}${value}`);
			await redis.acl('SAVE');
			return { type: 'ok', value };
		case 'read': {
			// This drops the users whose save has failed.
			await redis.acl('LOAD');
			const names = (await redis.acl('USERS')).filter((name) => name.startsWith(prefix));
			return { type: 'ok', value: names.map((name) => Number(name.slice(prefix.length))) };
		}
		default:
			throw unknownOperation(f, ['add', 'read']);
	}
}
