import { EventEmitter } from 'node:events';
import type { ConfirmChannel } from 'amqplib';
import { expect, it } from 'vitest';
import { dequeue, drain, enqueue } from './queue.ts';

/** A queue in memory. Without a queue, a message is returned before it is confirmed, as from a broker. */
class FakeChannel extends EventEmitter {
	readonly waiting: string[] = [];
	readonly acknowledged: string[] = [];
	#taken: string[] = [];
	readonly #hasQueue: boolean;

	constructor(hasQueue = true) {
		super();
		this.#hasQueue = hasQueue;
	}

	sendToQueue(_queue: string, content: Buffer, _options: object, confirm: (error: null) => void): void {
		if (this.#hasQueue) this.waiting.push(content.toString());
		else this.emit('return', { content });
		confirm(null);
	}

	async get(): Promise<{ readonly content: Buffer } | false> {
		const text = this.waiting.shift();
		if (text === undefined) return false;
		this.#taken.push(text);
		return { content: Buffer.from(text) };
	}

	ack({ content }: { readonly content: Buffer }): void {
		this.acknowledged.push(content.toString());
		this.#taken = [];
	}

	ackAll(): void {
		this.acknowledged.push(...this.#taken);
		this.#taken = [];
	}

	asChannel(): ConfirmChannel {
		return this as unknown as ConfirmChannel;
	}
}

it('takes messages in order, acknowledges them, and returns null from an empty queue', async () => {
	const fake = new FakeChannel();
	const channel = fake.asChannel();
	for (const value of [1, 2, 3]) await enqueue(channel, 'quorum', value);
	expect(await dequeue(channel, 'quorum')).toBe(1);
	expect(await drain([channel], 'quorum')).toEqual([2, 3]);
	expect(await dequeue(channel, 'quorum')).toBeNull();
	expect(fake.acknowledged).toEqual(['1', '2', '3']);
});

it('keeps what several channels have taken when one of them is closed before the acknowledgement', async () => {
	const open = new FakeChannel();
	const closed = new FakeChannel();
	closed.ackAll = () => {
		throw new Error('Channel closed');
	};
	await enqueue(closed.asChannel(), 'quorum', 1);
	await enqueue(open.asChannel(), 'quorum', 2);
	expect(await drain([closed.asChannel(), open.asChannel()], 'quorum')).toEqual([1, 2]);
	expect(open.acknowledged).toEqual(['2']);
});

it('rejects a message that no queue has taken, although it is confirmed', async () => {
	const fake = new FakeChannel(false);
	await expect(enqueue(fake.asChannel(), 'quorum', 1)).rejects.toThrow('no queue `quorum`');
	expect(fake.listenerCount('return')).toBe(0);
});
