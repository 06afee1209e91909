import {
	type Checker,
	type CheckerInput,
	type CheckerParameters,
	type CheckerResult,
	defineChecker,
	UsageError,
} from '../../../harness/model/index.ts';
import { totalQueueForms } from '../../forms/built-in-forms.ts';
import { judgeInForm } from '../../forms/read-forms.ts';
import { AnomalyCollector } from '../../shared/anomaly-collector.ts';
import { quantilesOf } from '../../shared/quantiles.ts';
import { refusalItemsOf } from '../../shared/refusal-items.ts';
import { refuseOptions } from '../../shared/refuse-options.ts';
import { verdictOf } from '../../shared/verdict.ts';
import { evidenceOf, type QueueElement } from './evidence.ts';
import {
	duplicatedElement,
	lostAmongMissing,
	lostElement,
	type Missing,
	missingByQueue,
	surplusOf,
	unexpectedElement,
	unexpectedOf,
} from './rules.ts';
import { skippingDequeuesOf, stuckDequeuesOf } from './stuck-dequeues.ts';

/**
 * The checker `total-queue`, after Jepsen's: every enqueued element is dequeued, in any order. Operations are
 * `enqueue`, `dequeue` (nil from an empty queue) and `drain` (all remaining elements, as a list).
 *
 * - `lost-element`: an acknowledged element was never dequeued, although the queue was empty afterwards, and no
 *   crashed dequeue can have taken it. If no operation found the queue empty, the element may still be in it: that is
 *   `unknown`, unless `drained: true` states that the history ends with an empty queue. In a history with drains, only
 *   a drain finds the queue empty.
 * - `duplicated-element`: it was dequeued more often than enqueued. `duplicates: 'allowed'` accepts this for queues
 *   with at-least-once delivery, which Jepsen assumes for every queue.
 * - `unexpected-element`: it was dequeued but never enqueued.
 *
 * It is to review if the dequeues at a node keep missing elements that wait, or if only a drain finds old elements.
 */
export const totalQueue: Checker = defineChecker({
	name: 'total-queue',
	description:
		'every enqueued element is dequeued once or at least once, and nothing else; also measures delivery latency',
	prepare(options) {
		const resolved = resolve(options);
		return (input) =>
			judgeInForm(totalQueueForms, input.history, (read) => judge({ ...input, history: read }, resolved));
	},
});

interface Options {
	readonly duplicatesAllowed: boolean;
	readonly drained: boolean;
}

function judge(input: CheckerInput, { duplicatesAllowed, drained }: Options): Omit<CheckerResult, 'millis'> {
	const evidence = evidenceOf(input.history);
	const { elements } = evidence;
	const missing = missingByQueue(evidence, drained);
	const lost = missing.filter(({ lostMin }) => lostMin > 0);
	const unexpected = elements.map((element) => ({ element, taken: unexpectedOf(element) }));
	const strange = unexpected.filter(({ taken }) => taken.length > 0);
	const duplicated = elements.filter((element) => surplusOf(element) > 0);
	const collector = new AnomalyCollector();
	for (const one of lost) {
		if (one.takers.length > 0) collector.addEach([one], lostAmongMissing);
		else collector.addEach(one.beforeEmpty, (enqueue) => lostElement(enqueue, one.queue));
	}
	if (!duplicatesAllowed) collector.addEach(duplicated, duplicatedElement);
	collector.addEach(strange, ({ element, taken }) => unexpectedElement(element, taken));
	const toReview = refusalItemsOf(
		evidence.queues.flatMap((queue) => [
			...skippingDequeuesOf(queue, elements, input),
			...stuckDequeuesOf(queue, elements, input),
		]),
	);
	const acknowledged = sum(elements, acknowledgedOf);
	return {
		...verdictOf(collector, whyUnknown(missing, acknowledged)),
		...(toReview.length > 0 && { toReview }),
		statistics: {
			attempted: sum(elements, ({ attempts }) => attempts.length),
			acknowledged,
			taken: sum(elements, ({ taken }) => taken.length),
			lost: missing.reduce((total, { lostMin }) => total + lostMin, 0),
			missing: missing.reduce((total, { enqueues }) => total + enqueues.length, 0),
			duplicated: sum(elements, surplusOf),
			unexpected: strange.reduce((total, { taken }) => total + taken.length, 0),
			recovered: sum(elements, recoveredOf),
			visibleAfterMs: quantilesOf(elements.flatMap(latenciesOf)),
		},
	};
}

function whyUnknown(missing: readonly Missing[], acknowledged: number): string | undefined {
	if (acknowledged === 0) return 'nothing was tested: no enqueue was acknowledged';
	const open = missing.find(({ enqueues }) => enqueues.length > 0);
	if (open === undefined) return undefined;
	const { enqueues, beforeEmpty, takers, queue } = open;
	if (beforeEmpty.length < enqueues.length) {
		const many = enqueues.length - beforeEmpty.length;
		const why = queue.hasDrain
			? 'no drain succeeded afterwards'
			: 'no operation found the queue empty afterwards: end the test with a drain';
		return `${many} acknowledged elements were never dequeued, but ${why}`;
	}
	return `${enqueues.length} acknowledged elements were never dequeued, but ${takers.length} dequeues crashed and may have taken them`;
}

function acknowledgedOf({ attempts }: QueueElement): number {
	return attempts.filter(({ type }) => type === 'ok').length;
}

/** The number of dequeued elements whose enqueue had an unknown outcome. */
function recoveredOf(element: QueueElement): number {
	const { attempts, taken } = element;
	return Math.max(0, Math.min(taken.length, attempts.length) - acknowledgedOf(element));
}

/**
 * The time from when an element was known to be in the queue until it was dequeued. Matches the k-th enqueue of a
 * value with its k-th dequeue.
 */
function latenciesOf({ attempts, taken }: QueueElement): number[] {
	const known = attempts.filter(({ type }) => type === 'ok').sort((a, b) => a.completed - b.completed);
	const out = taken.toSorted((a, b) => a.completed - b.completed);
	return known
		.slice(0, out.length)
		.map(({ completedAt }, i) => Math.max(0, (out[i]?.completedAt as number) - completedAt));
}

function sum(elements: readonly QueueElement[], count: (element: QueueElement) => number): number {
	return elements.reduce((total, element) => total + count(element), 0);
}

function resolve({ duplicates = 'refused', drained = false, ...unknown }: CheckerParameters): Options {
	refuseOptions('total-queue', unknown);
	if (duplicates !== 'refused' && duplicates !== 'allowed') {
		throw new UsageError(
			`Expected the option duplicates of total-queue to be refused or allowed, got ${JSON.stringify(duplicates)}`,
		);
	}
	if (typeof drained === 'boolean') return { duplicatesAllowed: duplicates === 'allowed', drained };
	throw new UsageError(
		`Expected the option drained of total-queue to be true or false, got ${JSON.stringify(drained)}`,
	);
}
