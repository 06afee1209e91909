import {
	type Checker,
	type CheckerResult,
	defineChecker,
	type History,
	UsageError,
} from '../../../harness/model/index.ts';
import { finalCounterForms } from '../../forms/built-in-forms.ts';
import { requireOneObject } from '../../forms/one-object.ts';
import { judgeInForm } from '../../forms/read-forms.ts';
import { AnomalyCollector } from '../../shared/anomaly-collector.ts';
import { allowOptions } from '../../shared/refuse-options.ts';
import { verdictOf } from '../../shared/verdict.ts';
import { evidenceOf } from './evidence.ts';
import { impossibleReads, lossesAfterReads, wrongFinalReads } from './rules.ts';
import { SubsetSums } from './subset-sums.ts';

/**
 * The checker `counter`, for eventually consistent counters. Operations are `add` of an integer, `read`, and
 * `final-read` of one node, after all faults are healed and the system has settled.
 *
 * - `wrong-sum`: a final read is not the sum of all acknowledged additions and any of those with an unknown
 *   outcome. Its kind is `lost-update` if an acknowledged addition is missing.
 * - `impossible-value`: no choice of the additions that had begun gives the value of a read.
 *
 * With the option `durableReads`, an addition that a read has seen must not be lost either.
 */
export const counter: Checker = defineChecker({
	name: 'counter',
	description: 'every final read is the sum of the acknowledged additions, and of any with an unknown result',
	prepare(options) {
		allowOptions('counter', options, ['durableReads']);
		const { durableReads = false } = options;
		if (typeof durableReads !== 'boolean')
			throw new UsageError(
				`Expected the option durableReads of counter to be true or false, got ${JSON.stringify(durableReads)}`,
			);
		return ({ history }) => judgeInForm(finalCounterForms, history, (read) => judge(read, durableReads));
	},
});

function judge(history: History, durableReads: boolean): Omit<CheckerResult, 'millis'> {
	requireOneObject('counter', history);
	const evidence = evidenceOf(history);
	const { additions, finalReads } = evidence;
	const begin = finalReads.reduce((first, { invoked }) => Math.min(first, invoked), Number.POSITIVE_INFINITY);
	const certain = additions.filter(({ type, completed }) => type === 'ok' && completed < begin);
	const uncertain = additions.filter(({ type, completed }) => type !== 'ok' || completed >= begin);
	const total = certain.reduce((sum, { input }) => sum + Number(input), 0);
	const possible = new SubsetSums(uncertain.map(({ input }) => Number(input)));
	const wrong = wrongFinalReads(evidence, total, possible);
	const impossible = impossibleReads(evidence);
	const lost = durableReads && wrong.length + impossible.length === 0 ? lossesAfterReads(evidence) : [];
	const untested =
		certain.length === 0
			? 'nothing was tested: no addition was acknowledged'
			: finalReads.length === 0
				? 'nothing was tested: no final read succeeded'
				: undefined;
	return {
		...verdictOf(AnomalyCollector.of([...wrong, ...impossible, ...lost]), untested),
		statistics: {
			acknowledged: certain.length,
			uncertain: uncertain.length,
			expected: { min: total + possible.min, max: total + possible.max },
			final: Object.fromEntries(finalReads.map(({ input, output }) => [String(input), output])),
			wrongFinalReads: wrong.length,
			impossibleReads: impossible.length,
		},
	};
}
