import type { ReplicaData } from '../../../harness/model/index.ts';
import { everything, post } from './gateway.ts';

/** The keys of a member with their revisions, at its applied index. A member that applied an entry twice has other revisions. */
export const etcdReplicas: ReplicaData = {
	async read({ http, node }) {
		const { raftAppliedIndex = '0' } = await post(http, node, 'maintenance/status', {});
		const { header, kvs = [] } = await post(http, node, 'kv/range', { ...everything, serializable: true });
		const entries = kvs.map(({ key, value = '', mod_revision }) => [
			atob(key),
			`${atob(value)} (revision ${mod_revision})`,
		]);
		return {
			position: raftAppliedIndex,
			data: { 'the revision': header?.revision ?? null, ...Object.fromEntries(entries) },
		};
	},
};
