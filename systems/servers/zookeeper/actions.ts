import type { ActionContext, Actions } from '../../../harness/model/index.ts';
import { barrierPath } from './client.ts';
import { askCommand, inSession } from './connection.ts';
import { superuser, zookeeperServer } from './program.ts';
import { changes } from './requests.ts';
import type { ZookeeperSession } from './session.ts';

/** Nothing listens on its ports. */
const absent = { id: '99', specification: '127.0.0.1:2889:3889:observer;2182' };
const quotaPath = `/zookeeper/quota${barrierPath}`;

/** From https://zookeeper.apache.org/doc/current/zookeeperReconfig.html, zookeeperQuotas.html and zookeeperAdmin.html. */
export const zookeeperActions: Actions = {
	'change-members': { run: changeMembers, nodeCountMin: 2 },
	'change-quota': { run: (context) => inSession(context, changeQuota), isInherited: false },
	report,
};

function changeMembers(context: ActionContext): Promise<void> {
	return inSession(context, async (session) => {
		session.authenticate(superuser);
		const { data } = await session.getData('/zookeeper/config');
		await session.reconfig(nextChange(data.split('\n'), context));
	});
}

/**
 * Undoes the previous change. If there is none, it demotes a voter to an observer, or adds an observer that never starts.
 * ZooKeeper refuses an ensemble with fewer than two voters.
 */
function nextChange(
	configuration: readonly string[],
	{ random, healsOnlyQuorum }: ActionContext,
): Parameters<ZookeeperSession['reconfig']>[0] {
	const name = `server.${absent.id}=`;
	if (configuration.some((line) => line.startsWith(name))) return { leaving: absent.id };
	const demoted = configuration.find((line) => line.includes(':observer'));
	if (demoted !== undefined) return { joining: withRole(demoted, 'participant') };
	const voters = configuration.filter((line) => line.includes(':participant'));
	if (voters.length < 3 || healsOnlyQuorum || random.chance(1 / 3)) return { joining: name + absent.specification };
	return { joining: withRole(random.pick(voters), 'observer') };
}

/** A server that joins must name its client port, which the first configuration does not have. */
function withRole(line: string, role: 'participant' | 'observer'): string {
	return line.replace(/:(participant|observer).*/, `:${role};${zookeeperServer.port}`);
}

/** `setquota` with a limit that is never reached, or `delquota`. */
async function changeQuota(session: ZookeeperSession): Promise<unknown> {
	const limits = `${quotaPath}/zookeeper_limits`;
	const usage = `${quotaPath}/zookeeper_stats`;
	if ((await session.getChildren('/zookeeper/quota')).includes(barrierPath.slice(1)))
		return session.multi(...[limits, usage, quotaPath].map(changes.delete));
	return session.multi(
		changes.create(quotaPath, ''),
		changes.create(limits, 'count=1000,bytes=-1'),
		changes.create(usage, 'count=0,bytes=0'),
	);
}

/** Lists sessions, watches and files while they change. */
async function report(context: ActionContext): Promise<void> {
	for (const command of ['cons', 'dump', 'wchc', 'wchp', 'dirs']) await askCommand(context, command);
}
