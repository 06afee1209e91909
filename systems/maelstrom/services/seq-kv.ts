import type { CreateNode, NodeContext } from '../../../harness/model/index.ts';
import { defineService, type ServiceHandler } from './define-service.ts';
import { casError, read, textOf } from './kv.ts';
import { StoreVersions } from './versions.ts';

/** A write is visible to every client after at most this time. */
const staleMaxMs = 2_000;

/**
 * `seq-kv`: a sequentially consistent key-value store. All writes have one order. A client that only reads may see an old state,
 * but never an older one than before.
 */
export const createSeqKv: CreateNode = defineService((node) => {
	const versions = new StoreVersions();
	const horizon = new Horizon(node);
	/** The last state that each client saw. */
	const seen = new Map<string, number>();
	const choose = (client: string): number => {
		const version = node.random.integer(Math.max(seen.get(client) ?? 0, horizon.oldest()), versions.newest);
		seen.set(client, version);
		return version;
	};
	const write: ServiceHandler = ({ key, value = null }, client) => {
		versions.write(textOf(key), value, horizon.oldest());
		horizon.written(versions.newest);
		seen.set(client, versions.newest);
		return { type: 'write_ok' };
	};
	return {
		read: (request, client) => read(versions.at(choose(client), textOf(request['key'])), request),
		write,
		cas(request, client) {
			const key = textOf(request['key']);
			// A rejected compare-and-set changes nothing, so an old state may reject it. Only the newest state can change.
			const refusal = casError(versions.at(choose(client), key), request);
			if (refusal !== undefined) return refusal;
			seen.set(client, versions.newest);
			const error = casError(versions.at(versions.newest, key), request);
			if (error !== undefined) return error;
			write({ type: 'write', key: request['key'], value: request['to'] ?? null }, client);
			return { type: 'cas_ok' };
		},
	};
});

/** Determines which states are too old to be read. */
class Horizon {
	readonly #node: NodeContext;
	readonly #writes: { readonly version: number; readonly at: number }[] = [];
	#oldest = 0;

	constructor(node: NodeContext) {
		this.#node = node;
	}

	written(version: number): void {
		this.#writes.push({ version, at: this.#node.monotonic() });
	}

	/** The newest version that every client must have. */
	oldest(): number {
		const limit = this.#node.monotonic() - staleMaxMs;
		while (this.#writes[0] !== undefined && this.#writes[0].at <= limit) {
			this.#oldest = this.#writes[0].version;
			this.#writes.shift();
		}
		return this.#oldest;
	}
}
