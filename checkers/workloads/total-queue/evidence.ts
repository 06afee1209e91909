import { type History, type JsonValue, type Operation, UsageError } from '../../../harness/model/index.ts';
import { canonical } from '../../shared/canonical.ts';
import { ValuesByKey } from '../../shared/values-by-key.ts';

/** The evidence of a history about one value in one queue. Values may repeat, so it consists of counts. */
export interface QueueElement {
	readonly value: JsonValue;
	readonly queue: ObservedQueue;
	/** Attempts to enqueue it that did not fail, in invocation order. Each may have taken effect. */
	readonly attempts: Operation[];
	readonly failedAttempts: Operation[];
	/** The dequeues and drains that returned it, with repetitions. */
	readonly taken: Operation[];
}

/** The evidence of a history about one queue. */
export interface ObservedQueue {
	readonly key: JsonValue | undefined;
	/** The operations that show that the queue was empty, in invocation order. */
	empty: Operation[];
	/** Whether the test has tried to drain it. */
	hasDrain: boolean;
	/** In invocation order. */
	readonly dequeues: Operation[];
	/** Crashed dequeues: each may have taken one element. */
	readonly crashedDequeues: Operation[];
	/** Crashed drains: each may have taken any number of elements. */
	readonly crashedDrains: Operation[];
}

export interface QueueEvidence {
	readonly queues: readonly ObservedQueue[];
	readonly elements: readonly QueueElement[];
}

/**
 * Collects the evidence of `enqueue`, `dequeue` and `drain` operations. A drain is a series of dequeues until the
 * queue is empty. A `final-drain` is one that has waited for missing elements.
 *
 * A broker may answer a dequeue with nil while it has elements: its replica lags, or the elements wait for redelivery. So in
 * a test with drains, only a drain shows that the queue is empty.
 */
export function evidenceOf(history: History): QueueEvidence {
	const queues = new Map<string, ObservedQueue>();
	const elements = new ValuesByKey<QueueElement>();
	const queueOf = (key: JsonValue | undefined) => {
		const name = canonical(key);
		const queue = queues.get(name) ?? {
			key,
			empty: [],
			hasDrain: false,
			dequeues: [],
			crashedDequeues: [],
			crashedDrains: [],
		};
		queues.set(name, queue);
		return queue;
	};
	const find = (queue: ObservedQueue, value: JsonValue) =>
		elements.getOrCreate(queue.key, value, () => ({ value, queue, attempts: [], failedAttempts: [], taken: [] }));
	for (const operation of history.operations()) {
		const queue = queueOf(operation.key);
		switch (operation.f) {
			case 'enqueue': {
				const { attempts, failedAttempts } = find(queue, operation.input);
				(operation.type === 'fail' ? failedAttempts : attempts).push(operation);
				break;
			}
			case 'dequeue':
				queue.dequeues.push(operation);
				if (operation.type === 'info') queue.crashedDequeues.push(operation);
				else if (isEmpty(operation)) queue.empty.push(operation);
				else if (operation.type === 'ok') find(queue, operation.output).taken.push(operation);
				break;
			case 'drain':
			case 'final-drain':
				queue.hasDrain = true;
				if (operation.type === 'info') queue.crashedDrains.push(operation);
				else if (operation.type === 'ok') {
					for (const value of listOf(operation)) find(queue, value).taken.push(operation);
					queue.empty.push(operation);
				}
				break;
			default:
				throw new UsageError(
					`Expected the operations enqueue, dequeue and drain of a queue, got \`${operation.f}\` at index ${operation.invoked}`,
				);
		}
	}
	for (const queue of queues.values()) {
		if (queue.hasDrain) queue.empty = queue.empty.filter(({ f }) => f !== 'dequeue');
	}
	return { queues: [...queues.values()], elements: [...elements.entries()] };
}

/** The result nil, or a failure with exactly the error `:empty` or `:exhausted`, which Jepsen's queue clients use. */
export function isEmpty({ type, output, error }: Operation): boolean {
	return type === 'ok' ? output === null : type === 'fail' && (error === 'empty' || error === 'exhausted');
}

function listOf({ output, invoked }: Operation): readonly JsonValue[] {
	if (output === null) return [];
	if (Array.isArray(output)) return output;
	throw new UsageError(`Expected a drain to return a list, got ${JSON.stringify(output)} at index ${invoked}`);
}
