import type { CheckerInput, Operation } from '../../../harness/model/index.ts';
import { formatSeconds } from '../../../harness/model/support/words.ts';
import { groupOperations } from '../../shared/group-operations.ts';
import { healedAtOf } from '../../shared/healed-at.ts';
import type { LastingRefusal } from '../../shared/refusal-items.ts';
import { isEmpty, type ObservedQueue, type QueueElement } from './evidence.ts';

/** A replica that lags explains a few empty answers. */
const emptyMin = 10;

/**
 * The last dequeues at a node, if they have found nothing new although elements were waiting. A queue that delivers in batches has had
 * similar series before.
 */
export function stuckDequeuesOf(
	queue: ObservedQueue,
	elements: readonly QueueElement[],
	input: CheckerInput,
): readonly LastingRefusal[] {
	// An older element may wait for its redelivery.
	const healedAt = healedAtOf(input);
	const recent = elements.filter(
		(one) => one.queue === queue && one.attempts.every(({ invokedAt }) => invokedAt >= healedAt),
	);
	const redeliveries = new Set(elements.flatMap(({ taken, attempts }) => taken.slice(Math.max(1, attempts.length))));
	const nodeOf = ({ process }: Operation): string | undefined => input.homes?.get(process);
	return groupOperations(queue.dequeues, nodeOf).flatMap((dequeues) => {
		const series = emptySeriesOf(dequeues, redeliveries);
		const stuck = series.pop()!.filter((dequeue) => recent.some((element) => waitsDuring(element, dequeue)));
		if (stuck.length < emptyMin || series.some(({ length }) => 2 * length > stuck.length)) return [];
		const first = stuck[0]!;
		const where = nodeOf(first) === undefined ? '' : ` at ${nodeOf(first)}`;
		const message = `From ${formatSeconds(first.invokedAt)} on, no dequeue${where} found a new element, although the queue had one during ${stuck.length} of them.`;
		return stuck.map((operation) => ({ subject: 'dequeue while elements wait', operation, message }));
	});
}

function waitsDuring({ attempts: [enqueue], taken: [take] }: QueueElement, dequeue: Operation): boolean {
	return (
		enqueue !== undefined &&
		take !== undefined &&
		enqueue.completed < dequeue.invoked &&
		dequeue.completed < take.invoked
	);
}

/** The empty answers and redeliveries before each new element, and those after the last one. */
function emptySeriesOf(dequeues: readonly Operation[], redeliveries: ReadonlySet<Operation>): Operation[][] {
	const series: Operation[][] = [[]];
	for (const dequeue of dequeues) {
		if (isEmpty(dequeue) || redeliveries.has(dequeue)) series.at(-1)!.push(dequeue);
		else if (dequeue.type === 'ok') series.push([]);
	}
	return series;
}
