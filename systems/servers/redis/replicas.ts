import type { Redis } from 'ioredis';
import type { JsonValue, ReplicaData } from '../../../harness/model/index.ts';
import { ask } from './connection.ts';

/** The strings and sets of a server. Its position is its replication id with its offset. */
export const redisReplicas: ReplicaData = {
	read: ({ address, node, signal }) =>
		ask(address(node), signal, async (redis) => {
			const info = await redis.info('replication');
			const position = ['master_replid', 'master_repl_offset'].map(
				(name) => new RegExp(`^${name}:(\\w+)`, 'm').exec(info)?.[1],
			);
			const keys = (await redis.keys('*')).sort();
			const entries = await Promise.all(keys.map(async (key) => [key, await readKey(redis, key)] as const));
			return { position: position.join(':'), data: Object.fromEntries(entries) };
		}),
};

async function readKey(redis: Redis, key: string): Promise<JsonValue> {
	return (await redis.type(key)) === 'set' ? (await redis.smembers(key)).sort() : redis.get(key);
}
