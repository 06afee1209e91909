import { expect, it } from 'vitest';
import { natsReplicas } from './replicas.ts';

/** Reads n1, which has no stream and has refused the snapshots of these. The other node has `bucket` and `store`. */
function readWithRefused(streams: readonly string[]) {
	const stream_detail = ['bucket', 'store'].map((name) => ({ name, state: { messages: 1, last_seq: 1 } }));
	const errors = streams.map((stream) => ({ stream, error: 'raft: snapshot corrupt' }));
	const http = async (node: string, _method: string, path: string) => {
		const report = node === 'n1' ? {} : { account_details: [{ stream_detail }] };
		return { status: 200, json: () => (path.startsWith('/healthz') ? { errors } : report) };
	};
	return natsReplicas.read({ node: 'n1', nodes: ['n1', 'n2'], http });
}

it('refuses a replica that lacks only the streams whose snapshots are corrupt', async () => {
	await expect(readWithRefused(['bucket', 'store'])).rejects.toThrow('corrupt snapshot of the stream bucket');
});

it('compares a replica that lacks another stream too', async () => {
	expect(await readWithRefused(['bucket'])).toEqual({ data: {} });
});
