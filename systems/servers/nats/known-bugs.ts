import { type Anomaly, type BugEvidence, type KnownBug, restartedBy } from '../../../harness/model/index.ts';
import { lostAfterFailedSync } from '../shared/failed-sync.ts';
import { bucketName } from './bucket.ts';
import { streamName } from './program.ts';

/** The anomalies that a missing stream causes. */
const withoutStream: readonly string[] = ['lost-write', 'lost-element', 'no-recovery', 'failed-action'];
const bucketOperations: readonly string[] = ['put', 'delete', 'get', 'compact'];

export const natsBugs: readonly KnownBug[] = [
	{
		title: 'a purged subject has an older value again after a kill',
		link: 'https://github.com/nats-io/nats-server/issues/8505',
		explains: isBackAfterPurge,
	},
	{
		title: 'a stream is missing after a kill between the writes of its metadata and their checksum',
		link: 'https://github.com/kunalgoesbyken/seedfall/blob/01f0fd9ecb54b1647f9756284b3c87ed161a5361/docs/findings/nats-stream-meta-checksum-crash.md',
		explains: skippedStream(
			(line, stream) =>
				/Missing stream checksum file|checksums do not match/.test(line) && line.includes(`/streams/${stream}/meta.`),
		),
	},
	{
		title: 'a server serves without a stream after an error of the disk at its start',
		link: 'docs/bugs-found.md#bugs-of-one-node',
		explains: skippedStream(
			(line, stream) =>
				line.includes(`Error recreating stream "${stream}": `) &&
				/is not writable|input\/output error|no space left/.test(line),
		),
	},
	{
		title: 'a server deletes its replica as an orphan after the update of a stream and a restart',
		link: 'docs/bugs-found.md#bugs-of-replication',
		explains: isOrphanedAfterUpdate,
	},
	{
		title: 'replicas of a work queue keep acknowledged messages that the leader has removed at its start',
		link: 'docs/bugs-found.md#bugs-of-replication',
		explains: keepsAcknowledged,
	},
	{
		title: 'a backup lacks a subject whose message is replaced during the backup',
		link: 'docs/bugs-found.md#bugs-of-one-node',
		explains: isReplacedDuringBackup,
	},
	{
		title: 'a single server loses later messages in a power failure after a sync has failed',
		link: 'docs/bugs-found.md#bugs-of-one-node',
		explains: lostAfterFailedSync(/\/msgs\/N\.blk$/),
	},
];

/** A deletion was missed after a purge of its marker and a restart. */
function isBackAfterPurge({ type, missed }: Anomaly, { history, faults }: BugEvidence): boolean {
	if (type !== 'stale-value' || missed === undefined) return false;
	const deletion = history.operation(missed.change);
	const read = history.operation(missed.by);
	const restarts = faults.filter((event) => event.time < read.completedAt && restartedBy(event).length > 0);
	const purge = [...history.operations()].find(({ f, completed }) => f === 'compact' && completed > deletion.invoked);
	return deletion.f === 'delete' && purge !== undefined && restarts.some(({ time }) => time > purge.invokedAt);
}

/** A damaged snapshot of the metadata makes orphans too, which is another bug. */
function isOrphanedAfterUpdate({ type }: Anomaly, { faults, logs }: BugEvidence): boolean {
	if (![...withoutStream, 'diverged-replicas'].includes(type)) return false;
	const update = faults.find(({ fault }) => fault.kind === 'action' && fault.name === 'edit-stream');
	const restarted = faults.filter(({ time }) => update !== undefined && time > update.time).flatMap(restartedBy);
	return restarted.some((node) => {
		const log = (logs().get(node) ?? []).join('\n');
		return log.includes(`Detected orphaned stream '$G > ${streamName}'`) && !log.includes('Snapshot corrupt');
	});
}

/** Both replicas have got all messages. One is empty after the drain, and each has restarted with messages. */
function keepsAcknowledged({ type, details = {} }: Anomaly, { workload, logs }: BugEvidence): boolean {
	if (type !== 'diverged-replicas' || workload !== 'queue') return false;
	const { key, nodes, values } = details as { key: string; nodes: readonly string[]; values: readonly unknown[] };
	const [empty, other] = values.map(String).toSorted();
	const isRestored = (line: string): boolean => /Restored [1-9]/.test(line) && line.includes(`'$G > ${key}'`);
	return empty === other?.replace(/^\d+/, '0') && nodes.every((node) => logs().get(node)?.some(isRestored));
}

/** The backup has no value at all for the key, and the key was written while the backup ran. */
function isReplacedDuringBackup({ type, operations, at, details }: Anomaly, { history, faults }: BugEvidence): boolean {
	if (type !== 'incomplete-backup' || details?.['hasKey'] !== false || at === undefined) return false;
	const { key } = history.operation(operations[0]!);
	const backups = faults.filter(({ fault }) => fault.kind === 'action' && fault.name === 'backup');
	const endedAt = backups.find((event) => event.type === 'heal' && event.time >= at.timeNanos)?.time ?? 0;
	return [...history.operations()]
		.filter((one) => one.key === key && one.f !== 'read' && one.type !== 'fail')
		.some(({ invokedAt, completedAt }) => invokedAt <= endedAt && completedAt >= at.timeNanos);
}

/** Each server has logged that it skips the stream. A cluster repairs it from any server that still has it. */
function skippedStream(isRefusal: (line: string, stream: string) => boolean): KnownBug['explains'] {
	return ({ type, operations }, { history, logs }) => {
		if (!withoutStream.includes(type)) return false;
		const isOfBucket = operations.some((index) => bucketOperations.includes(history.operation(index).f));
		const stream = isOfBucket ? bucketName : streamName;
		return [...logs().values()].every((lines) => lines.some((line) => isRefusal(line, stream)));
	};
}
