import type { JsonValue, ReplicaData } from '../../../harness/model/index.ts';
import { connect } from './connection.ts';

/** The znodes below the root, with their versions. A server answers reads from its local state. */
export const zookeeperReplicas: ReplicaData = {
	async read(context) {
		const { session, close } = await connect(context, { timeoutMs: 10_000, pings: false });
		try {
			const data: Record<string, JsonValue> = {};
			for (const name of (await session.getChildren('/')).sort())
				data[`/${name}`] = { ...(await session.getData(`/${name}`)) };
			return { data };
		} finally {
			close();
		}
	},
};
