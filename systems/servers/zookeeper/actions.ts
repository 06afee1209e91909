import type { ActionContext, Actions } from '../../../harness/model/index.ts';
import { connect } from './connection.ts';
import { superuser, zookeeperServer } from './program.ts';
import type { Session } from './session.ts';

/** Nothing listens on its ports. */
const absent = { id: '99', specification: '127.0.0.1:2889:3889:observer;2182' };

/** From https://zookeeper.apache.org/doc/current/zookeeperReconfig.html. */
export const zookeeperActions: Actions = {
	'change-members': { run: changeMembers, nodeCountMin: 2 },
};

async function changeMembers(context: ActionContext): Promise<void> {
	const { session, close } = await connect(context, { timeoutMs: 10_000, pings: false });
	try {
		session.authenticate(superuser);
		const { data } = await session.getData('/zookeeper/config');
		await session.reconfig(nextChange(data.split('\n'), context));
	} finally {
		close();
	}
}

/**
 * Undoes the previous change. If there is none, it demotes a voter to an observer, or adds an observer that never starts.
 * ZooKeeper refuses an ensemble with fewer than two voters.
 */
function nextChange(
	configuration: readonly string[],
	{ random, healsOnlyQuorum }: ActionContext,
): Parameters<Session['reconfig']>[0] {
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
