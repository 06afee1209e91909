import {
	asyncClient,
	type ClientContext,
	type Completion,
	type CreateClient,
	type JsonValue,
	refusal,
	unknownOperation,
} from '../../../harness/model/index.ts';
import { holderPauseMs, lockBackoffMs } from '../shared/workloads.ts';
import { completionOf } from './errors.ts';
import { type GatewayResponse, post } from './gateway.ts';

/**
 * The precondition for writing the protected list. `fenced`: the holder's key, which is deleted with its lease, still exists.
 * `trusting`: none, because the holder assumes that it has the lock.
 */
export type LockHolder = 'fenced' | 'trusting';

const lockKey = btoa('lock');
const listKey = btoa('list');
/** The minimum TTL that etcd grants with its default timeouts. */
const leaseSeconds = 2;

type Ask = (method: string, body: object) => Promise<GatewayResponse>;

/** Adds to a list under a lock, as etcd's own `lock` does it: a key that is bound to a lease. */
export function etcdLockClient(holder: LockHolder): CreateClient {
	return asyncClient((context) => ({
		async invoke({ f, value }): Promise<Completion> {
			const ask: Ask = (method, body) => post(context.http, context.home, method, body);
			try {
				if (f === 'read') return { type: 'ok', value: await readList(ask) };
				if (f !== 'add') throw unknownOperation(f, ['add', 'read']);
				return await addUnderLock(ask, holder, value as number, context);
			} catch (error) {
				const completion = completionOf(error as Error);
				return f === 'read' ? { ...completion, type: 'fail' } : completion;
			}
		},
	}));
}

/** A holder whose own pause has cost it the lease tries again, without a pause. Otherwise each repetition of the operation would fail. */
async function addUnderLock(
	ask: Ask,
	holder: LockHolder,
	element: number,
	{ sleep }: Pick<ClientContext, 'sleep'>,
	pauseMs: number = holderPauseMs(element),
): Promise<Completion> {
	let lease: string | undefined;
	let list: readonly JsonValue[];
	try {
		lease = await acquire(ask, sleep);
		list = await readList(ask);
	} catch (error) {
		return { ...completionOf(error as Error), type: 'fail' };
	}
	await sleep(pauseMs);
	const isWritten = await writeList(ask, [...list, element], holder === 'fenced' ? lease : undefined);
	await ask('lease/revoke', { ID: lease }).catch(() => {});
	if (isWritten) return { type: 'ok', value: element };
	return pauseMs > 0 ? addUnderLock(ask, holder, element, { sleep }, 0) : refusal('the lease has expired');
}

/** Creates the lock key once it is free. Resolves with its lease. */
async function acquire(ask: Ask, sleep: ClientContext['sleep']): Promise<string | undefined> {
	const { ID: lease } = await ask('lease/grant', { TTL: leaseSeconds });
	const create = {
		compare: [{ key: lockKey, target: 'CREATE', createRevision: 0 }],
		success: [{ requestPut: { key: lockKey, lease } }],
	};
	for (let attempts = 0; (await ask('kv/txn', create)).succeeded !== true; attempts++) {
		await sleep(lockBackoffMs(attempts));
		await ask('lease/keepalive', { ID: lease });
	}
	return lease;
}

async function readList(ask: Ask): Promise<readonly JsonValue[]> {
	const { kvs = [] } = await ask('kv/range', { key: listKey });
	return kvs[0] === undefined ? [] : JSON.parse(atob(kvs[0].value));
}

/** @param lease the lease that must still own the lock; undefined to skip that check */
async function writeList(ask: Ask, list: readonly JsonValue[], lease: string | undefined): Promise<boolean> {
	const { succeeded = false } = await ask('kv/txn', {
		compare: lease === undefined ? [] : [{ key: lockKey, target: 'LEASE', lease }],
		success: [{ requestPut: { key: listKey, value: btoa(JSON.stringify(list)) } }],
	});
	return succeeded;
}
