import { type Anomaly, type BugEvidence, type KnownBug, restartedBy } from '../../../harness/model/index.ts';

export const etcdBugs: readonly KnownBug[] = [
	{
		title: 'a member crashes after a defragmentation has failed',
		link: 'https://github.com/etcd-io/etcd/issues/18810',
		explains: isAfterFailedDefragmentation,
	},
];

/** The backend is left without a transaction until the member starts again. */
function isAfterFailedDefragmentation({ type, at, log = [] }: Anomaly, { faults }: BugEvidence): boolean {
	if (type !== 'node-crashed' || at?.node === undefined) return false;
	const { node, timeNanos } = at;
	const isInBackend = ['nil pointer dereference', 'mvcc/backend.'].every((text) =>
		log.some((line) => line.includes(text)),
	);
	const before = faults.filter(({ time }) => time <= timeNanos);
	const sinceStart = before.slice(before.findLastIndex((event) => restartedBy(event).includes(node)) + 1);
	const hasFailed = sinceStart.some(
		({ fault, error }) =>
			fault.kind === 'action' && fault.name === 'defragment' && fault.nodes.includes(node) && error !== undefined,
	);
	return isInBackend && hasFailed;
}
