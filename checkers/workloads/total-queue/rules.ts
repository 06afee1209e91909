import type { Anomaly, Operation } from '../../../harness/model/index.ts';
import type { ObservedQueue, QueueElement, QueueEvidence } from './evidence.ts';

/** The number of elements that a message names. */
const namedMax = 10;

/** Returns the operations that dequeued a value without an enqueue. */
export function unexpectedOf({ attempts, taken }: QueueElement): readonly Operation[] {
	if (attempts.length === 0) return taken;
	// Match the k-th dequeue with the k-th enqueue: it cannot have completed before that enqueue was invoked.
	const byEnd = taken.toSorted((a, b) => a.completed - b.completed);
	return byEnd.filter((one, i) => i < attempts.length && one.completed < attempts[i]!.invoked);
}

/** The number of dequeues beyond the possible enqueues. */
export function surplusOf({ attempts, taken }: QueueElement): number {
	return attempts.length === 0 ? 0 : Math.max(0, taken.length - attempts.length);
}

/**
 * The acknowledged enqueues without a matching dequeue. Each dequeue is matched with the enqueue that was
 * acknowledged first, of those that had begun. So the number of missing elements is minimal, and they are the latest
 * ones.
 */
function missingOf({ attempts, taken }: QueueElement): readonly Operation[] {
	const left = attempts.toSorted((a, b) => a.completed - b.completed);
	for (const one of taken.toSorted((a, b) => a.completed - b.completed)) {
		const at = left.findIndex(({ invoked }) => invoked < one.completed);
		if (at !== -1) left.splice(at, 1);
	}
	return left.filter(({ type }) => type === 'ok');
}

/** The missing elements of a queue. */
export interface Missing {
	readonly enqueues: readonly Operation[];
	/** The elements that were enqueued before the queue was seen empty. */
	readonly beforeEmpty: readonly Operation[];
	/** Crashed dequeues and drains that may have taken some of them. */
	readonly takers: readonly Operation[];
	/** The minimum number of lost elements, even if the crashed operations took as many as possible. */
	readonly lostMin: number;
	readonly queue: ObservedQueue;
}

/**
 * Returns the missing elements by queue.
 *
 * @param isDrained the queue is known to be empty at the end, although the history does not show it
 */
export function missingByQueue({ queues, elements }: QueueEvidence, isDrained: boolean): Missing[] {
	const byQueue = new Map<ObservedQueue, Operation[]>(queues.map((queue) => [queue, []]));
	for (const element of elements) byQueue.get(element.queue)?.push(...missingOf(element));
	return [...byQueue].map(([queue, enqueues]) => {
		const lastEmpty = queue.empty.at(-1);
		const seenEmpty = isDrained ? Number.POSITIVE_INFINITY : (lastEmpty?.invoked ?? -1);
		const beforeEmpty = enqueues.filter(({ completed }) => completed < seenEmpty);
		const end = isDrained ? Number.POSITIVE_INFINITY : (lastEmpty?.completed ?? -1);
		const dequeues = queue.crashedDequeues.filter(({ invoked }) => invoked < end);
		const drains = queue.crashedDrains.filter(({ invoked }) => invoked < end);
		const takers = drains.length > 0 ? Number.POSITIVE_INFINITY : dequeues.length;
		return {
			enqueues,
			beforeEmpty,
			takers: [...dequeues, ...drains],
			lostMin: Math.max(0, beforeEmpty.length - takers),
			queue,
		};
	});
}

/** Some of these elements are lost, but it is unknown which: crashed dequeues may have taken the others. */
export function lostAmongMissing({ queue, beforeEmpty, takers: crashed, lostMin }: Missing): Anomaly {
	const lastEmpty = queue.empty.at(-1);
	const values = beforeEmpty.slice(0, namedMax).map(({ input }) => JSON.stringify(input));
	const more = beforeEmpty.length > namedMax ? ', …' : '';
	return {
		type: 'lost-element',
		message:
			`${beforeEmpty.length} acknowledged elements were never dequeued (${values.join(', ')}${more}), but ${emptiness(lastEmpty)}. ` +
			`The ${crashed.length} crashed dequeues can have taken one element each, so at least ${lostMin} are lost.`,
		operations: inOrder(
			[...beforeEmpty, ...(lastEmpty === undefined ? [] : [lastEmpty]), ...crashed].map(({ invoked }) => invoked),
		),
	};
}

export function lostElement(enqueue: Operation, { empty }: ObservedQueue): Anomaly {
	const { process, input, invoked, completed } = enqueue;
	const firstEmpty = empty.find((one) => one.invoked > completed)?.invoked;
	return {
		type: 'lost-element',
		message: `Lost element: client ${process} enqueued ${JSON.stringify(input)}. This was acknowledged, but the element was never dequeued, and ${emptiness(firstEmpty)}.`,
		operations: inOrder([invoked, ...(firstEmpty === undefined ? [] : [firstEmpty])]),
		...(firstEmpty !== undefined && { missed: { change: invoked, by: firstEmpty } }),
		details: { value: input },
	};
}

function emptiness(seen: unknown): string {
	return seen === undefined ? 'the queue was drained' : 'the queue was seen empty afterwards';
}

export function duplicatedElement({ value, attempts, taken }: QueueElement): Anomaly {
	const times = attempts.length === 1 ? 'once' : `${attempts.length} times`;
	return {
		type: 'duplicated-element',
		message: `${JSON.stringify(value)} was enqueued at most ${times}, but dequeued ${taken.length} times.`,
		operations: inOrder([...attempts, ...taken].map(({ invoked }) => invoked)),
		details: { value },
	};
}

export function unexpectedElement(element: QueueElement, taken: readonly Operation[]): Anomaly {
	const { value, attempts, failedAttempts } = element;
	const why =
		attempts.length > 0
			? 'before any operation tried to enqueue it'
			: failedAttempts.length > 0
				? 'but the only attempts to enqueue it failed'
				: 'but no operation enqueued it';
	return {
		type: 'unexpected-element',
		message: `${JSON.stringify(value)} was dequeued ${why}.`,
		operations: inOrder([...taken, ...failedAttempts, ...attempts].map(({ invoked }) => invoked)),
		details: { value },
	};
}

function inOrder(indices: readonly number[]): number[] {
	return [...new Set(indices)].sort((a, b) => a - b);
}
