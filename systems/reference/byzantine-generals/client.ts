import { type Invocation, type Message, type MessageBody, type NodeId, refusal } from '../../../harness/model/index.ts';
import { MessageClient } from '../../message-client.ts';
import { type Order, planOf } from './messages.ts';

/**
 * Sends an order to its commander, asks every general for his decision, and returns the decisions by name: `null` for a general
 * who does not answer in time.
 */
export class GeneralsClient extends MessageClient {
	#asked = new Map<number, NodeId>();
	#decisions: Record<NodeId, Order | null> = {};

	protected begin({ key, value }: Invocation): void {
		const { nodes } = this.context;
		const commander = planOf(String(key))?.commander;
		if (commander === undefined || !nodes.includes(commander)) {
			this.finish(refusal(`There is no general who commands ${key}`));
			return;
		}
		this.#decisions = Object.fromEntries(nodes.map((node) => [node, null]));
		this.context.send(commander, { type: 'order', key, value });
		this.#asked = new Map(nodes.map((node) => [++this.lastId, node]));
		for (const [id, node] of this.#asked) this.context.send(node, { type: 'outcome', msg_id: id, key });
	}

	override receive({ src, body }: Message): void {
		const { type, in_reply_to: id, value } = body as MessageBody & { readonly value?: Order };
		if (type !== 'outcome_ok' || value === undefined || this.#asked.get(id ?? 0) !== src) return;
		this.#decisions[src] = value;
		if (!Object.values(this.#decisions).includes(null)) this.succeed(this.#decisions);
	}

	protected override deadlineMs(): number {
		return this.context.operationTimeoutMs - 50;
	}

	protected timeOut(): void {
		this.succeed(this.#decisions);
	}

	override close(): void {
		super.close();
		this.#asked.clear();
	}
}
