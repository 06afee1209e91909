import type { CheckerInput, Operation } from '../../../harness/model/index.ts';
import { formatSeconds } from '../../../harness/model/support/words.ts';
import { groupOperations } from '../../shared/group-operations.ts';
import { healedAtOf } from '../../shared/healed-at.ts';
import type { LastingRefusal } from '../../shared/refusal-items.ts';
import { isEmpty, type ObservedQueue, type QueueElement } from './evidence.ts';

/** A replica that lags explains a few empty answers, and a stuck queue may deliver a few elements. */
const streakMin = 10;

/** Consecutive dequeues at a node, most of which have found nothing new although elements were waiting. */
interface Stall {
	/** The empty answers and the redeliveries. */
	readonly misses: Operation[];
	deliveries: number;
}

/**
 * The misses of each node that is stalled at the end of the run. A queue that delivers in batches has had similar stalls while no fault
 * was active.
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
		const { misses, deliveries } = stalls.pop()!;
		const isUsual = stalls.some((earlier) => 2 * earlier.misses.length > misses.length);
		if (misses.length - deliveries < streakMin || isUsual) return [];
		const first = misses[0]!;
		const where = nodeOf(first) === undefined ? '' : ` at ${nodeOf(first)}`;
		const message = `From ${formatSeconds(first.invokedAt)} on, ${misses.length} of ${misses.length + deliveries} dequeues${where} found no new element, although the queue had one.`;
		return misses.map((operation) => ({ subject: 'dequeue while elements wait', operation, message }));
	});
}

/**
 * A stall ends when no element waits, with a streak of deliveries, or with as many deliveries as misses: a shard is often empty while
 * others are not. The last stall has not ended, and may be empty.
 */
function stallsIn(
	dequeues: readonly Operation[],
	elements: readonly QueueElement[],
	isMiss: (dequeue: Operation) => boolean,
): readonly Stall[] {
	const withBacklog = dequeuesWithBacklog(dequeues, elements);
	const stalls: Stall[] = [{ misses: [], deliveries: 0 }];
	let streak = 0;
	for (const dequeue of dequeues) {
		const stall = stalls.at(-1)!;
		streak = isMiss(dequeue) ? 0 : streak + 1;
		if (!isMiss(dequeue)) stall.deliveries++;
		else if (withBacklog.has(dequeue)) stall.misses.push(dequeue);
		if (!withBacklog.has(dequeue) || streak === streakMin || stall.deliveries >= stall.misses.length)
			stalls.push({ misses: [], deliveries: 0 });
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
