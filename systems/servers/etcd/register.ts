/**
 * Reads, writes and compare-and-sets of a key. Each is executed in a way that is drawn from the features of
 * https://etcd.io/docs/v3.5/learning/api/. Only the last request of a way changes the key, so an error of any request says what happened to it.
 */
import {
	type ClientContext,
	type Completion,
	type Invocation,
	type Random,
	refusal,
	unknownOperation,
} from '../../../harness/model/index.ts';
import { neverWritten } from '../shared/workloads.ts';
import { type GatewayResponse, hasBeenCompacted, post } from './gateway.ts';

/** `linearizable` reads go through the cluster; `serializable` reads are served from the node's local state. */
export type EtcdReads = 'linearizable' | 'serializable';

type Ask = (method: string, body: object) => Promise<GatewayResponse>;
type Put = { readonly key: string; readonly value: string };
type Range = { readonly key: string; readonly serializable: boolean };

/** The first lease outlasts every run, and the second is the shortest that etcd grants with its default timeouts. */
const longLeaseSeconds = 1e9;
const shortLeaseSeconds = 2;
const copies = { key: btoa('copies/'), range_end: btoa('copies0') };

const waysToRead: readonly ((ask: Ask, range: Range) => Promise<GatewayResponse | undefined>)[] = [
	(ask, range) => ask('kv/range', range),
	(ask, range) => ask('kv/range', { ...range, range_end: btoa('\0'), sort_order: 'ASCEND', limit: 3 }),
	async (ask, range) => (await ask('kv/txn', { success: [{ requestRange: range }] })).responses?.[0]?.response_range,
	readAtRevision,
];

const waysToWrite: readonly ((ask: Ask, put: Put, random: Random) => Promise<GatewayResponse>)[] = [
	(ask, put) => ask('kv/put', put),
	(ask, put) => ask('kv/put', { ...put, prev_kv: true }),
	(ask, put) => ask('kv/txn', { success: [{ requestPut: copyOf(put) }, { requestPut: put }] }),
	(ask, put) => ask('kv/txn', { success: [{ requestDeleteRange: copies }, { requestPut: put }] }),
	writeInElseBranch,
	writeWithLease,
];

/** The version of a result is the revision of the change. Rejects with the error of etcd or of the connection. */
export async function perform(
	{ home, http, random }: ClientContext,
	reads: EtcdReads,
	{ f, key, value }: Invocation,
): Promise<Completion> {
	const name = btoa(String(key));
	const ask: Ask = (method, body) => post(http, home, method, body);
	const written = ({ header }: GatewayResponse): Completion => ({
		type: 'ok',
		value,
		version: Number(header?.revision),
	});
	switch (f) {
		case 'read': {
			const answer = await random.pick(waysToRead)(ask, { key: name, serializable: reads === 'serializable' });
			const [found] = answer?.kvs ?? [];
			if (found?.key !== name) return { type: 'ok', value: null, version: 0 };
			return { type: 'ok', value: Number(atob(found.value)), version: Number(found.mod_revision) };
		}
		case 'write':
			return written(await random.pick(waysToWrite)(ask, { key: name, value: btoa(String(value)) }, random));
		case 'cas': {
			const [from, to] = (value as readonly number[]).map((one) => btoa(String(one))) as [string, string];
			const compare = [
				{ key: name, result: 'EQUAL', ...(await conditionFor(ask, { key: name, value: from }, random)) },
			];
			const answer = await ask('kv/txn', { compare, success: [{ requestPut: { key: name, value: to } }] });
			return answer.succeeded === true ? written(answer) : refusal('another value');
		}
		default:
			throw unknownOperation(f, ['read', 'write', 'cas']);
	}
}

/** Asks for the current revision, and then reads from the history of the key. */
async function readAtRevision(ask: Ask, range: Range): Promise<GatewayResponse> {
	const { header } = await ask('kv/range', { ...range, count_only: true });
	return ask('kv/range', { ...range, revision: header?.revision }).catch((error: Error) => {
		if (!hasBeenCompacted(error)) throw error;
		return ask('kv/range', range);
	});
}

function copyOf({ value }: Put): Put {
	return { key: btoa(`copies/${value.slice(0, 20)}`), value };
}

/** No key has a negative version, so only the nested transaction runs. */
function writeInElseBranch(ask: Ask, put: Put): Promise<GatewayResponse> {
	return ask('kv/txn', {
		compare: [{ key: put.key, target: 'VERSION', result: 'LESS', version: 0 }],
		success: [{ requestPut: { ...put, value: btoa(String(neverWritten)) } }],
		failure: [{ requestTxn: { success: [{ requestPut: put }] } }],
	});
}

/** Attaches the key to a long lease, or a copy of it to a short lease that is revoked or expires. */
async function writeWithLease(ask: Ask, put: Put, random: Random): Promise<GatewayResponse> {
	const isShort = random.chance(2 / 3);
	const { ID: lease } = await ask('lease/grant', { TTL: isShort ? shortLeaseSeconds : longLeaseSeconds });
	if (!isShort) return ask('kv/put', { ...put, lease });
	await ask('kv/put', { ...copyOf(put), lease });
	await ask(random.pick(['lease/keepalive', 'lease/revoke']), { ID: lease });
	return ask('kv/put', put);
}

/** A condition that holds only if the key has this value: on the value itself, or on the revision or version that was read with it. */
async function conditionFor(ask: Ask, { key, value }: Put, random: Random): Promise<object> {
	const target = random.pick(['VALUE', 'MOD', 'VERSION'] as const);
	const { kvs: [found] = [] } = target === 'VALUE' ? {} : await ask('kv/range', { key });
	if (found?.value !== value) return { target: 'VALUE', value };
	return target === 'MOD' ? { target, mod_revision: found.mod_revision } : { target, version: found.version };
}
