import type { CheckerInput, Operation } from '../../../harness/model/index.ts';
import { countOf, formatSeconds } from '../../../harness/model/support/words.ts';
import { groupOperations } from '../../shared/group-operations.ts';
import { healedAtOf } from '../../shared/healed-at.ts';
import type { LastingRefusal } from '../../shared/refusal-items.ts';
import { isEmpty, type ObservedQueue, type QueueElement } from './evidence.ts';

const subject = 'dequeue while elements wait';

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
		return misses.map((operation) => ({ subject, operation, message }));
	});
}

/**
 * The last dequeue before a drain, if every node has found nothing and the drain returns elements from before the healing. Delivered
 * newer elements show that these are not merely delayed. Each crashed dequeue may hold the lease of one.
 */
export function skippingDequeuesOf(
	queue: ObservedQueue,
	all: readonly QueueElement[],
	input: CheckerInput,
): readonly LastingRefusal[] {
	const elements = all.filter((one) => one.queue === queue);
	const healedAt = healedAtOf(input);
	const isOld = ({ attempts }: QueueElement): boolean => attempts.some(({ invokedAt }) => invokedAt < healedAt);
	if (!elements.some((one) => !isOld(one) && one.taken[0]?.f === 'dequeue')) return [];
	const takes = elements.filter(isOld).flatMap(({ taken: [take] }) => (take?.f === 'drain' ? take : []));
	return groupOperations(takes, ({ invoked }) => invoked).flatMap((skipped) => {
		const before = queue.dequeues.filter(({ invoked }) => invoked < skipped[0]!.invoked);
		const ofNodes = groupOperations(before, ({ process }) => input.homes?.get(process));
		const operation = before.at(-1);
		const seemsEmpty = operation !== undefined && ofNodes.every((dequeues) => isEmpty(dequeues.at(-1)!));
		if (!seemsEmpty || skipped.length <= queue.crashedDequeues.length) return [];
		const message = `The dequeues delivered newer elements, and found nothing at ${formatSeconds(operation.invokedAt)}. A drain then returned ${countOf(skipped.length, 'element')} from before the last fault.`;
		return { subject, operation, message };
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
