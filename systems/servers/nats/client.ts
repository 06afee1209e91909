import type { NatsConnection } from 'nats';
import {
	type ClientContext,
	type Completion,
	type CreateClient,
	type Invocation,
	type JsonValue,
	refusal,
	timerMsMax,
	unknownOperation,
} from '../../../harness/model/index.ts';
import { connectedClient } from '../shared/connected-client.ts';
import { connect, disconnect } from './connection.ts';
import { completionOf, isAnswer } from './errors.ts';
import { subjects } from './program.ts';
import { publishFirst, publishNext } from './publish.ts';
import { NatsStore } from './store.ts';

/**
 * Which server answers register reads: any replica, the stream's leader, or the leader after the stream has accepted the same
 * value again, which proves that the value is the latest.
 */
export type NatsReads = 'replica' | 'leader' | 'confirmed';

/** Publishes messages to one stream, as key-value buckets do. Each process talks to its own node. */
export function natsClient(reads: NatsReads): CreateClient {
	return connectedClient({
		connect,
		disconnect,
		recover: async (_, error) => isAnswer(error),
		completionOf,
		perform: (connection, invocation, context) => perform(connection, reads, invocation, context),
	});
}

async function perform(
	connection: NatsConnection,
	reads: NatsReads,
	{ f, key, value }: Invocation,
	{ operationTimeoutMs, random }: ClientContext,
): Promise<Completion> {
	const store = await NatsStore.of(connection, Math.min(operationTimeoutMs, timerMsMax));
	const register = `${subjects.register}.${key}`;
	switch (f) {
		case 'add':
			return { type: 'ok', value, version: await publishFirst(store, `${subjects.element}.${value}`, value, random) };
		case 'read':
			if (key === undefined) return { type: 'ok', value: await store.elements() };
			return readRegister(store, register, reads);
		case 'write':
			return { type: 'ok', value, version: await publishNext(store, register, value, random) };
		case 'cas': {
			const [from, to] = value as readonly [number, number];
			const last = await store.last(register);
			if (last === null || last.json() !== from) return refusal('another value');
			return { type: 'ok', value, version: await store.publishAfter(last.seq, register, to) };
		}
		default:
			throw unknownOperation(f, ['read', 'write', 'cas', 'add']);
	}
}

async function readRegister(store: NatsStore, register: string, reads: NatsReads): Promise<Completion> {
	if (reads === 'replica') return { type: 'ok', value: await store.lastOfAnyReplica(register) };
	const last = await store.last(register);
	const value = last?.json<JsonValue>() ?? null;
	const version = last?.seq ?? 0;
	if (reads === 'confirmed') await store.publishAfter(version, register, value);
	return { type: 'ok', value, version };
}
