import {
	type Anomaly,
	type BugEvidence,
	isPowerFailure,
	type KnownBug,
	type NodeId,
} from '../../../harness/model/index.ts';
import { failedStartWith } from '../shared/failed-start.ts';

export const zookeeperBugs: readonly KnownBug[] = [
	{
		title: 'a new server never starts again after a power failure, because its first snapshot was not synced',
		link: 'https://github.com/apache/zookeeper/pull/333',
		explains: failedStartWith(/No snapshot found, but there are log entries/),
	},
	{
		title: 'a server never starts again after a kill between the creation of a log and the write of its header',
		link: 'https://github.com/apache/zookeeper/pull/2141',
		explains: failedStartWith(/at org\.apache\.zookeeper\.server\.persistence\.FileHeader\.deserialize/),
	},
	{
		title: 'the log has a gap after a failed sync, a restart and a power failure',
		link: 'docs/bugs-found.md#bugs-of-one-node',
		explains: hasGapAfterFailedSync,
	},
];

/** Version 3.9 refuses the gap, and 3.8 only logs that its tree has another digest. */
const gap = /Committed proposal cached out of order|CRC check failed|expected digest is/;

function hasGapAfterFailedSync({ type, at, details }: Anomaly, { faults, logs }: BugEvidence): boolean {
	if (!['failed-start', 'node-crashed', 'corrupt-storage', 'diverged-replicas'].includes(type)) return false;
	const hasGap = (node: NodeId): boolean => {
		const own = faults.filter(({ type, fault }) => type === 'inject' && 'nodes' in fault && fault.nodes.includes(node));
		const failedSync = own.findIndex(
			({ fault }) => fault.kind === 'syscall-error' && fault.at.call === 'sync' && fault.at.target.endsWith('/log.N'),
		);
		const hasLostPower = failedSync !== -1 && own.slice(failedSync).some(({ fault }) => isPowerFailure(fault));
		return (
			hasLostPower &&
			logs()
				.get(node)!
				.some((line) => gap.test(line))
		);
	};
	const named = [at?.node, details?.['node'], details?.['nodes']].flat();
	return [...logs().keys()].some((node) => named.includes(node) && hasGap(node));
}
