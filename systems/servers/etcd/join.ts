import type { NodeId, ServerContext, Setting } from '../../../harness/model/index.ts';
import { post } from './gateway.ts';

export const peerPort = 2_380;

/**
 * The first member starts alone. Each other one joins as a learner and is promoted, as in a cluster of kubeadm:
 * https://etcd.io/docs/v3.5/op-guide/runtime-configuration/#add-a-new-member-as-learner.
 */
export const joinedAsLearners: Setting = {
	startsInTurn: true,
	// The last occurrence of a flag counts.
	args(context) {
		const earlier = context.nodes.slice(0, context.nodes.indexOf(context.node));
		return initialCluster(context, [...earlier, context.node], earlier.length === 0 ? 'new' : 'existing');
	},
	isReady: admitMembers,
};

/** The flags that a member reads only at its first start. */
export function initialCluster(
	context: ServerContext,
	members: readonly NodeId[],
	state: 'new' | 'existing',
): readonly string[] {
	const urls = members.map((member) => `${member}=${peerUrlOf(context, member)}`);
	return [`--initial-cluster=${urls.join(',')}`, `--initial-cluster-state=${state}`];
}

export function peerUrlOf({ address }: ServerContext, node: NodeId): string {
	return `http://${address(node).host}:${peerPort}`;
}

/** Promotes the node and adds the next one. etcd refuses both until the cluster is healthy, so they are retried. */
async function admitMembers(context: ServerContext): Promise<boolean> {
	const { node, nodes, http } = context;
	const first = nodes[0]!;
	const next = nodes[nodes.indexOf(node) + 1];
	const { members = [] } = await post(http, first, 'cluster/member/list', {});
	const memberOf = (name: NodeId) => members.find(({ peerURLs }) => peerURLs.includes(peerUrlOf(context, name)));
	if (memberOf(node)?.isLearner) await post(http, first, 'cluster/member/promote', { ID: memberOf(node)?.ID });
	await post(http, node, 'kv/range', { key: btoa('ready') });
	if (next !== undefined && memberOf(next) === undefined)
		await post(http, first, 'cluster/member/add', { peerURLs: [peerUrlOf(context, next)], isLearner: true });
	return true;
}
