import type { Redis } from 'ioredis';
import type { Address } from '../../../harness/model/index.ts';
import { clientLibrary } from '../shared/client-library.ts';
import type { RedisCommand } from './data-types.ts';

const connectTimeoutMs = 1_000;

/** Rejects if the package is not installed. */
export function loadClient(): Promise<Pick<typeof import('ioredis'), 'Redis'>> {
	return clientLibrary('redis', 'ioredis', () => import('ioredis'));
}

/**
 * Opens a connection without retries. Rejects if the server refuses it, in which case nothing was sent.
 *
 * @param commandTimeoutMs a command without an answer rejects after this time. Default: never
 */
export async function connect({ host, port, login }: Address, commandTimeoutMs?: number): Promise<Redis> {
	const { Redis } = await loadClient();
	const redis = new Redis({
		host,
		port,
		...(login?.password !== undefined && { password: login.password }),
		connectTimeout: connectTimeoutMs,
		...(commandTimeoutMs !== undefined && { commandTimeout: commandTimeoutMs }),
		lazyConnect: true,
		retryStrategy: null,
		maxRetriesPerRequest: 0,
		autoResendUnfulfilledCommands: false,
		enableReadyCheck: false,
		protocol: 2,
		disableClientInfo: true,
	});
	// The promise of each command reports the error.
	redis.on('error', () => {});
	try {
		await redis.connect();
		return redis;
	} catch (error) {
		// A refused connection has ended already, and `disconnect` would only start a timer.
		if (redis.status !== 'end') redis.disconnect();
		throw error;
	}
}

/** Sends one command to one server over a new connection. */
export async function ask<T>(
	address: Address,
	signal: AbortSignal,
	question: (redis: Redis) => Promise<T>,
): Promise<T> {
	const redis = await connect(address);
	const stop = (): void => redis.disconnect();
	signal.addEventListener('abort', stop, { once: true });
	try {
		signal.throwIfAborted();
		return await question(redis);
	} finally {
		signal.removeEventListener('abort', stop);
		stop();
	}
}

/** Sends commands without waiting between them. Resolves with the last reply, or rejects with the first error. */
export type SendCommands = (...commands: readonly RedisCommand[]) => Promise<unknown>;

export function sender(redis: Redis): SendCommands {
	return async (...commands) => {
		const replies = await Promise.all(commands.map(([name, ...args]) => redis.call(name, ...args)));
		// A command that fails inside a transaction is an item of the reply to `EXEC`.
		const failed = [replies.at(-1)].flat().find((item) => item instanceof Error);
		if (failed !== undefined) throw new Error(`a part of the transaction failed: ${failed.message}`);
		return replies.at(-1);
	};
}

/** The fields of `INFO`. */
export type Info = Readonly<Record<string, string>>;

export async function infoOf(redis: Redis): Promise<Info> {
	return Object.fromEntries((await redis.info()).split('\r\n').map((line) => line.split(':')));
}

/** After a full synchronization, the data is on a server's disk only when it has rewritten its log. */
export function isLogComplete(info: Info): boolean {
	return ['aof_rewrite_in_progress', 'aof_rewrite_scheduled', 'loading'].every((field) => info[field] === '0');
}

/** The id of the history that a server replicates, and its offset in it. */
export async function positionOf(redis: Redis): Promise<{ readonly id: string; readonly offset: number }> {
	const { master_replid: id = '', master_repl_offset: offset } = await infoOf(redis);
	return { id, offset: Number(offset) };
}
