import type { ClusterFault, Message, MessageBody, NodeId } from '../../model/index.ts';
import type { Cluster, Connection } from '../cluster.ts';
import type { EchoRequest } from '../fixtures/echo-system.ts';

const nanosecondsPerMs = 1e6;

/** A distributive `Omit`. */
type Request = EchoRequest extends infer Member ? (Member extends unknown ? Omit<Member, 'msg_id'> : never) : never;
type Reply = MessageBody & { readonly [field: string]: unknown };

/**
 * A cluster of echo nodes for tests, the same in virtual and in real time. Each step drives the cluster until it is
 * done. Virtual time does not pass between two steps.
 */
export class ContractSession {
	readonly cluster: Cluster;
	readonly #connection: Connection;
	readonly #waiting = new Map<number, (reply: Reply) => void>();
	#lastId = 0;

	constructor(cluster: Cluster) {
		this.cluster = cluster;
		this.#connection = cluster.connect('c0', (message: Message) => {
			const reply = message.body as Reply;
			this.#waiting.get(reply.in_reply_to!)?.(reply);
		});
	}

	/** The time that passes for nodes, in nanoseconds. On a busy host, the clock of a real cluster is slower than that. */
	now(): number {
		return this.cluster.runtime === 'sim' ? this.cluster.clock.now() : performance.now() * nanosecondsPerMs;
	}

	/** Sends a request. The result receives the reply when it arrives. */
	post(node: NodeId, request: Request): { reply?: Reply } {
		const slot: { reply?: Reply } = {};
		const id = ++this.#lastId;
		this.#waiting.set(id, (reply) => {
			slot.reply = reply;
		});
		this.#connection.send(node, { ...request, msg_id: id });
		return slot;
	}

	/** Returns the reply to a request; throws after `timeoutMs`. */
	async request(node: NodeId, request: Request, timeoutMs = 10_000): Promise<Reply> {
		const slot = await this.attempt(node, request, timeoutMs);
		if (slot === undefined) throw new Error(`Expected ${node} to answer ${request.type} within ${timeoutMs} ms`);
		return slot;
	}

	/** Returns the reply to a request, or undefined after `timeoutMs`. */
	async attempt(node: NodeId, request: Request, timeoutMs: number): Promise<Reply | undefined> {
		const slot: { reply?: Reply } = {};
		await this.cluster.drive((finish) => {
			const cancel = this.cluster.clock.setTimer(timeoutMs * nanosecondsPerMs, () => finish());
			const id = ++this.#lastId;
			this.#waiting.set(id, (reply) => {
				slot.reply = reply;
				cancel();
				finish();
			});
			this.#connection.send(node, { ...request, msg_id: id });
		});
		return slot.reply;
	}

	sleep(ms: number): Promise<void> {
		return this.cluster.drive((finish) => {
			this.cluster.clock.setTimer(ms * nanosecondsPerMs, () => finish());
		});
	}

	inject(fault: ClusterFault): Promise<void> {
		return this.cluster.drive((finish) => this.cluster.inject(fault, finish));
	}

	heal(fault: ClusterFault): Promise<void> {
		return this.cluster.drive((finish) => this.cluster.heal(fault, finish));
	}

	/** Starts to heal a fault without waiting for the end. */
	healing(fault: ClusterFault): { readonly done: boolean } {
		const state = { done: false };
		this.cluster.heal(fault, (error) => {
			if (error !== undefined) throw error;
			state.done = true;
		});
		return state;
	}

	/** Makes `from` send a value to `to`. It may not arrive. */
	async tell(from: NodeId, to: NodeId, value: number): Promise<void> {
		await this.request(from, { type: 'tell', peer: to, value });
	}

	/** The values that `to` has received from `from` so far. */
	async heard(from: NodeId, to: NodeId): Promise<readonly number[]> {
		return (await this.request(to, { type: 'heard', peer: from }))['values'] as number[];
	}

	/** Whether something becomes true within `timeoutMs`. */
	async eventually(condition: () => boolean | Promise<boolean>, timeoutMs = 10_000): Promise<boolean> {
		const deadline = this.cluster.clock.now() + timeoutMs * nanosecondsPerMs;
		while (!(await condition())) {
			if (this.cluster.clock.now() > deadline) return false;
			await this.sleep(20);
		}
		return true;
	}

	/** Whether messages arrive from one node at the other. Sends a unique value repeatedly until it arrives. */
	async passes(from: NodeId, to: NodeId, timeoutMs = 10_000): Promise<boolean> {
		const value = ++this.#lastId + 1_000_000;
		return this.eventually(async () => {
			await this.tell(from, to, value);
			await this.sleep(10);
			return (await this.heard(from, to)).includes(value);
		}, timeoutMs);
	}
}
