import type { Redis } from 'ioredis';
import type { Address } from '../../../harness/model/index.ts';
import { clientLibrary } from '../shared/client-library.ts';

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
