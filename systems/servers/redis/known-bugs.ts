import type { Anomaly, BugEvidence, KnownBug } from '../../../harness/model/index.ts';
import { failedStartWith } from '../shared/failed-start.ts';
import { losses } from '../shared/losses.ts';

export const deletedBaseFile: KnownBug = {
	title: 'the server never starts again after a sync of its folder has failed during a rewrite',
	link: 'docs/bugs-found.md#bugs-of-one-node',
	explains: failedStartWith(/Fail to fsync AOF directory/, /Unable to obtain the AOF file \S+\.base\./),
};

export const redisBugs: readonly KnownBug[] = [
	{
		title: 'a failover loses acknowledged writes, because replication is asynchronous',
		link: 'https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/#consistency-under-partitions',
		explains: isAfterPromotion,
	},
	deletedBaseFile,
	{
		title: 'a power failure loses saved users, because `ACL SAVE` does not sync its file',
		link: 'https://github.com/redis/redis/pull/10924',
		explains: isLostUser,
	},
];

/** A replica has become the primary before the anomaly's last operation ended. Each line of a log begins with its time in milliseconds. */
function isAfterPromotion({ type, operations }: Anomaly, { history, logs }: BugEvidence): boolean {
	const endedAt = Math.max(...operations.map((index) => history.operation(index).completedAt));
	const promotions = [...logs().values()].flat().filter((line) => line.includes('MASTER MODE enabled'));
	return losses.includes(type) && promotions.some((line) => Number.parseFloat(line) * 1e6 < endedAt);
}

function isLostUser({ type }: Anomaly, { workload, faults }: BugEvidence): boolean {
	const hasLostPower = faults.some(({ fault }) => fault.kind === 'crash' && fault.unsynced !== undefined);
	return workload === 'users' && type === 'lost-element' && hasLostPower;
}
