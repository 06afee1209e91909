import {
	type Invocation,
	isError,
	type JsonValue,
	type MessageBody,
	type NodeId,
	unknownOperation,
} from '../../../harness/model/index.ts';
import { MessageClient, type RequestBody } from '../../message-client.ts';
import type { Fetched, GetOk } from './messages.ts';
import { ownersOf } from './ring.ts';

/** Without an answer, the client asks another node after this time. */
const attemptMs = 300;

type Item = JsonValue;

/**
 * A shopping cart: `add` puts an item in, `read` returns all items. To add an item, the client reads the cart, merges all siblings,
 * and writes the result with the new item. Adding an item twice is the same as once, so the client may retry.
 *
 * `read` with a number as its value reads from one owner of the cart only.
 */
export class CartClient extends MessageClient {
	#hasWritten = false;

	protected begin({ f, key, value }: Invocation): void {
		this.#hasWritten = false;
		const cart = String(key);
		if (f === 'add') this.#add(cart, value);
		else if (f !== 'read') throw unknownOperation(f, ['add', 'read']);
		else if (typeof value === 'number') this.#readReplica(cart, value);
		else this.#ask({ type: 'get', key: cart }, (answer) => this.succeed(itemsOf((answer as GetOk).values)));
	}

	#add(cart: string, item: Item): void {
		this.#ask({ type: 'get', key: cart }, (answer) => {
			const { values, context } = answer as GetOk;
			this.#hasWritten = true;
			const value = [...new Set([...itemsOf(values), item])];
			this.#ask({ type: 'put', key: cart, value, context }, () => this.succeed(item));
		});
	}

	#readReplica(cart: string, number: number): void {
		const owners = ownersOf(cart, this.context.nodes);
		const owner = owners[number % owners.length]!;
		this.#ask(
			{ type: 'fetch', id: 0, key: cart },
			(answer) => this.succeed(itemsOf((answer as Fetched).versions.siblings.map(({ value }) => value))),
			owner,
		);
	}

	/** Asks the home node first, and others if it does not answer. A given `node` is the only one. */
	#ask(request: RequestBody, then: (answer: MessageBody) => void, node?: NodeId): void {
		const { home, random, nodes } = this.context;
		const to = (attempt: number) => [node ?? (attempt === 0 ? home : random.pick(nodes))];
		this.ask(request, { to, resendMs: attemptMs, accepts: (reply) => !isError(reply) }, then);
	}

	protected timeOut(): void {
		if (this.#hasWritten) this.finish({ type: 'info', outcome: 'unavailable', error: 'no answer in time' });
		else this.finish({ type: 'fail', outcome: 'unavailable', error: 'no answer in time, and nothing was written' });
	}
}

/** "Merging" of siblings: the union of all carts. */
function itemsOf(carts: readonly JsonValue[]): Item[] {
	return [...new Set((carts as readonly (readonly Item[])[]).flat())];
}
