import { nameFaults } from '../../explain/describe-fault.ts';
import {
	type Anomaly,
	behaviorName,
	type CheckerResult,
	type NodeId,
	type ReviewItem,
	restartedBy,
	slowRecovery,
} from '../../model/index.ts';
import { countOf, formatSeconds, listOf } from '../../model/support/words.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import { symptomOf } from '../recover/attempts.ts';
import type { RecoveryOutcome } from '../recover/await-recovery.ts';
import type { OperationOutage } from '../recover/operation-outages.ts';
import type { HistoryAndFaults } from '../recover/outage.ts';
import { frequentErrors } from './answers/frequent-errors.ts';
import { isServerError } from './answers/refusals.ts';
import { type Results, unknown } from './check.ts';
import { judgeProgram } from './judge-programs.ts';
import { nodesWithTellingLogs } from './telling-logs.ts';

/** The maximum numbers of logs and of operations in an anomaly. */
const logsMax = 3;
const operationsMax = 3;

/** The result of a run whose servers were not ready in time after an injection, unless the wait for a recovery decides. */
export const startedLate: CheckerResult = unknown(
	'the system came up too late after a fault in its first start, so no operation was run',
);

/** The result of a run with `--steps` that has skipped its last steps, unless the wait for a recovery decides. */
export const endedEarly: CheckerResult = unknown(
	'the system recovered only after the run had given up its remaining steps. Use --time instead of --steps',
);

/**
 * Converts the wait for a recovery to the result `recovery` of the verdict. It is absent if the system recovered in time.
 *
 * @param others the results of the history's checkers
 */
export function judgeRecovery(
	recoveryOutcome: RecoveryOutcome | undefined,
	test: PreparedTest,
	recorded: HistoryAndFaults,
	others: Results,
): { readonly recovery?: CheckerResult } {
	// A client that contradicts its requests proves nothing.
	if (recoveryOutcome === undefined || others['client-answers'] !== undefined) return {};
	const { end } = recoveryOutcome;
	if (typeof end === 'object') return { recovery: judgeProgram(end, recorded.faults) };
	if (end === 'recovered') return judgeLate(recoveryOutcome, test, recorded, others);
	if (end === 'limit' && recoveryOutcome.notStarted.size === 0 && others['progress']?.valid === false) return {};
	return { recovery: judgeBroken(recoveryOutcome, test, recorded) };
}

function judgeLate(
	{ outage, failedUntil, endedAt, restarted }: RecoveryOutcome,
	test: PreparedTest,
	{ history, faults }: HistoryAndFaults,
	others: Results,
): { readonly recovery?: CheckerResult } {
	const { found, foundFrom, healedAt } = outage;
	const neededMs = (endedAt - healedAt) / 1e6;
	const failed = invocationsOf(found);
	const cause = causeOf(faults.filter(({ type }) => type === 'inject').slice(-1), test);
	const anomalyOf = (symptom: string): Anomaly => ({
		type: 'no-progress',
		message: `${symptom}${failed.length > 0 ? `: ${frequentErrors(history, failed)}` : ''}. ${cause}`,
		operations: failed.slice(0, operationsMax),
		at: { timeNanos: foundFrom },
	});
	if (restarted.length > 0) {
		const symptom = `The system recovered only after Faultline had restarted ${listOf(restarted)} once more, at ${formatSeconds(endedAt)}`;
		const reason = 'An operator or a liveness probe may be meant to do that';
		const behavior = behaviorName(`recovery by a further restart of ${rolesOf(restarted)}`);
		return { recovery: toReview({ behavior, anomaly: anomalyOf(symptom), reason, count: 1 }) };
	}
	if (found.length === 0) return {};
	const symptom = `${kindsOf(found)} worked again only after the clients had stopped, within ${formatSeconds(neededMs * 1e6)} of the healing`;
	if (failedUntil - foundFrom > test.expectedRecoveryMs * 1e6)
		return { recovery: toReview(slowRecovery(neededMs, anomalyOf(symptom))) };
	if (![others['answers'], others['progress']].some((result) => result?.valid === 'unknown')) return {};
	return {
		recovery: unknown(`${symptom}. To test the recovered system, use --recovery ${Math.ceil(neededMs / 1000) + 2}s`),
	};
}

function judgeBroken(recoveryOutcome: RecoveryOutcome, test: PreparedTest, recorded: HistoryAndFaults): CheckerResult {
	const { outage, notStarted, endedAt } = recoveryOutcome;
	if (notStarted.size > 0)
		return invalid([...notStarted.keys()].map((node) => failedStart(node, recoveryOutcome, test, recorded)));
	const { confirmed, outages } = outage;
	if (confirmed.length === 0)
		return unknown(`${kindsOf(outages)} still failed at ${formatSeconds(endedAt)}, but with other errors than before`);
	const anomaly = noRecovery(recoveryOutcome, test, recorded);
	const isBroken = confirmed.some(({ failed }) => failed.some(({ error = '' }) => isServerError(error)));
	if (isBroken || recorded.faults.length > 0 || test.checks.some(({ name }) => name === 'progress'))
		return invalid([anomaly]);
	const [{ kind, failed }] = confirmed as [OperationOutage];
	const behavior = behaviorName(`errors of ${kind} without end: ${symptomOf(failed.at(-1)!.error!)}`);
	const reason = 'There was no fault, and a system may refuse operations for good, for example at a quota';
	return toReview({ behavior, anomaly, reason, count: 1 });
}

