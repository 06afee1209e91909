import type { ActionContext, Actions } from '../../../harness/model/index.ts';
import { post } from './gateway.ts';

/** From https://etcd.io/docs/v3.5/op-guide/maintenance/ and `etcdctl move-leader`. */
export const etcdActions: Actions = {
	compact,
	defragment: ({ http, node }) => post(http, node, 'maintenance/defragment', {}),
	'move-leader': { run: moveLeader, nodeCountMin: 2 },
};

/** Drops all old revisions. */
export async function compact({ http, node }: Pick<ActionContext, 'http' | 'node'>): Promise<void> {
	const { header } = await post(http, node, 'kv/range', { key: btoa('none') });
	await post(http, node, 'kv/compaction', { revision: header?.revision, physical: true }).catch((error: Error) => {
		// Nothing has changed since the last compaction.
		if (!error.message.includes('required revision has been compacted')) throw error;
	});
}

/** Makes `node` the leader. Only the current leader accepts the request. */
async function moveLeader({ http, node, nodes }: ActionContext): Promise<void> {
	const { header } = await post(http, node, 'maintenance/status', {});
	const request = { targetID: header?.member_id };
	await Promise.any(nodes.map((member) => post(http, member, 'maintenance/transfer-leadership', request)));
}
