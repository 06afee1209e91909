import type { Redis } from 'ioredis';
import {
	type Address,
	asyncClient,
	type CreateClient,
	type ScriptContext,
	UsageError,
} from '../../../../harness/model/index.ts';
import { noConnection } from '../../shared/no-connection.ts';
import { connect, type SendCommands, sender } from '../connection.ts';
import { completionOf } from '../errors.ts';
import { performOnKey } from '../keys.ts';

const redirectionsMax = 8;
/** A node that has lost power ends no connection. So an idle one is tested before its use, as connection pools do. */
const idleMsMax = 1_000;

/** The node did not accept a connection, so it got no request. */
class Unreachable extends Error {}

/** Follows `MOVED` and `ASK`: https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/#redirection-and-resharding. */
export class SlotRouter {
	readonly #context: Pick<ScriptContext, 'nodes' | 'address' | 'random'>;
	readonly #connections = new Map<string, Redis>();
	/** The node that has last served each key. */
	readonly #owners = new Map<string, Address>();
	readonly #usedAt = new Map<string, number>();
	#isClosed = false;

	constructor(context: Pick<ScriptContext, 'nodes' | 'address' | 'random'>) {
		this.#context = context;
	}

	/** Runs the requests of one operation at the node that serves the key. After a redirection they start again. */
	async atOwner<Result>(key: string, requests: (send: SendCommands) => Promise<Result>): Promise<Result> {
		const { nodes, address, random } = this.#context;
		let target = this.#owners.get(key) ?? address(random.pick(nodes));
		let isAsking = false;
		this.#owners.delete(key);
		for (let redirections = 0; ; redirections++) {
			const send = sender(await this.#connection(target));
			try {
				const result = await requests(isAsking ? (...commands) => send(['ASKING'], ...commands) : send);
				if (!isAsking) this.#owners.set(key, target);
				return result;
			} catch (error) {
				const [, kind, slot = '', host = '', port] =
					/^(MOVED|ASK) (\d+) (.+):(\d+)$/.exec((error as Error).message) ?? [];
				const isLoop = redirections >= redirectionsMax;
				// A failure has broken a migration. This is what `redis-cli --cluster fix` would do.
				if (isLoop && kind === 'ASK') await send(['CLUSTER', 'SETSLOT', slot, 'STABLE']);
				// The connection may still watch the key.
				this.#disconnect(target.host);
				if (kind === undefined || redirections > redirectionsMax) throw error;
				target = { host, port: Number(port) };
				isAsking = kind === 'ASK';
			}
		}
	}

	close(): void {
		this.#isClosed = true;
		for (const host of this.#connections.keys()) this.#disconnect(host);
	}

	async #connection(address: Address): Promise<Redis> {
		const known = this.#connections.get(address.host);
		const isIdle = Date.now() - (this.#usedAt.get(address.host) ?? 0) > idleMsMax;
		this.#usedAt.set(address.host, Date.now());
		if (known?.status === 'ready' && (!isIdle || (await answers(known)))) return known;
		this.#disconnect(address.host);
		const redis = await connect(address).catch((error: Error) => {
			throw error instanceof UsageError ? error : new Unreachable(error.message);
		});
		this.#connections.set(address.host, redis);
		if (!this.#isClosed) return redis;
		this.close();
		throw new Unreachable('the client was closed');
	}

	#disconnect(host: string): void {
		this.#connections.get(host)?.disconnect();
		this.#connections.delete(host);
	}
}

function answers(redis: Redis): Promise<boolean> {
	return redis.ping().then(
		() => true,
		() => false,
	);
}

/** Each process has connections to the nodes that serve its keys. */
export const clusterClient: CreateClient = asyncClient((context) => {
	const router = new SlotRouter(context);
	return {
		async invoke(invocation) {
			try {
				return await router.atOwner(String(invocation.key), (send) => performOnKey(send, invocation, context));
			} catch (error) {
				if (error instanceof UsageError) throw error;
				if (error instanceof Unreachable) return noConnection(error, context);
				return completionOf(error as Error, invocation);
			}
		},
		close: () => router.close(),
	};
});
