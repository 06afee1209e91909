/** After the healing, each key works again, also one that the clients have left behind. */
import { contactsOf } from '../../../model/index.ts';
import type { RecordedRun } from '../../execute/execute.ts';
import type { RunSpec } from '../../plan/run-spec.ts';
import {
	codeOf,
	groupBy,
	hasFailed,
	hasNoReply,
	isAnswered,
	isServed,
	keyStreamsOf,
	kindOnKey,
	onWorkingKeys,
	type RecoveryAttempt,
	type SomeAttempts,
} from '../../recover/attempts.ts';
import { isOrdinaryOnKey } from '../../recover/baseline.ts';
import { endOfStart } from '../../recover/calm-periods.ts';
import type { ProbedOutage } from '../../recover/probe-series.ts';
import { redirectStatusesIn, withRedirect } from '../../recover/shards.ts';
import { withoutFaults } from '../control-runs.ts';
import type { RunFinding } from '../finding.ts';
import type { RecoveredRun } from './describe-outage.ts';
import { freshStartWith } from './fresh-start.ts';
import { accuse, findingsOf, hasWaited, isEndless, lasting, partialOutagesOf } from './outages.ts';

export function keyOutages(run: RecordedRun): readonly RunFinding[] {
	if (!hasWaited(run) || run.recovery.notStarted.size > 0) return [];
	const all = partialOutagesOf('key', run);
	const isRedirect = ({ failed, lastServed }: ProbedOutage): boolean =>
		lastServed !== undefined && failed[0].outcome === 'redirected';
	const failing = all.filter((outage) => !isRedirect(outage));
	return [...ofRedirectedKeys(all.filter(isRedirect), run), ...ofFailingKeys(failing, run)];
}

/** A key that all nodes redirect is lost if redirects name another node. In other systems it may have been renamed. */
function ofRedirectedKeys(all: readonly ProbedOutage[], run: RecoveredRun): readonly RunFinding[] {
	if (all.length === 0) return [];
	const namesNodes = groupBy(run.attempts, kindOnKey).some(isAnsweredAfterRedirect);
	const doubtful = all.filter((outage) => isEndless(outage) && !(namesNodes && outage.isAwaited));
	const certain = all.filter((outage) => !doubtful.includes(outage));
	const reason = 'All nodes redirect a key that they had served, but it may have been renamed';
	return [...findingsOf(certain, run), ...doubtful.map((outage) => lasting(outage, reason, run))];
}

function isAnsweredAfterRedirect(ofKey: readonly RecoveryAttempt[]): boolean {
	const answeredUntil = ofKey.findLastIndex(isAnswered) + 1;
	return ofKey.slice(0, answeredUntil).some(({ outcome }) => outcome === 'redirected');
}

/** A control run shows which failures the clients alone cause. A fresh start is short, so the start of the run is added to it. */
function ofFailingKeys(all: readonly ProbedOutage[], run: RecoveredRun): readonly RunFinding[] {
	const suspects = all.filter((one) => isEndless(one) || findingsOf([sinceFirstFailure(one, run)], run).length > 0);
	if (suspects.length === 0) return [];
	const hasFaults = run.faults.length > 0;
	const startedAt = hasFaults ? 0 : endOfStart(run.attempts, run.faults);
	const conclude = (control: RecordedRun | Error): readonly RunFinding[] => {
		const ofControl = control instanceof Error ? [] : control.attempts;
		const redirects = redirectStatusesIn(ofControl);
		const ofStart = run.attempts.filter(({ to }) => to < startedAt).map((one) => withRedirect(one, redirects));
		const usual = [...ofStart, ...ofControl];
		const isOfOtherNode = ({ nodes, last }: ProbedOutage): boolean =>
			nodes.length < contactsOf(run.test.program, run.test.nodes).length && redirects.has(last.status);
		const left = suspects.filter((outage) => !isOfOtherNode(outage));
		// A fresh start has little data and one client, so it cannot accuse.
		return beyondUsual(left, usual, hasFaults && !(control instanceof Error), run);
	};
	return [
		{
			checker: 'recovery',
			level: 'open',
			control: hasFaults ? withoutFaults(run) : freshStartOf(suspects, run),
			conclude,
		},
	];
}

/** It gets all operations on these keys. */
function freshStartOf(outages: readonly ProbedOutage[], run: RecordedRun): RunSpec {
	const keys = new Set(outages.map(({ failed }) => JSON.stringify(failed[0].key)));
	const first = run.attempts.find(isServed)!;
	const ofKeys = run.attempts.filter(({ key, invoked }) => invoked > first.invoked && keys.has(JSON.stringify(key)));
	return freshStartWith(ofKeys, first, run);
}

