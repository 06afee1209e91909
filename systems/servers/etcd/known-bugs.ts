import type { Anomaly, BugEvidence, KnownBug } from '../../../harness/model/index.ts';
import { lostAfterFailedSync } from '../shared/failed-sync.ts';

export const etcdBugs: readonly KnownBug[] = [
	{
		title: 'a member crashes after a defragmentation has failed',
		link: 'https://github.com/etcd-io/etcd/issues/18810',
		explains: isAfterFailedDefragmentation,
	},
	{
		title: 'a single member loses later writes in a power failure after a sync of its log has failed',
		link: 'docs/bugs-found.md#bugs-of-one-node',
		explains: lostAfterFailedSync(/\.wal$/),
	},
];

/** The backend is left without a transaction until the member starts again. Each panic of the member must have that cause. */
function isAfterFailedDefragmentation({ type, at, log = [] }: Anomaly, { logs }: BugEvidence): boolean {
	if (type !== 'node-crashed' || at?.node === undefined) return false;
	const isInBackend = ['nil pointer dereference', 'mvcc/backend.'].every((text) =>
		log.some((line) => line.includes(text)),
	);
	const incarnations = (logs().get(at.node) ?? []).join('\n').split(/etcd[ -]version/i);
	const panicked = incarnations.filter((text) => text.includes('panic: '));
	return isInBackend && panicked.length > 0 && panicked.every((text) => /failed to defragment.*panic: /s.test(text));
}
