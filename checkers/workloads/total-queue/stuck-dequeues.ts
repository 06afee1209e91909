import type { Operation } from '../../../harness/model/index.ts';
import { formatSeconds } from '../../../harness/model/support/words.ts';
import type { LastingRefusal } from '../../shared/refusal-items.ts';
import { isEmpty, type ObservedQueue, type QueueElement } from './evidence.ts';

/** A replica that lags explains a few empty answers. */
const emptyMin = 10;

/**
 * The dequeues at the end that have found nothing, although an element waited until the drain. Each client is also judged alone,
 * because only its node may be stuck.
 *
 * @param healedAt in nanoseconds. An older element may wait for its redelivery
 */
export function stuckDequeuesOf(
	queue: ObservedQueue,
	elements: readonly QueueElement[],
	healedAt: number,
): readonly LastingRefusal[] {
	const waiting = elements
		.filter((one) => one.queue === queue && one.taken.length > 0 && one.taken.every(({ f }) => f !== 'dequeue'))
		.flatMap(({ attempts }) => attempts)
		.find(({ type, invokedAt }) => type === 'ok' && invokedAt >= healedAt);
	if (waiting === undefined) return [];
	const byClient = new Map<number, Operation[]>();
	for (const one of queue.dequeues)
		if (byClient.get(one.process)?.push(one) === undefined) byClient.set(one.process, [one]);
	const ofAll = stuckAmong([queue.dequeues], waiting);
	return (ofAll.length > 0 ? ofAll : stuckAmong([...byClient.values()], waiting)).flatMap((stuck) => {
		const whose = ofAll.length > 0 ? '' : ` of client ${stuck[0]!.process}`;
		const message = `The last ${stuck.length} dequeues${whose} found nothing, although ${JSON.stringify(waiting.input)} was in the queue from ${formatSeconds(waiting.completedAt)} until the drain.`;
		return stuck.map((operation) => ({ subject: 'dequeue while elements wait', operation, message }));
	});
}

/** The last series of these streams that are unusually long. A queue that delivers in batches has had similar ones before. */
function stuckAmong(streams: readonly (readonly Operation[])[], waiting: Operation): readonly (readonly Operation[])[] {
	const series = streams.map(emptySeriesOf);
	const usual = series.flatMap((all) => all.slice(0, -1)).reduce((most, { length }) => Math.max(most, length), 0);
	return series
		.map((all) => all.at(-1)!.filter(({ invoked }) => invoked > waiting.completed))
		.filter(({ length }) => length >= Math.max(emptyMin, 2 * usual));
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