function beyondUsual(
	suspects: readonly ProbedOutage[],
	usual: readonly RecoveryAttempt[],
	mayAccuse: boolean,
	run: RecoveredRun,
): readonly RunFinding[] {
	const working = onWorkingKeys(usual);
	// A redirection that another node has answered explains no key that all nodes fail.
	const failures = usual.filter((one) => one.outcome !== 'redirected' || !working.has(one));
	const ofWorkingKeys = failures.filter((one) => working.has(one));
	const isUsual = (outage: ProbedOutage): boolean =>
		(outage.isAwaited ? ofWorkingKeys : failures).some(failsLike(outage));
	// Failures that come and go explain no key that gets nothing else.
	const isExplained = (outage: ProbedOutage): boolean =>
		isUsual(outage) && isOrdinaryOnKey(outage.failed.length, comparableWith(outage, usual), failsLike(outage));
	const isDead = ({ isAwaited, last }: ProbedOutage): boolean => isAwaited && hasFailed(last);
	const endless = suspects.filter((one) => isEndless(one) && (isDead(one) || !isExplained(one)));
	const proven = endless.filter((one) => isDead(one) && one.isConfirmed && !isUsual(one));
	if (proven.length > 0 && mayAccuse) return accuse(proven, run);
	// Two usual failures do not show that the key has failed between them.
	const ended = suspects
		.filter((one) => !isEndless(one))
		.map((one) => (isUsual(one) ? one : sinceFirstFailure(one, run)));
	const served = new Set(usual.filter(isServed).map(kindOnKey));
	const unusable = suspects
		.filter((one) => isEndless(one) && one.hasNeverWorked && one.isConfirmed && !endless.includes(one))
		.filter(({ failed }) => served.has(kindOnKey(failed.at(-1)!)));
	return [
		...endless.map((outage) => lasting(outage, doubtAbout(outage), run)),
		...(mayAccuse ? byFreshStart(unusable, run) : []),
		...findingsOf(ended, run),
	];
}

/** These keys work without faults. Their errors look ordinary but outlast all retries, so only the input of the request can explain them. */
function byFreshStart(outages: readonly ProbedOutage[], run: RecoveredRun): readonly RunFinding[] {
	if (outages.length === 0) return [];
	const requests = outages.map(({ failed }) => failed.at(-1)!);
	// An ordinary error may hit one of the two.
	const probes = [...requests, ...requests];
	const conclude = (control: RecordedRun | Error): readonly RunFinding[] => {
		const answers = control instanceof Error ? requests : control.attempts.slice(-probes.length).filter(isServed);
		const served = new Set(answers.map(kindOnKey));
		return outages
			.filter(({ failed }) => served.has(kindOnKey(failed.at(-1)!)))
			.map((outage) => lasting(outage, doubtAbout(outage), run));
	};
	const like =
		run.attempts.find((one) => isServed(one) && one.kind === requests[0]!.kind) ?? run.attempts.find(isServed)!;
	return [{ checker: 'recovery', level: 'open', control: freshStartWith(probes, like, run), conclude }];
}

/**
 * The attempts of its kinds, as those of one kind. Nodes that never serve a working key explain only that one node fails a key which
 * not all nodes serve.
 */
function comparableWith(
	{ kind, failed, nodes }: ProbedOutage,
	usual: readonly RecoveryAttempt[],
): readonly RecoveryAttempt[] {
	const kinds = new Set(failed.map((one) => one.kind));
	const ofKinds = usual.filter((one) => kinds.has(one.kind)).map((one) => ({ ...one, kind }));
	const nodesOf = (attempts: readonly RecoveryAttempt[]): number => groupBy(attempts, ({ node }) => node).length;
	const ofKey = ofKinds.filter((one) => kindOnKey(one) === kindOnKey(failed[0]));
	if (nodes.length === 1 && nodesOf(ofKey.filter(isServed)) < nodesOf(ofKinds)) return ofKinds;
	const served = new Set(ofKinds.filter(isServed).map(kindOnKey));
	const isOfOtherNode = (stream: SomeAttempts): boolean => served.has(kindOnKey(stream[0])) && !stream.some(isServed);
	const foreign = new Set(keyStreamsOf(ofKinds).filter(isOfOtherNode).flat());
	return ofKinds.filter((one) => !foreign.has(one));
}

function failsLike({ kind, failed: [first], last }: ProbedOutage): (attempt: RecoveryAttempt) => boolean {
	// A fault may have swallowed the reply, so that only the probes show how the key fails.
	const code = codeOf(hasNoReply(first) ? last : first);
	return (one) => one.kind === kind && codeOf(one) === code;
}

/**
 * The outage from its first failure on, if a probe has seen it too. That needs a control run, which shows whether two such failures
 * may be unrelated.
 */
function sinceFirstFailure(outage: ProbedOutage, { recovery, faults }: RecoveredRun): ProbedOutage {
	if (!outage.isConfirmed || faults.length === 0) return outage;
	return { ...outage, from: Math.max(recovery.from, outage.failed[0].from) };
}

function doubtAbout({ isAwaited, isConfirmed, lastServed, last }: ProbedOutage): string {
	if (!isConfirmed)
		return "The system may only have rejected the probes as duplicates. If so, return `outcome: 'refused'` from the client";
	if (isAnswered(last)) return 'The key may have stayed locked, or the system may refuse these requests on purpose';
	if (isAwaited) return 'Other keys work, and the system may fail these requests on purpose';
	return lastServed
		? 'The key still answers an earlier request, so the failures may depend on the input'
		: 'The run has not waited for this key, because this operation had never worked on it, or fails at only one node';
}
