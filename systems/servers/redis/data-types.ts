/** How a key of each type of https://redis.io/docs/latest/develop/data-types/ holds one value. */

/** A command with its arguments. */
export type RedisCommand = readonly [name: string, ...args: (string | number)[]];

export interface DataType {
	/** Returns the whole content. Its last item is the value. */
	read(key: string): RedisCommand;
	/** The commands that set the value, if they run atomically. None of them leaves the key empty, which would delete it. */
	write(key: string, value: string): readonly RedisCommand[];
}

/** By the names that `TYPE` returns. */
export const dataTypes: Readonly<Record<'stream' | 'string' | 'hash' | 'list' | 'zset', DataType>> = {
	stream: {
		read: (key) => ['XRANGE', key, '-', '+'],
		write: (key, value) => [['XADD', key, 'MAXLEN', 2, '*', 'value', value]],
	},
	string: { read: (key) => ['GET', key], write: (key, value) => [['SET', key, value]] },
	hash: { read: (key) => ['HGETALL', key], write: (key, value) => [['HSET', key, 'value', value]] },
	list: {
		read: (key) => ['LRANGE', key, 0, -1],
		write: (key, value) => [
			['RPUSH', key, value],
			['LTRIM', key, -2, -1],
		],
	},
	zset: {
		read: (key) => ['ZRANGE', key, 0, -1],
		write: (key, value) => [
			['ZADD', key, 1, value],
			['ZREMRANGEBYSCORE', key, 0, 0],
			['ZINCRBY', key, -1, value],
		],
	},
};

/** The name of a key determines its type. Keys with consecutive numbers take the types in turn. */
export function dataTypeOf(key: string): DataType {
	const types = Object.values(dataTypes);
	return types[Buffer.from(key).reduce((sum, byte) => sum + byte, 0) % types.length]!;
}

/** The value in the reply to a `read`, or null if the key does not exist. */
export function valueIn(reply: unknown): string | null {
	return ([reply].flat(3).at(-1) as string | undefined) ?? null;
}
