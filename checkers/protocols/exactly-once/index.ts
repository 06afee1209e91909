import {
	type Anomaly,
	type Checker,
	type CheckerInput,
	defineChecker,
	isFinalRead,
} from '../../../harness/model/index.ts';
import { formatSeconds } from '../../../harness/model/support/words.ts';
import { requireOneObject } from '../../forms/one-object.ts';
import { AnomalyCollector } from '../../shared/anomaly-collector.ts';
import { verdictOf } from '../../shared/verdict.ts';
import { type ExactlyOnceEvidence, gather } from './evidence.ts';
import { type ExactlyOnceOptions, optionsOf } from './options.ts';
import { brokenRules } from './rules.ts';

/**
 * The checker `exactly-once`: every acknowledged request has finally taken effect, once and completely, or has been
 * compensated. It is for systems that acknowledge first and work later, through messages that may be lost and duplicated:
 * transfers with an outbox, sagas with compensation, job queues. It does not check intermediate states.
 *
 * **Input.** Requests (`transfer`, or the option `operation`), whose argument is an id, or has a field `id`. `ok` is
 * an acknowledgement, `fail` means that the request will never take effect, and after `info` both are correct. An id
 * may be requested several times.
 *
 * And operations `settled-read` (option `read`) after all faults were healed. They return
 *
 * - `{ settled: true, effects: { <id>: [<effect>, …], … }, balances: { <account>: <number>, … } }`: the system has
 *   settled. `effects` has all effects of each id, as often as they were applied. It may list the ids in `stuck` that have
 *   had no effect, although they were requested again after the recovery;
 * - `{ settled: false, waitingFor: <any> }`: the system had not settled after a while. If it has `effects` too, those that are
 *   doubled, unexpected or contradictory count.
 *
 * **Options.**
 *
 * - `outcomes`: the possible outcomes, each a list of effects: `[['debit', 'credit'], ['debit', 'refused',
 *   'refund']]`. The first one is the requested outcome, the others are compensations. For a job queue: `[['done']]`;
 * - `total`: the sum of all `balances`. Without it, and without `balances`, only effects are checked;
 * - `negative: true` allows negative balances;
 * - `repeatable: true` says that the read sends each request again that was not acknowledged, also a failed one. A stuck request is
 *   then invalid, and not only to review;
 * - `settleMs`: the time limit for settling after the last fault is healed, 8 s by default.
 *
 * **Anomalies.**
 *
 * - `lost-effect`: an acknowledged request without any effect;
 * - `doubled-effect`: an effect was applied more than once;
 * - `unexpected-effect`: an effect of a failed request, or without a request;
 * - `half-done`: only some effects of an outcome;
 * - `uncompensated`: the compensation is missing or incomplete;
 * - `contradictory-effects`: both the effects and their compensation;
 * - `not-conserved`: the balances do not match the total, although all effects are correct;
 * - `negative-balance`: in any operation that returns `balances`;
 * - `stuck-request`: no retry of a request has an effect;
 * - `not-settled`: the system had not settled within the limit.
 */
export const exactlyOnce: Checker = defineChecker({
	name: 'exactly-once',
	description: 'after the system has settled, every acknowledged request took effect exactly once, or was compensated',
	prepare(options) {
		const resolved = optionsOf(options);
		return (input) => judge(input, resolved);
	},
});

function judge(input: CheckerInput, options: ExactlyOnceOptions) {
	requireOneObject('exactly-once', input.history);
	const evidence = gather(input, options);
	const { requests, settled } = evidence;
	const ends = [...requests.values()];
	const statistics = {
		promised: ends.filter(({ promisedAt }) => promisedAt !== undefined).length,
		refused: ends.filter(({ mayHappen }) => !mayHappen).length,
		unknown: ends.filter(({ promisedAt, mayHappen }) => promisedAt === undefined && mayHappen).length,
		settledReads: settled.length,
		outcomes: countOutcomes(settled.at(-1)?.effects ?? new Map()),
	};
	const stuck = stuckRequests(evidence);
	const anomalies = [...brokenRules(evidence, options), ...(options.isRepeatable ? stuck : [])];
	const reason = 'The client retries this request, but the system may accept each id only once';
	const toReview = stuck
		.slice(0, 1)
		.map((anomaly) => ({ behavior: anomaly.type, anomaly, reason, count: stuck.length }));
	return {
		...verdictOf(AnomalyCollector.of(anomalies), whyUnknown(evidence, options)),
		...(!options.isRepeatable && toReview.length > 0 && { toReview }),
		...(input.faults.length > 0 && remarkOnLaterRetries(evidence, input)),
		statistics,
	};
}

function stuckRequests({ requests, settled }: ExactlyOnceEvidence): readonly Anomaly[] {
	return settled.flatMap((read) =>
		read.stuck
			.flatMap((id) => requests.get(id) ?? [])
			.filter(({ id }) => !settled.at(-1)!.effects.has(id))
			.map(({ id, asked, invoked }) => ({
				type: 'stuck-request',
				message: `Stuck request: ${asked} got no acknowledgement, and its retries after the recovery had no effect.`,
				operations: [invoked, read.invoked],
				details: { id },
			})),
	);
}

function remarkOnLaterRetries({ settled, healedAt }: ExactlyOnceEvidence, { history }: CheckerInput) {
	const last = settled.at(-1);
	const read = last && history.operation(last.invoked);
	// Any other read has asked the system itself whether it has settled.
	if (read === undefined || !isFinalRead(read.f)) return undefined;
	const watched = formatSeconds(read.completedAt - healedAt);
	return {
		remark: `The effects were watched for ${watched} after the last fault. If a retry can come later, use a longer --recovery.`,
	};
}

function whyUnknown(
	{ settled, unsettled, balances }: ExactlyOnceEvidence,
	{ read, total }: ExactlyOnceOptions,
): string | undefined {
	if (settled.length === 0 && unsettled.length === 0) {
		return `no operation \`${read}\` succeeded, so the effects are unknown`;
	}
	if (settled.length === 0) {
		return `no operation \`${read}\` found the system settled, but they ran too soon after the last fault to prove that it never settles`;
	}
	if (total !== null && !balances.some(({ isSettled }) => isSettled)) {
		return `no operation \`${read}\` returned balances, so their total is unknown`;
	}
	return undefined;
}

/** Counts the combinations of effects: `debit+credit`. */
function countOutcomes(effects: ReadonlyMap<string, readonly string[]>): Readonly<Record<string, number>> {
	const counts = new Map<string, number>();
	for (const list of effects.values()) {
		const name = [...list].sort().join('+');
		counts.set(name, (counts.get(name) ?? 0) + 1);
	}
	return Object.fromEntries(counts);
}
