import type { CheckerInput, Operation } from '../../../harness/model/index.ts';
import { formatSeconds } from '../../../harness/model/support/words.ts';
import { groupOperations } from '../../shared/group-operations.ts';
import { healedAtOf } from '../../shared/healed-at.ts';
import type { LastingRefusal } from '../../shared/refusal-items.ts';
import { isEmpty, type ObservedQueue, type QueueElement } from './evidence.ts';

/** A replica that lags explains a few empty answers, and a stuck queue may deliver a few elements. */
const streakMin = 10;

/** The dequeues that have found nothing new while elements were waiting, until the queue has caught up or delivers again. */
type Stall = Operation[];

/**
 * The stall of each node that lasts until the end of the run. A queue that delivers in batches has had
 * similar stalls while no fault was active.
 */
export function stuckDequeuesOf(
	queue: ObservedQueue,
	all: readonly QueueElement[],
	input: CheckerInput,
): readonly LastingRefusal[] {
	const elements = all.filter((one) => one.queue === queue);
	const faultAt = input.faults[0]?.time ?? 0;
	const healedAt = healedAtOf(input);
	// An older element may wait for its redelivery.
	const recent = elements.filter(({ attempts }) => attempts.every(({ invokedAt }) => invokedAt >= healedAt));
	const redeliveries = new Set(elements.flatMap(({ taken, attempts }) => taken.slice(Math.max(1, attempts.length))));
	const isMiss = (dequeue: Operation): boolean => isEmpty(dequeue) || redeliveries.has(dequeue);
	const nodeOf = ({ process }: Operation): string | undefined => input.homes?.get(process);
	const answered = queue.dequeues.filter((dequeue) => dequeue.type === 'ok' || isMiss(dequeue));
	return groupOperations(answered, nodeOf).flatMap((dequeues) => {
		const beforeFaults = dequeues.filter(({ completedAt }) => completedAt < faultAt);
		const stalls = [...stallsIn(beforeFaults, elements, isMiss), ...stallsIn(dequeues, recent, isMiss)];
		const last = stalls.pop()!;
		if (last.length < streakMin || stalls.some(({ length }) => 2 * length > last.length)) return [];
		const first = last[0]!;
		const where = nodeOf(first) === undefined ? '' : ` at ${nodeOf(first)}`;
		const total = dequeues.length - dequeues.indexOf(first);
		const message = `From ${formatSeconds(first.invokedAt)} on, ${last.length} of ${total} dequeues${where} found no new element, although the queue had one.`;
		return last.map((operation) => ({ subject: 'dequeue while elements wait', operation, message }));
	});
}

/** A stall ends when no element waits, or with a streak of deliveries. The last one has not ended, and may be empty. */
function stallsIn(
	dequeues: readonly Operation[],
	elements: readonly QueueElement[],
	isMiss: (dequeue: Operation) => boolean,
): readonly Stall[] {
	const withBacklog = dequeuesWithBacklog(dequeues, elements);
	const stalls: Stall[] = [[]];
	let streak = 0;
	for (const dequeue of dequeues) {
		streak = isMiss(dequeue) ? 0 : streak + 1;
		if (!withBacklog.has(dequeue) || streak === streakMin) stalls.push([]);
		else if (isMiss(dequeue)) stalls.at(-1)!.push(dequeue);
	}
	return stalls;
}

/** The dequeues during all of which one of the elements was in the queue. They must be in order of invocation. */
function dequeuesWithBacklog(
	dequeues: readonly Operation[],
	elements: readonly QueueElement[],
): ReadonlySet<Operation> {
	const waits = elements
		.flatMap(({ attempts: [enqueue], taken: [take] }) =>
			enqueue && take ? { from: enqueue.completed, until: take.invoked } : [],
		)
		.sort((a, b) => b.from - a.from);
	const found = new Set<Operation>();
	let until = -1;
	for (const dequeue of dequeues) {
		while ((waits.at(-1)?.from ?? Number.POSITIVE_INFINITY) < dequeue.invoked)
			until = Math.max(until, waits.pop()!.until);
		if (dequeue.completed < until) found.add(dequeue);
	}
	return found;
}
