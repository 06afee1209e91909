import type { ActionContext, Actions } from '../../../harness/model/index.ts';
import { backup } from './backup.ts';
import { post } from './gateway.ts';

/** Nothing listens there. */
const learnerUrl = 'http://127.0.0.1:2381';

/** From https://etcd.io/docs/v3.5/op-guide/maintenance/, runtime-configuration/ and `etcdctl move-leader`. */
export const etcdActions: Actions = {
	compact,
	defragment: ({ http, node }) => post(http, node, 'maintenance/defragment', {}),
	'move-leader': { run: moveLeader, nodeCountMin: 2 },
	'change-members': changeMembers,
	backup,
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

/** Adds a learner, or removes it again. It never starts, which is safe because a learner does not count for a quorum. */
async function changeMembers({ http, node }: ActionContext): Promise<void> {
	const { members = [] } = await post(http, node, 'cluster/member/list', {});
	const learner = members.find(({ isLearner }) => isLearner);
	if (learner === undefined) await post(http, node, 'cluster/member/add', { peerURLs: [learnerUrl], isLearner: true });
	else await post(http, node, 'cluster/member/remove', { ID: learner.ID });
}