function failedStart(
	node: NodeId,
	recoveryOutcome: RecoveryOutcome,
	test: PreparedTest,
	{ faults }: HistoryAndFaults,
): Anomaly {
	const { outage, notStarted, brokenUntil } = recoveryOutcome;
	const hitsNode = (event: HistoryAndFaults['faults'][number]): boolean =>
		event.type === 'inject' && restartedBy(event).includes(node);
	const sinceServed = outage.suspects.filter(hitsNode);
	const last = faults.findLast(hitsNode) ?? faults.findLast(({ type }) => type === 'inject');
	const causes = sinceServed.length > 0 ? sinceServed : last === undefined ? [] : [last];
	const attempts =
		`did not come up in ${countOf(notStarted.get(node) ?? 1, 'start')}, within ${formatSeconds(brokenUntil - outage.healedAt)} without faults.` +
		`${limitOf(recoveryOutcome, test)}${logsOf([node], recoveryOutcome)}`;
	const message = `${node} started without faults, and did not start again after ${nameFaults(causes, test.nodes)}. It ${attempts}`;
	// A node that is only slower than the limit may still start.
	const type = recoveryOutcome.end === 'limit' && (notStarted.get(node) ?? 0) < 3 ? 'no-progress' : 'failed-start';
	return { type, message, summary: `${node} ${attempts}`, operations: [], at: { timeNanos: outage.healedAt, node } };
}

function noRecovery(
	recoveryOutcome: RecoveryOutcome,
	test: PreparedTest,
	{ history, faults }: HistoryAndFaults,
): Anomaly {
	const { outage, end, brokenUntil, restarted } = recoveryOutcome;
	const { confirmed, suspects, from } = outage;
	const failed = invocationsOf(confirmed);
	const causes = suspects.length > 0 ? suspects : faults.filter(({ type }) => type === 'inject').slice(-1);
	const symptom =
		`${kindsOf(confirmed)} ${confirmed.some(({ hasWorked }) => hasWorked) ? 'had worked, and then' : 'worked without faults, but here'} failed for ${formatSeconds(brokenUntil - from)} without an active fault` +
		`${restarted.length > 0 ? `, also after three starts of ${listOf(restarted)}` : ''}: ${frequentErrors(history, failed)}.`;
	const rest =
		limitOf(recoveryOutcome, test) + logsOf(nodesWithTellingLogs(outage, recoveryOutcome.logs), recoveryOutcome);
	const message = `${symptom} ${causeOf(causes, test)}${rest}`;
	const summary = symptom + rest;
	const type = end === 'limit' ? 'no-progress' : 'no-recovery';
	return { type, message, summary, operations: failed.slice(0, operationsMax), at: { timeNanos: from } };
}

/** A sentence about the faults before an outage. */
export function causeOf(faults: HistoryAndFaults['faults'], { nodes }: PreparedTest): string {
	return faults.length > 0 ? `It began with ${nameFaults(faults, nodes)}.` : 'There was no fault.';
}

function invocationsOf(outages: readonly OperationOutage[]): readonly number[] {
	return outages.flatMap(({ failed }) => failed.map(({ invoked }) => invoked)).toSorted((a, b) => a - b);
}

/** `api` for `api-1` and `api-2`. */
function rolesOf(nodes: readonly NodeId[]): string {
	return listOf([...new Set(nodes.map((node) => (/^n\d+$/.test(node) ? 'a node' : node.replace(/-\d+$/, ''))))]);
}

function limitOf({ end }: RecoveryOutcome, { recoveryLimitMs = 0 }: PreparedTest): string {
	return end === 'limit' ? ` The limit is ${formatSeconds(recoveryLimitMs * 1e6)}.` : '';
}

function logsOf(nodes: readonly NodeId[], { logs }: RecoveryOutcome): string {
	const tails = nodes.slice(0, logsMax).map((node) => {
		const lines = logs.get(node) ?? [];
		return lines.length === 0
			? `\nThe log of ${node} is empty.`
			: `\nThe end of the log of ${node}:\n${lines.join('\n')}`;
	});
	return tails.join('');
}

function kindsOf(outages: readonly OperationOutage[]): string {
	return listOf(outages.map(({ kind }) => `\`${kind}\``));
}

function invalid(anomalies: readonly Anomaly[]): CheckerResult {
	return { valid: false, anomalies, millis: 0 };
}

function toReview(item: ReviewItem): CheckerResult {
	return { valid: true, anomalies: [], toReview: [item], millis: 0 };
}
