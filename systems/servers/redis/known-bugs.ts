import type { Anomaly, BugEvidence, KnownBug } from '../../../harness/model/index.ts';
import { isPowerFailure } from '../../../harness/model/index.ts';
import { timeOfLine } from '../../../harness/model/support/log-excerpt.ts';
import { failedStartWith } from '../shared/failed-start.ts';
import { mayBeLoss } from '../shared/losses.ts';

const promoted = /MASTER MODE enabled/;
const demoted = /Before turning into a replica/;
const synchronized = /MASTER <-> REPLICA sync: Finished with success/;

export const deletedBaseFile: KnownBug = {
	title: 'the server never starts again after a sync of its folder has failed during a rewrite',
	link: 'docs/bugs-found.md#bugs-of-one-node',
	explains: failedStartWith(/Fail to fsync AOF directory/, /Unable to obtain the AOF file \S+\.base\./),
};

export const redisBugs: readonly KnownBug[] = [
	{
		title: 'a failover loses acknowledged writes, because replication is asynchronous',
		link: 'https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/#consistency-under-partitions',
		explains: isLostInFailover,
	},
	deletedBaseFile,
	{
		title: 'a power failure loses saved users, because `ACL SAVE` does not sync its file',
		link: 'https://github.com/redis/redis/pull/10924',
		explains: isLostUser,
	},
	{
		title: 'a power failure leaves zeros in a large value, because the append-only file has no checksums',
		link: 'docs/bugs-found.md#redis-a-torn-write-becomes-a-value',
		explains: isTornValue,
	},
];

/**
 * A failover loses only what was acknowledged between the last synchronization of the promoted replica and the demotion of the old primary.
 * So the anomaly must have an operation from that time, and one after the promotion.
 */
function isLostInFailover(anomaly: Anomaly, { history, logs }: BugEvidence): boolean {
	if (!mayBeLoss(anomaly)) return false;
	const involved = anomaly.operations.map((index) => history.operation(index));
	const all = [...logs().values()];
	return all.some((own) =>
		timesIn(own, promoted).some((promotedAt) => {
			const from = timesIn(own, synchronized).findLast((time) => time < promotedAt) ?? 0;
			const demotions = timesIn(all.filter((other) => other !== own).flat(), demoted);
			const to = Math.min(...demotions.filter((time) => time > promotedAt));
			const hasLostOne = involved.some(({ invokedAt, completedAt }) => completedAt >= from && invokedAt <= to);
			return hasLostOne && involved.some(({ completedAt }) => completedAt > promotedAt);
		}),
	);
}

function timesIn(log: readonly string[], pattern: RegExp): readonly number[] {
	return log.filter((line) => pattern.test(line)).flatMap((line) => timeOfLine(line) ?? []);
}

/** The server refuses to start with a torn file. */
function isLostUser(anomaly: Anomaly, run: BugEvidence): boolean {
	const hasLostPower = run.faults.some(({ fault }) => isPowerFailure(fault));
	const isTorn = failedStartWith(/Aborting Redis startup because of ACL errors/);
	return run.workload === 'users' && hasLostPower && (anomaly.type === 'lost-element' || isTorn(anomaly, run));
}

/** The key was read with zeros in the value of a `put` that a power failure had interrupted. A backup then has that value too. */
function isTornValue({ type, operations }: Anomaly, { history, faults }: BugEvidence): boolean {
	const [first] = operations;
	if (first === undefined || !['corrupt-value', 'incomplete-backup'].includes(type)) return false;
	const subject = history.operation(first);
	const ofKey = [...history.operations()].filter(({ key }) => key === subject.key);
	const reads = type === 'corrupt-value' ? [subject] : ofKey;
	const powerFailures = faults.filter((event) => event.type === 'inject' && isPowerFailure(event.fault));
	return ofKey
		.filter((one) => one.f === 'put' && one.type === 'info')
		.filter(({ invokedAt, completedAt }) => powerFailures.some(({ time }) => invokedAt <= time && time <= completedAt))
		.some(({ input }) => reads.some(({ output }) => new RegExp(`^${input}, but from byte .*: ␀`).test(String(output))));
}
