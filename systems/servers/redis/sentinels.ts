import type { Redis } from 'ioredis';
import type { Address } from '../../../harness/model/index.ts';
import { connect } from './connection.ts';
import { groupName, sentinelPort } from './program.ts';

/** The timeout after which the next Sentinel is asked. */
const answerTimeoutMs = 1_000;

/** Asks Sentinels for the primary. It keeps the last connection open. */
export class Sentinels {
	readonly #nodes: readonly Address[];
	#sentinel: Redis | undefined;

	/** @param nodes in the order in which to ask them */
	constructor(nodes: readonly Address[]) {
		this.#nodes = nodes;
	}

	/** The primary according to the first Sentinel that answers. Rejects with the last error if none does. */
	async primary(signal: AbortSignal): Promise<Address> {
		let failure: unknown;
		for (const { host } of this.#nodes) {
			try {
				return await askForPrimary(await this.#connection(host, signal));
			} catch (error) {
				this.close();
				signal.throwIfAborted();
				failure = error;
			}
		}
		throw failure;
	}

	close(): void {
		this.#sentinel?.disconnect();
		this.#sentinel = undefined;
	}

	async #connection(host: string, signal: AbortSignal): Promise<Redis> {
		if (this.#sentinel?.status === 'ready' && this.#sentinel.options.host === host) return this.#sentinel;
		const sentinel = await connect({ host, port: sentinelPort }, answerTimeoutMs);
		this.close();
		this.#sentinel = sentinel;
		// The client was closed meanwhile.
		if (signal.aborted) this.close();
		signal.throwIfAborted();
		return sentinel;
	}
}

/** The primary according to one Sentinel. */
export async function askForPrimary(sentinel: Redis): Promise<Address> {
	const [host, port] = (await sentinel.call('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', groupName)) as [string, string];
	return { host, port: Number(port) };
}
