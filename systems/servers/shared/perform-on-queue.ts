import { type Completion, type Invocation, unknownOperation } from '../../../harness/model/index.ts';

/** A queue of numbers in a server. */
export interface ServerQueue {
	/** Resolves when the server has acknowledged the message. */
	enqueue(value: number): Promise<void>;
	/** Resolves with null if no message is ready. */
	dequeue(): Promise<number | null>;
	/** Takes all messages. */
	drain(): Promise<readonly number[]>;
}

/** Performs an operation of the workload `queue`. */
export async function performOnQueue(queue: ServerQueue, { f, value }: Invocation): Promise<Completion> {
	switch (f) {
		case 'enqueue':
			await queue.enqueue(value as number);
			return { type: 'ok', value };
		case 'dequeue':
			return { type: 'ok', value: await queue.dequeue() };
		case 'drain':
			return { type: 'ok', value: await queue.drain() };
		default:
			throw unknownOperation(f, ['enqueue', 'dequeue', 'drain']);
	}
}
