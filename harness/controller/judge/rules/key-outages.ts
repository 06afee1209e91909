/** After the healing, each key works again, also one that the clients have left behind. */
import { contactsOf } from '../../../model/index.ts';
import type { RecordedRun } from '../../execute/execute.ts';
import {
	groupBy,
	hasFailed,
	isAnswered,
	isServed,
	keyOf,
	kindOnKey,
	type RecoveryAttempt,
} from '../../recover/attempts.ts';
import { endOfStart } from '../../recover/calm-periods.ts';
import type { ProbedOutage } from '../../recover/probe-series.ts';
import { redirectStatusesIn, withRedirect } from '../../recover/shards.ts';
import { attemptsOf, withoutFaults } from '../control-runs.ts';
import type { RunFinding } from '../finding.ts';
import type { RecoveredRun } from './describe-outage.ts';
import { freshStartWith } from './fresh-start.ts';
import { KeyBaseline } from './key-baseline.ts';
import { accuse, findingsOf, hasWaited, isEndless, lasting, partialOutagesOf } from './outages.ts';
import { unlessReplayFails } from './replay.ts';

const checker = 'recovery';

export function keyOutages(run: RecordedRun): readonly RunFinding[] {
	if (!hasWaited(run) || run.recovery.notStarted.size > 0) return [];
	const all = partialOutagesOf('key', run);
	const isRedirect = ({ failed, lastServed }: ProbedOutage): boolean =>
		lastServed !== undefined && failed[0].outcome === 'redirected';
	const failing = all.filter((outage) => !isRedirect(outage));
	return [
		...ofRedirectedKeys(all.filter(isRedirect), run),
		...ofFailingKeys(failing, run),
		...ofStuckKeys(run.recovery.refusedKeys.filter(isEndless), run),
	];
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
		const ofControl = attemptsOf(control);
		const redirects = redirectStatusesIn(ofControl);
		const ofStart = run.attempts.filter(({ to }) => to < startedAt).map((one) => withRedirect(one, redirects));
		const baseline = new KeyBaseline([...ofStart, ...ofControl]);
		const isOfOtherNode = ({ nodes, last }: ProbedOutage): boolean =>
			nodes.length < contactsOf(run.test.program, run.test.nodes).length && redirects.has(last.status);
		const left = suspects.filter((outage) => !isOfOtherNode(outage));
		// A fresh start has little data and one client, so it cannot accuse.
		return beyondUsual(left, baseline, hasFaults && !(control instanceof Error), run);
	};
	const first = run.attempts.find(isServed)!;
	const control = hasFaults ? withoutFaults(run) : freshStartWith(attemptsOnKeys(suspects, first, run), first, run);
	return [{ checker, level: 'open', control, conclude }];
}

function beyondUsual(
	suspects: readonly ProbedOutage[],
	baseline: KeyBaseline,
	mayAccuse: boolean,
	run: RecoveredRun,
): readonly RunFinding[] {
	const isDead = ({ isAwaited, last }: ProbedOutage): boolean => isAwaited && hasFailed(last);
	const endless = suspects.filter((one) => isEndless(one) && (isDead(one) || !baseline.explains(one)));
	const proven = endless.filter((one) => isDead(one) && one.isConfirmed && !baseline.hasFailureOf(one));
	if (proven.length > 0 && mayAccuse) return accuse(proven, run);
	// Two usual failures do not show that the key has failed between them.
	const ended = suspects
		.filter((one) => !isEndless(one))
		.map((one) => (baseline.hasFailureOf(one) ? one : sinceFirstFailure(one, run)));
	const stuck = suspects.filter((one) => isEndless(one) && !endless.includes(one));
	return [
		...endless.map((outage) => lasting(outage, doubtAbout(outage), run)),
		...(mayAccuse ? ofStuckKeys(stuck, run) : []),
		...findingsOf(ended, run),
	];
}

/** Retries have not ended the failures of these keys. They are reported unless the clients' own requests cause them. */
function ofStuckKeys(all: readonly ProbedOutage[], run: RecoveredRun): readonly RunFinding[] {
	return unlessReplayFails(all, (outage) => lasting(outage, doubtAbout(outage), run), run);
}

function attemptsOnKeys(
	outages: readonly ProbedOutage[],
	after: RecoveryAttempt,
	run: RecordedRun,
): readonly RecoveryAttempt[] {
	const keys = new Set(outages.map(({ failed }) => keyOf(failed[0])));
	return run.attempts.filter((one) => one.invoked > after.invoked && keys.has(keyOf(one)));
}

/**
 * The outage from its first failure on, if a probe has seen it too. That needs a control run, which shows whether two such failures
 * may be unrelated.
 */
function sinceFirstFailure(outage: ProbedOutage, { recovery, faults }: RecoveredRun): ProbedOutage {
	if (!outage.isConfirmed || faults.length === 0) return outage;
	return { ...outage, from: Math.max(recovery.from, outage.failed[0].from) };
}

function doubtAbout({ failed, isAwaited, isConfirmed, lastServed, last }: ProbedOutage): string {
	if (isAnswered(last)) return 'The key may have stayed locked, or the system may refuse these requests on purpose';
	if (!isConfirmed)
		return "The system may only have rejected the probes as duplicates. If so, return `outcome: 'refused'` from the client";
	if (failed[0].key === undefined)
		return 'Some requests fail in this way without faults too, but retries have not helped these';
	if (isAwaited) return 'Other keys work, and the system may fail these requests on purpose';
	return lastServed
		? 'The key still answers an earlier request, so the failures may depend on the input'
		: 'The run has not waited for this key, because this operation had never worked on it, or fails at only one node';
}
