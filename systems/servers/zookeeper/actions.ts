import type { ActionContext, Actions } from '../../../harness/model/index.ts';
import { connect } from './connection.ts';
import { superuser } from './program.ts';

/** Nothing listens on its ports. */
const observer = { id: '99', specification: '127.0.0.1:2889:3889:observer;2182' };

/** From https://zookeeper.apache.org/doc/current/zookeeperReconfig.html. */
export const zookeeperActions: Actions = {
	'change-members': { run: changeMembers, nodeCountMin: 2 },
};

/** Adds an observer, or removes it again. It never starts, which is safe because an observer does not count for a quorum. */
async function changeMembers(context: ActionContext): Promise<void> {
	const { session, close } = await connect(context, { timeoutMs: 10_000, pings: false });
	try {
		session.authenticate(superuser);
		const { data } = await session.getData('/zookeeper/config');
		const name = `server.${observer.id}=`;
		await session.reconfig(data.includes(name) ? { leaving: observer.id } : { joining: name + observer.specification });
	} finally {
		close();
	}
}
