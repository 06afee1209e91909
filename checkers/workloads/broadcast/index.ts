import {
	type Checker,
	type CheckerParameters,
	type CheckerResult,
	defineChecker,
	type History,
	UsageError,
} from '../../../harness/model/index.ts';
import { countOf } from '../../../harness/model/support/words.ts';
import { broadcastForms } from '../../forms/built-in-forms.ts';
import { meaningOf } from '../../forms/names.ts';
import { requireOneObject } from '../../forms/one-object.ts';
import { judgeInForm } from '../../forms/read-forms.ts';
import { AnomalyCollector } from '../../shared/anomaly-collector.ts';
import { quantilesOf } from '../../shared/quantiles.ts';
import { refuseOptions } from '../../shared/refuse-options.ts';
import { verdictOf } from '../../shared/verdict.ts';
import { duplicatedElement, unexpectedElement } from '../set-full/anomalies.ts';
import { evidenceOf, type SetElement } from '../set-full/elements.ts';
import { outcomeOf } from '../set-full/outcomes.ts';
import { lostElement } from './anomalies.ts';
import { finalReadsOf, lostElementsOf } from './final-reads.ts';

/** The number of listed elements that took longest to reach every node. */
const slowestMax = 8;

const operations = { add: ['broadcast', 'add'], read: ['read', 'final-read'] };

/**
 * The checker `broadcast`: every element that one node received reaches every node. Operations are `broadcast` (or
 * `add`) of one element, `read` of all elements of a node, and `final-read` of one node, after everything is healed
 * and has settled.
 *
 * - `lost-element`: an element was acknowledged or read, and is missing in a final read.
 * - `unexpected-element`: a read contains an element that was never broadcast.
 * - `duplicated-element`: a read lists an element twice. `duplicates: 'allowed'` counts these and accepts them.
 *
 * Statistics show the time until every read contained an element (`visibleAfterMs`), and the messages between nodes for
 * each operation that succeeded (`messagesPerOperation`).
 */
export const broadcast: Checker = defineChecker({
	name: 'broadcast',
	description:
		'every final read contains every element that was acknowledged; how long elements take to reach all nodes',
	prepare(options) {
		const mayRepeat = duplicatesAllowed(options);
		return ({ history, messagesBetweenNodes }) => {
			requireOneObject('broadcast', history, (f) => meaningOf(broadcastForms, f) !== undefined);
			const { statistics, ...judgement } = judgeInForm(broadcastForms, history, (read) => judge(read, mayRepeat));
			const cost = messagesBetweenNodes !== undefined && costOf(messagesBetweenNodes, history);
			return { ...judgement, statistics: { ...statistics, ...cost } };
		};
	},
});

function judge(history: History, allowsDuplicates: boolean): Omit<CheckerResult, 'millis'> {
	const evidence = evidenceOf(history, operations);
	const finalReads = finalReadsOf(evidence);
	const nodeCount = new Set(finalReads.map(({ read }) => read.input)).size;
	const lost = lostElementsOf(evidence, finalReads);
	const duplicated = evidence.elements.filter(({ duplicate }) => duplicate !== undefined);
	const unexpected = evidence.elements.filter((element) => element.unexpected !== undefined);
	const collector = new AnomalyCollector();
	collector.addEach(lost, (one) => lostElement(one, nodeCount));
	collector.addEach(unexpected, unexpectedElement);
	if (!allowsDuplicates) collector.addEach(duplicated, duplicatedElement);
	const acknowledged = evidence.elements.filter(({ add }) => add?.type === 'ok').length;
	const missing =
		acknowledged === 0 ? 'no element was acknowledged' : nodeCount === 0 ? 'no final read succeeded' : undefined;
	const untested = missing === undefined ? undefined : `nothing was tested: ${missing}`;
	return {
		...verdictOf(collector, untested),
		...(duplicated.length > 0 && { remark: `Reads listed ${countOf(duplicated.length, 'element')} more than once.` }),
		statistics: {
			attempted: evidence.elements.filter(({ add }) => add !== undefined).length,
			acknowledged,
			lost: lost.length,
			duplicated: duplicated.length,
			unexpected: unexpected.length,
			nodesReadInTheEnd: nodeCount,
			...latencies(evidence.elements, new Set(lost.map(({ element }) => element))),
		},
	};
}

/**
 * The time from when an element was known until the last read without it began. Elements with such a read are stale.
 */
function latencies(elements: readonly SetElement[], lost: ReadonlySet<SetElement>) {
	const visible = elements.flatMap((element) => {
		const outcome = outcomeOf(element);
		return outcome.kind === 'stable' && !lost.has(element) ? [{ value: element.value, ...outcome }] : [];
	});
	const stale = visible.filter(({ isStale }) => isStale).sort((a, b) => b.latency - a.latency);
	return {
		stale: stale.length,
		slowest: stale.slice(0, slowestMax).map(({ value, latency }) => ({ value, latencyMs: latency / 1e6 })),
		visibleAfterMs: quantilesOf(visible.map(({ latency }) => latency)),
	};
}

function costOf(messages: number, history: History): { readonly messagesPerOperation: number } {
	return { messagesPerOperation: Math.round((messages / Math.max(1, history.count().ok)) * 100) / 100 };
}

function duplicatesAllowed({ duplicates = 'refused', ...unknown }: CheckerParameters): boolean {
	refuseOptions('broadcast', unknown);
	if (duplicates === 'refused' || duplicates === 'allowed') return duplicates === 'allowed';
	throw new UsageError(
		`Expected the option duplicates of broadcast to be refused or allowed, got ${JSON.stringify(duplicates)}`,
	);
}
