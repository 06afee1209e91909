import {
	asyncClient,
	type ClientContext,
	type CreateClient,
	type Invocation,
	unknownOperation,
} from '../../../harness/model/index.ts';
import { compact } from './actions.ts';
import { completionOf } from './errors.ts';
import { type GatewayResponse, post } from './gateway.ts';

/** The client of the workload `store`. */
export const etcdStoreClient: CreateClient = asyncClient((context) => ({
	async invoke(invocation) {
		try {
			return { type: 'ok', value: await perform(context, invocation) };
		} catch (error) {
			const completion = completionOf(error as Error);
			return invocation.f === 'get' ? { ...completion, type: 'fail' } : completion;
		}
	},
}));

type Ask = (method: string, body: object) => Promise<GatewayResponse>;

async function perform({ home, http }: ClientContext, { f, key, value }: Invocation): Promise<string | null> {
	const name = btoa(String(key));
	const ask: Ask = (method, body) => post(http, home, method, body);
	if (f === 'get') {
		const { kvs: [found] = [] } = await ask('kv/range', { key: name });
		return found === undefined ? null : atob(found.value ?? '');
	}
	if (f === 'put') await ask('kv/put', { key: name, value: btoa(String(value)) });
	else if (f === 'delete') await ask('kv/deleterange', { key: name });
	else if (f === 'compact') {
		await compact({ http, node: home });
		await ask('maintenance/defragment', {});
	} else throw unknownOperation(f, ['put', 'delete', 'get', 'compact']);
	return null;
}
