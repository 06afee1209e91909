import type { JetStreamManager, Msg, NatsConnection } from 'nats';
import { loadClient } from './connection.ts';
import { hasErrorCode, noConsumer, noStream } from './errors.ts';

/** `none`: a message is done as soon as a server has sent it to a worker. */
export type Acknowledgements = 'explicit' | 'none';

/** The name of the durable consumer that all workers share. */
const consumerName = 'workers';
/** A message that is not acknowledged within this time is redelivered. */
const acknowledgeWithinMs = 2_000;
/** Statuses of responses without a message: the stream has none, or other workers are also waiting. */
const nothingReady: readonly number[] = [404, 408];
/** The polling interval for a queue that is not yet empty. */
const pauseMs = 50;
/** The number of concurrent requests during a drain. */
const drainersAtOnce = 16;
const nanosecondsPerMillisecond = 1e6;

/** A stream with one consumer. */
export class WorkQueue {
	readonly #connection: NatsConnection;
	readonly #name: string;
	readonly #timeoutMs: number;

	/** @param timeoutMs the timeout of each request */
	constructor(connection: NatsConnection, acknowledgements: Acknowledgements, timeoutMs: number) {
		this.#connection = connection;
		this.#name = `jobs-${acknowledgements}`;
		this.#timeoutMs = timeoutMs;
	}

	/** Creates the stream and its consumer, if they do not exist yet. */
	async declare(acknowledgements: Acknowledgements, replicas: number): Promise<void> {
		const manager = await this.#manager();
		try {
			await manager.consumers.info(this.#name, consumerName);
		} catch (error) {
			if (!hasErrorCode(error, noStream) && !hasErrorCode(error, noConsumer)) throw error;
			await this.#create(manager, acknowledgements, replicas);
		}
	}

	async #create(manager: JetStreamManager, acknowledgements: Acknowledgements, replicas: number): Promise<void> {
		const { AckPolicy, RetentionPolicy } = await loadClient();
		const isAcknowledged = acknowledgements === 'explicit';
		await manager.streams.add({
			name: this.#name,
			subjects: [this.#name],
			num_replicas: replicas,
			// The server refuses work queues without acknowledgements.
			retention: isAcknowledged ? RetentionPolicy.Workqueue : RetentionPolicy.Limits,
		});
		await manager.consumers.add(this.#name, {
			durable_name: consumerName,
			ack_policy: isAcknowledged ? AckPolicy.Explicit : AckPolicy.None,
			...(isAcknowledged && { ack_wait: acknowledgeWithinMs * nanosecondsPerMillisecond, max_ack_pending: -1 }),
		});
	}

	/** Resolves when the stream has acknowledged the message. */
	async enqueue(value: number): Promise<void> {
		await this.#connection.jetstream({ timeout: this.#timeoutMs }).publish(this.#name, JSON.stringify(value));
	}

	/** Takes a message and sends these replies. Resolves with null if none is ready, or if the worker returns it. */
	async dequeue(replies: readonly string[] = ['+ACK']): Promise<number | null> {
		const message = await this.#next();
		if (message === null) return null;
		for (const reply of replies) message.respond(reply);
		return replies.includes('-NAK') ? null : message.json();
	}

	/**
	 * Takes all messages and acknowledges them at the end, so that an error causes all of them to be redelivered. Waits for
	 * messages that were sent to workers that gave up. Rejects if `isLate` returns true first.
	 */
	async drain(isLate: () => boolean): Promise<readonly number[]> {
		const manager = await this.#manager();
		/** Keyed by sequence number. A message is redelivered if the drain takes too long, and probes enqueue a value again. */
		const taken = new Map<string, Msg>();
		for (;;) {
			// If a request times out, the consumer's state tells whether it took a message.
			const messages = await Promise.all(Array.from({ length: drainersAtOnce }, () => this.#next().catch(() => null)));
			const found = messages.filter((message) => message !== null);
			for (const message of found) taken.set(sequenceOf(message), message);
			if (found.length === 0 && (await this.#isEmptyExcept(taken.size, manager))) break;
			if (isLate()) throw new Error(`the queue was not empty in time: ${await this.#describe(manager)}`);
			if (found.length === 0) await new Promise((resolve) => setTimeout(resolve, pauseMs));
		}
		// If an acknowledgement is lost, the message is redelivered.
		for (const message of taken.values()) message.respond('+ACK');
		return [...taken.values()].map((message) => message.json());
	}

	/**
	 * Whether nothing waits for delivery, and no other worker may still have a message. The consumer may learn of the last message a second
	 * after the stream has acknowledged it.
	 */
	async #isEmptyExcept(taken: number, manager: JetStreamManager): Promise<boolean> {
		const { state } = await manager.streams.info(this.#name);
		const { num_pending, num_ack_pending, delivered } = await manager.consumers.info(this.#name, consumerName);
		return num_pending === 0 && num_ack_pending <= taken && delivered.stream_seq >= state.last_seq;
	}

	async #describe(manager: JetStreamManager): Promise<string> {
		const { state } = await manager.streams.info(this.#name);
		const { num_pending, num_ack_pending, delivered } = await manager.consumers.info(this.#name, consumerName);
		return `${state.messages} stored, ${num_pending} pending, ${num_ack_pending} unacknowledged, delivered ${delivered.stream_seq} of ${state.last_seq}`;
	}

	async #next(): Promise<Msg | null> {
		const request = `$JS.API.CONSUMER.MSG.NEXT.${this.#name}.${consumerName}`;
		const body = JSON.stringify({ batch: 1, no_wait: true });
		// The response carries the message's own subject, so the shared inbox could not route it.
		const answer = await this.#connection.request(request, body, { timeout: this.#timeoutMs, noMux: true });
		const status = answer.headers?.code ?? 0;
		if (status === 0) return answer;
		if (nothingReady.includes(status)) return null;
		throw new Error(`${status} ${answer.headers?.description}`);
	}

	#manager(): Promise<JetStreamManager> {
		return this.#connection.jetstreamManager({ checkAPI: false, timeout: this.#timeoutMs });
	}
}

/**
 * The place of a message in its stream, from the subject for its acknowledgement. The later form of that subject has a domain and an
 * account too: https://github.com/nats-io/nats-architecture-and-design/blob/main/adr/ADR-15.md.
 */
function sequenceOf({ reply }: Msg): string {
	const tokens = reply!.split('.');
	return tokens[tokens.length === 9 ? 5 : 7]!;
}
