import type { Redis } from 'ioredis';
import type { JsonValue, ReplicaData } from '../../../harness/model/index.ts';
import { ask } from './connection.ts';

/** The strings and sets of a server. Its position is its replication id with its offset. */
export const redisReplicas: ReplicaData = {
	read: ({ address, node, signal }) =>
		ask(address(node), signal, async (redis) => {
			const position = await positionOf(redis);
			const keys = (await redis.keys('*')).sort();
			const entries = await Promise.all(keys.map(async (key) => [key, await readKey(redis, key)] as const));
			return { position: `${position.id}:${position.offset}`, data: Object.fromEntries(entries) };
		}),
};

/** The text of a string, or the members of a set. */
export async function readKey(redis: Redis, key: string): Promise<JsonValue> {
	return (await redis.type(key)) === 'set' ? (await redis.smembers(key)).sort() : redis.get(key);
}

/** The id of the history that a server replicates, and its offset in it. */
export async function positionOf(redis: Redis): Promise<{ readonly id: string; readonly offset: number }> {
	const info = await redis.info('replication');
	const field = (name: string): string => new RegExp(`^${name}:(\\w+)`, 'm').exec(info)?.[1] ?? '';
	return { id: field('master_replid'), offset: Number(field('master_repl_offset')) };
}
