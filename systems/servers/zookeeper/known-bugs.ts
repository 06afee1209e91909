import {
	type Anomaly,
	type BugEvidence,
	type Fault,
	isPowerFailure,
	type KnownBug,
	type NodeId,
} from '../../../harness/model/index.ts';
import { failedStartWith } from '../shared/failed-start.ts';
import { mayBeLoss } from '../shared/losses.ts';

/** Version 3.9 refuses the gap, and 3.8 only logs that its tree has another digest. */
const gap = /Committed proposal cached out of order|CRC check failed|expected digest is/;
const leading = /Peer state changed: leading - broadcast/;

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
		explains: hasGapAfter((faults) => {
			const failedSync = faults.findIndex((fault) => isErrorOfLog(fault, 'sync'));
			return failedSync !== -1 && faults.slice(failedSync).some(isPowerFailure);
		}),
	},
	{
		title: 'the log has a gap after a disk error, because the server joins the ensemble again without a restart',
		link: 'https://github.com/apache/zookeeper/pull/2268',
		explains: hasGapAfter(
			(faults, log) =>
				faults.some((fault) => isErrorOfLog(fault, 'write') || isErrorOfLog(fault, 'sync')) && hasGoneOn(log),
		),
	},
	{
		title: 'a follower logs transactions twice after its synchronization was interrupted',
		link: 'https://github.com/apache/zookeeper/pull/2152',
		explains: hasRepeatedTransactions,
	},
	{
		title: 'a follower applies a commit again after it has left its leader',
		link: 'docs/bugs-found.md#bugs-of-replication',
		explains: hasLateCommit,
	},
];

/** The wrong digest is that of the last commit of a thread that ends only after the follower has applied the rest of its log. */
function hasLateCommit(anomaly: Anomaly, { logs }: BugEvidence): boolean {
	const steps = /txns loaded|First digest mismatch|CommitProcessor exited loop|Configuring CommitProcessor/g;
	return nodesOf(anomaly).some((node) => {
		const sequence = (logs().get(node) ?? []).join('\n').match(steps) ?? [];
		return sequence.join(', ').includes('txns loaded, First digest mismatch, CommitProcessor exited loop');
	});
}

/**
 * The follower goes back to the election with the transactions in its log, but not in its tree, and gets them again. A commit interrupts
 * it with an exception. After a lost connection, the evidence is that the first wrong digest is that of a repeated transaction.
 */
function hasRepeatedTransactions(anomaly: Anomaly, { logs }: BugEvidence): boolean {
	return nodesOf(anomaly).some((node) => {
		const log = (logs().get(node) ?? []).join('\n');
		if (/NullPointerException: .*"pif" is null/.test(log)) return /Current zxid \d+ is <= /.test(log);
		const [, zxid] = /First digest mismatch on txn: -?\d+,-?\d+,(\d+),/.exec(log) ?? [];
		return zxid !== undefined && log.includes(`Current zxid ${zxid} is <= `);
	});
}

/**
 * A server with a gap that becomes the leader spreads its data to the others.
 *
 * @param isCause gets the faults that have hit the node with the gap, and its log
 */
function hasGapAfter(isCause: (faults: readonly Fault[], log: readonly string[]) => boolean): KnownBug['explains'] {
	return (anomaly, { faults, logs }) => {
		const isOfData = ['corrupt-storage', 'diverged-replicas'].includes(anomaly.type) || mayBeLoss(anomaly);
		if (!isOfData && !['failed-start', 'node-crashed'].includes(anomaly.type)) return false;
		const injected = faults.filter(({ type }) => type === 'inject').map(({ fault }) => fault);
		return [...logs()].some(([node, log]) => {
			const own = injected.filter((fault) => 'nodes' in fault && fault.nodes.includes(node));
			const gapAt = log.findIndex((line) => gap.test(line));
			if (gapAt === -1 || !isCause(own, log)) return false;
			return nodesOf(anomaly).includes(node) || (isOfData && log.slice(gapAt).some((line) => leading.test(line)));
		});
	};
}

/** Whether a process has joined the ensemble again after the thread that writes its log had died. */
function hasGoneOn(log: readonly string[]): boolean {
	const processes = log.join('\n').split('Reading configuration from');
	return processes.some((text) => /from thread : SyncThread.*Peer state changed: \w+ - broadcast/s.test(text));
}

function isErrorOfLog(fault: Fault, call: 'sync' | 'write'): boolean {
	return fault.kind === 'syscall-error' && fault.at.call === call && fault.at.target.endsWith('/log.N');
}

/** The nodes that an anomaly names, or that have answered its operations. */
function nodesOf({ at, details, answeredBy = {} }: Anomaly): readonly NodeId[] {
	const named = [at?.node, details?.['node'], details?.['nodes'], Object.values(answeredBy).map(({ node }) => node)];
	return named.flat().filter((node) => typeof node === 'string');
}
