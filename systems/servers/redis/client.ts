import type { Redis } from 'ioredis';
import {
	type Address,
	type AsyncClient,
	asyncClient,
	type ClientContext,
	type Completion,
	type CreateClient,
	type Invocation,
	type JsonValue,
	UsageError,
} from '../../../harness/model/index.ts';
import { noConnection } from '../shared/no-connection.ts';
import { connect, sender } from './connection.ts';
import { completionOf } from './errors.ts';
import { performOnKey } from './keys.ts';
import { Sentinels } from './sentinels.ts';

export interface RedisClientOptions {
	/** After each `add`, wait for this many replicas; 0 trusts the primary alone. */
	readonly replicas: number;
}

export function redisClient(options: RedisClientOptions): CreateClient {
	return asyncClient((context) => new RedisClient(context, options));
}

/** The key of the workload `set`. */
export const setKey = 'elements';
/** `WAIT` times out before the operation does, so that its reply says how many replicas have the write. */
const waitShare = 0.5;

/** How often the Sentinel is polled for a failover. Client libraries subscribe to it instead. */
const askAgainMs = 500;

/** Talks to the primary that the nearest Sentinel names. */
class RedisClient implements AsyncClient {
	readonly #context: ClientContext;
	readonly #replicas: number;
	readonly #sentinels: Sentinels;
	#redis: Redis | undefined;
	/** The Sentinel's last answer, and its time. */
	#primary: { readonly address: Address; readonly time: number } | undefined;

	constructor(context: ClientContext, { replicas }: RedisClientOptions) {
		this.#context = context;
		this.#replicas = Math.min(replicas, context.nodes.length - 1);
		const { nodes, home, address } = context;
		this.#sentinels = new Sentinels([home, ...nodes.filter((other) => other !== home)].map(address));
	}

	async invoke(invocation: Invocation, signal: AbortSignal): Promise<Completion> {
		let redis: Redis;
		try {
			redis = await this.#connection(signal);
		} catch (error) {
			if (error instanceof UsageError) throw error;
			return noConnection(error, this.#context);
		}
		try {
			return await this.#perform(redis, invocation);
		} catch (error) {
			this.#disconnect();
			return completionOf(error as Error, invocation);
		}
	}

	close(): void {
		this.#sentinels.close();
		this.#disconnect();
	}

	#disconnect(): void {
		this.#redis?.disconnect();
		this.#redis = undefined;
	}

	async #connection(signal: AbortSignal): Promise<Redis> {
		const { host, port } = await this.#currentPrimary(signal);
		const { options, status } = this.#redis ?? {};
		if (this.#redis !== undefined && status === 'ready' && options?.host === host) return this.#redis;
		this.#disconnect();
		const redis = await connect({ host, port });
		// The client was closed meanwhile.
		if (signal.aborted) redis.disconnect();
		signal.throwIfAborted();
		this.#redis = redis;
		return redis;
	}

	async #currentPrimary(signal: AbortSignal): Promise<Address> {
		const { nodes, home, address, now } = this.#context;
		if (nodes.length === 1) return address(home);
		if (this.#primary !== undefined && now() - this.#primary.time < askAgainMs) return this.#primary.address;
		const found = await this.#sentinels.primary(signal);
		this.#primary = { address: found, time: now() };
		return found;
	}

	async #perform(redis: Redis, invocation: Invocation): Promise<Completion> {
		const { f, key, value } = invocation;
		if (f === 'read' && key === undefined) return { type: 'ok', value: (await redis.smembers(setKey)).map(Number) };
		if (f === 'add') return this.#add(redis, value);
		if (f !== 'compact') return performOnKey(sender(redis), invocation, this.#context);
		await startRewrite(redis);
		return { type: 'ok', value };
	}

	async #add(redis: Redis, value: JsonValue): Promise<Completion> {
		await redis.sadd(setKey, String(value));
		if (this.#replicas === 0) return { type: 'ok', value };
		const count = await redis.wait(this.#replicas, Math.ceil(this.#context.operationTimeoutMs * waitShare));
		if (count >= this.#replicas) return { type: 'ok', value };
		return { type: 'info', outcome: 'unavailable', error: `${count} of ${this.#replicas} replicas have it` };
	}
}

/** Starts a rewrite of the append-only file, unless one is running. */
async function startRewrite(redis: Redis): Promise<void> {
	await redis.bgrewriteaof().catch((error: Error) => {
		if (!error.message.includes('already in progress')) throw error;
	});
}
