import {
	type Anomaly,
	type Checker,
	type CheckerInput,
	type CheckerParameters,
	type CheckerResult,
	defineChecker,
	type History,
	type Operation,
	type ReviewItem,
	UsageError,
} from '../../../harness/model/index.ts';
import { setFullForms } from '../../forms/built-in-forms.ts';
import { judgeInForm } from '../../forms/read-forms.ts';
import { AnomalyCollector } from '../../shared/anomaly-collector.ts';
import { quantilesOf } from '../../shared/quantiles.ts';
import { refuseOptions } from '../../shared/refuse-options.ts';
import { verdictOf } from '../../shared/verdict.ts';
import { duplicatedElement, lostElement, staleElement, unexpectedElement } from './anomalies.ts';
import { deletedElements, mayBeDeleted, resurrectionOf, staleReadOf } from './deletions.ts';
import { evidenceOf, type SetElement, type SetRead } from './elements.ts';
import { firstMissed } from './first-miss.ts';
import { type ElementOutcome, outcomeOf } from './outcomes.ts';

/** The number of listed elements that took longest to appear in all reads. */
const worstMax = 8;

/**
 * The checker `set-full`, after Jepsen's: a grow-only set with `add` of one element and `read` of all. A known
 * element that is missing in all later reads is lost, and so is one that a `final-read` misses. A read must not list
 * an element twice, nor one that was never added. With `linearizable: true`, every read that begins after an element
 * is known must contain it. Without it such an element is stale, and counted.
 * With `linearizable: 'review'` it is also a behavior to review.
 *
 * An element that is added once may also have a `delete`. It must then be absent in the end. A read that has it after the deletion
 * is stale. Without `linearizable`, that is to review if the same node had already removed the element.
 *
 * `unknown` if no element was ever permanently visible, because nothing was tested. Without `linearizable: true`, a
 * loss is `unknown` too if the history has final reads and none has succeeded.
 */
export const setFull: Checker = defineChecker({
	name: 'set-full',
	description:
		'eventually every read contains each added element once, and nothing else; also measures visibility latency',
	prepare(options) {
		const { linearizable } = resolve(options);
		return ({ history, homes }) => judgeInForm(setFullForms, history, (read) => judge(read, homes, linearizable));
	},
});

interface Judged {
	readonly element: SetElement;
	readonly outcome: ElementOutcome;
}

function judge(
	history: History,
	homes: CheckerInput['homes'],
	linearizable: boolean | 'review',
): Omit<CheckerResult, 'millis'> {
	const { elements, reads } = evidenceOf(history);
	const judged = elements.map((element) => ({ element, outcome: outcomeOf(element) }));
	const attempted = judged.filter(({ element }) => element.add !== undefined && !mayBeDeleted(element));
	const stable = attempted.filter(({ outcome }) => outcome.kind === 'stable');
	const lost = attempted.filter(({ outcome }) => outcome.kind === 'lost');
	const stale = stable.filter(({ outcome }) => outcome.kind === 'stable' && outcome.isStale);
	const duplicated = judged.filter(({ element }) => element.duplicate !== undefined);
	const unexpected = judged.filter(({ element }) => element.unexpected !== undefined);
	const missed = firstMissed(
		lost.map(({ element }) => element),
		reads,
	);
	const collector = new AnomalyCollector();
	// If reads may be stale, only the final ones show what is missing for good.
	const lacksEnd = linearizable !== true && hasOnlyFailedFinalReads(history, reads);
	collector.addEach(lacksEnd ? [] : missed, lostElement);
	const deleted = deletedElements(elements, reads);
	const resurrected = deleted.flatMap((one) => resurrectionOf(one) ?? []);
	const replicaOf = ({ process }: Operation) => (linearizable === false ? (homes?.get(process) ?? process) : 'all');
	const staleDeleted = resurrected.length > 0 ? [] : deleted.flatMap((one) => staleReadOf(one, replicaOf) ?? []);
	collector.addEach(lacksEnd ? [] : resurrected, (anomaly) => anomaly);
	collector.addEach(duplicated, ({ element }) => duplicatedElement(element));
	collector.addEach(unexpected, ({ element }) => unexpectedElement(element));
	if (linearizable === true) {
		collector.addEach(byLatency(stale), (one) => staleElement(one.element, latencyOf(one)));
		collector.addEach(staleDeleted, (anomaly) => anomaly);
	}
	const toReview = [
		...(linearizable === 'review' && stale.length > 0 ? [staleReads(stale)] : []),
		...(linearizable !== true && staleDeleted.length > 0 ? [staleReadsOfDeleted(staleDeleted)] : []),
	];
	const nothingRead =
		attempted.length === 0
			? 'nothing was tested: nothing was added'
			: 'nothing was tested: no element was read after it was added';
	const untested = stable.length > 0 ? undefined : nothingRead;
	const isOpen = lacksEnd && missed.length + resurrected.length > 0;
	return {
		...verdictOf(collector, isOpen ? 'the last reads lack a change, and no `final-read` succeeded' : untested),
		...(toReview.length > 0 && { toReview }),
		statistics: {
			attempted: attempted.length,
			acknowledged: attempted.filter(({ element }) => element.add?.type === 'ok').length,
			stable: stable.length,
			lost: lost.length,
			neverRead: attempted.length - stable.length - lost.length,
			stale: stale.length,
			duplicated: duplicated.length,
			unexpected: unexpected.length,
			worstStale: byLatency(stale)
				.slice(0, worstMax)
				.map((one) => ({ value: one.element.value, latencyMs: latencyOf(one) / 1e6 })),
			stableLatencyMs: quantilesOf(stable.map(latencyOf)),
			lostLatencyMs: quantilesOf(lost.map(latencyOf)),
		},
	};
}

function hasOnlyFailedFinalReads(history: History, reads: readonly SetRead[]): boolean {
	return history.columns.functions.includes('final-read') && !reads.some(({ read }) => read.f === 'final-read');
}

function staleReads(stale: readonly Judged[]): ReviewItem {
	const worst = byLatency(stale)[0]!;
	return {
		behavior: 'stale-element',
		anomaly: staleElement(worst.element, latencyOf(worst)),
		reason: 'A service may read from a cache or a replica by design',
		count: stale.length,
	};
}

function staleReadsOfDeleted(anomalies: readonly Anomaly[]): ReviewItem {
	return {
		behavior: 'stale-read of a deleted element',
		anomaly: anomalies[0]!,
		reason: 'A service may read from a cache, from another replica, or from a node that is still recovering',
		count: anomalies.length,
	};
}

function byLatency(judged: readonly Judged[]): Judged[] {
	return judged.toSorted((a, b) => latencyOf(b) - latencyOf(a));
}

function latencyOf({ outcome }: Judged): number {
	return outcome.kind === 'never-read' ? 0 : outcome.latency;
}

function resolve({ linearizable = false, ...unknown }: CheckerParameters): { linearizable: boolean | 'review' } {
	refuseOptions('set-full', unknown);
	if (typeof linearizable === 'boolean' || linearizable === 'review') return { linearizable };
	throw new UsageError(
		`Expected the option linearizable of set-full to be true, false or 'review', got ${JSON.stringify(linearizable)}`,
	);
}
