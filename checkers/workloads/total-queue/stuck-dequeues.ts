import type { Operation } from '../../../harness/model/index.ts';
import { formatSeconds } from '../../../harness/model/support/words.ts';
import type { LastingRefusal } from '../../shared/refusal-items.ts';
import { isEmpty, type ObservedQueue, type QueueElement } from './evidence.ts';

/** A replica that lags explains a few empty answers. */
const emptyMin = 10;

/**
 * The dequeues at the end that have found nothing, although an element waited until the drain. A queue that delivers in batches has
 * had similar series before.
 *
 * @param healedAt in nanoseconds. An older element may wait for its redelivery
 */
export function stuckDequeuesOf(
	queue: ObservedQueue,
	elements: readonly QueueElement[],
	healedAt: number,
): readonly LastingRefusal[] {
	const series = emptySeriesOf(queue.dequeues);
	const last = series.pop()!;
	const waiting = elements
		.filter((one) => one.queue === queue && one.taken.length > 0 && one.taken.every(({ f }) => f !== 'dequeue'))
		.flatMap(({ attempts }) => attempts)
		.find(({ type, invokedAt }) => type === 'ok' && invokedAt >= healedAt);
	if (waiting === undefined) return [];
	const stuck = last.filter(({ invoked }) => invoked > waiting.completed);
	if (stuck.length < emptyMin || series.some(({ length }) => 2 * length > stuck.length)) return [];
	const message = `The last ${stuck.length} dequeues found nothing, although ${JSON.stringify(waiting.input)} was in the queue from ${formatSeconds(waiting.completedAt)} until the drain.`;
	return stuck.map((operation) => ({ subject: 'dequeue while elements wait', operation, message }));
}

/** The empty answers before each delivery, and those after the last one. */
function emptySeriesOf(dequeues: readonly Operation[]): Operation[][] {
	const series: Operation[][] = [[]];
	for (const dequeue of dequeues) {
		if (isEmpty(dequeue)) series.at(-1)!.push(dequeue);
		else if (dequeue.type === 'ok') series.push([]);
	}
	return series;
}
