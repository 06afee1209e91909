/**
 * After the healing, each node starts again, and the system serves as it does without faults. What every node of a role serves there,
 * each must serve again. What only some serve, some node must serve.
 */
import { type Anomaly, contactsOf, lessonsIn } from '../../../model/index.ts';
import { listOf } from '../../../model/support/words.ts';
import { expectedRecoveryMsOf } from '../../drive/deadline.ts';
import type { RecordedRun } from '../../execute/execute.ts';
import type { StandbyCodes } from '../../plan/run-spec.ts';
import {
	betweenAnswers,
	codeOf,
	groupBy,
	hasFailed,
	isAnswered,
	isServed,
	isTurnedAway,
	kindAtNode,
	mayBeRefusal,
	type RecoveryAttempt,
	symptomOf,
} from '../../recover/attempts.ts';
import type { RecoveryFacts } from '../../recover/await-recovery.ts';
import { isOrdinarySeries } from '../../recover/baseline.ts';
import { answersAtEveryNode, attemptsOfRole } from '../../recover/outages.ts';
import type { ProbedOutage } from '../../recover/probe-series.ts';
import { mayBeRedirect, shardCodesIn } from '../../recover/shards.ts';
import { attemptsOf, isRepeatable, sharedControlRun, withFurtherProbes, withoutFaults } from '../control-runs.ts';
import { invalid, type RuleContext, type RunFinding, toReview, unknown } from '../finding.ts';
import { roleNameOf } from './describe-exit.ts';
import { failedStart, lateRecovery, lateStart, noRecovery, type RecoveredRun } from './describe-outage.ts';
import { unlessOnlyDuplicatesFail } from './duplicates.ts';
import { ifItStartsWithoutFaults } from './exits.ts';
import { freshStartWith, sinceFirstServed } from './fresh-start.ts';
import { late } from './late.ts';
import { unlessReplayFails } from './replay.ts';

const checker = 'recovery';
/** Fewer failures that may be refusals prove nothing: the probes only repeat the same requests. */
const refusalsMin = 3;

/** Each node comes up again, and in time. */
export function starts(run: RecordedRun): readonly RunFinding[] {
	if (!hasWaited(run)) return [];
	const { notStarted, startingUntil, from, restarted } = run.recovery;
	if (notStarted.size > 0) {
		const findings = [...notStarted.keys()].map((node) => invalid(checker, failedStart(node, run)));
		return ifItStartsWithoutFaults(checker, findings, run);
	}
	// An outage tells more about the same wait.
	const [node, seenAt = from] = [...startingUntil].sort((a, b) => b[1] - a[1])[0] ?? [];
	if (node === undefined) return [];
	const outlastsStart = (one: ProbedOutage): boolean =>
		one.seenAt >= seenAt && (one.scope === 'cluster' || (one.isAwaited && restarted.includes(node)));
	if (run.recovery.outages.some(outlastsStart)) return [];
	return ifTooLong({ from, seenAt, endedAt: seenAt }, restarted.includes(node), lateStart(node, seenAt, run), run);
}

/** Each kind of operation works again, and in time. A node that has not come up is the better explanation. */
export function outages(run: RecordedRun, context: RuleContext): readonly RunFinding[] {
	if (!hasWaited(run) || run.recovery.notStarted.size > 0) return [];
	const ofCluster = run.recovery.outages.filter(({ scope }) => scope === 'cluster');
	return [...findingsOf(ofCluster, run), ...ofSingleNodes(run, context)];
}

export function hasWaited(run: RecordedRun): run is RecoveredRun {
	return run.recovery !== undefined;
}

export function isEndless({ endedAt }: ProbedOutage): boolean {
	return endedAt === undefined;
}

export function findingsOf(all: readonly ProbedOutage[], run: RecoveredRun): readonly RunFinding[] {
	const ended = all.filter((outage) => !isEndless(outage));
	const [longest] = ended.toSorted((a, b) => b.seenAt - b.from - (a.seenAt - a.from));
	const neededRestart = ended.some(({ endedAt }) => endedAt! > (run.recovery.restartedAt ?? Number.POSITIVE_INFINITY));
	return [
		...ofEndless(all.filter(isEndless), run),
		...(longest ? ifTooLong(longest, neededRestart, lateRecovery(ended, run), run) : []),
	];
}

function ifTooLong(
	{ from, seenAt, endedAt = seenAt }: Pick<ProbedOutage, 'from' | 'seenAt' | 'endedAt'>,
	neededRestart: boolean,
	anomaly: Anomaly,
	{ test, faults, recovery }: RecoveredRun,
): readonly RunFinding[] {
	if (neededRestart) {
		const roles = new Set(recovery.restarted.map((node) => roleNameOf(test.program, node)));
		const reason = `Faultline had restarted ${listOf(recovery.restarted)} once more. An operator or a liveness probe may be meant to do that`;
		return [toReview(checker, { behavior: `recovery by a further restart of ${listOf([...roles])}`, anomaly, reason })];
	}
	const waited = { unmetMs: (seenAt - from) / 1e6, tookMs: (endedAt - from) / 1e6, unmetSince: from };
	if (waited.unmetMs > (test.options.recoveryLimitMs ?? Number.POSITIVE_INFINITY)) return [invalid(checker, anomaly)];
	return waited.unmetMs > expectedRecoveryMsOf({ test, faults }) ? [late(checker, 'recovery', waited, anomaly)] : [];
}

/** A node may be a standby. One run without faults, which all seeds share, shows whether the system has such nodes. */
function ofSingleNodes(run: RecoveredRun, context: RuleContext): readonly RunFinding[] {
	const suspects = partialOutagesOf('node', run).filter((outage) => findingsOf([outage], run).length > 0);
	if (suspects.length === 0 || run.faults.length === 0) return findingsOf(suspects, run);
	const conclude = (standard: RecordedRun | Error): readonly RunFinding[] => {
		const standby = standard instanceof Error ? {} : standbyCodesIn(standard, suspects);
		const left = suspects.filter(({ failed, last }) => !standby[kindAtNode(failed[0])]?.includes(codeOf(last)));
		const findings = byStandard(left, standby, run);
		if (left.every((outage) => outage.isAwaited || !isEndless(outage)) || !isRepeatable(run)) return findings;
		const afterWait = (again: RecordedRun) =>
			hasWaited(again) ? byStandard(partialOutagesOf('node', again), standby, again) : findings;
		return [withFurtherProbes(run, { standby }, afterWait, findings)];
	};
	return [{ checker, level: 'open', control: sharedControlRun(run, context), conclude }];
}

/** An outage of the whole cluster that never ends includes those of its nodes and keys. */
export function partialOutagesOf(part: 'node' | 'key', { recovery }: RecoveredRun): readonly ProbedOutage[] {
	const down = recovery.outages.filter((one) => one.scope === 'cluster' && isEndless(one)).map(({ kind }) => kind);
	return recovery.outages.filter(({ scope, kind }) => scope === part && !down.includes(kind));
}

/** It has no entry for a kind that the run without faults has never answered. */
function standbyCodesIn({ attempts, test }: RecordedRun, suspects: readonly ProbedOutage[]): StandbyCodes {
	const entries = suspects.flatMap(({ kind, failed: [first] }) => {
		const ofKind = attempts.filter((one) => one.kind === kind);
		if (!ofKind.some(isAnswered)) return [];
		const ofRole = attemptsOfRole(ofKind.slice(ofKind.findIndex(isAnswered)), first.node, test);
		const codes = answersAtEveryNode(ofRole) ? [] : [...new Set(ofRole.filter(hasFailed).map(codeOf))];
		return [[kindAtNode(first), codes] as const];
	});
	return Object.fromEntries(entries);
}

function byStandard(
	suspects: readonly ProbedOutage[],
	standby: StandbyCodes,
	run: RecoveredRun,
): readonly RunFinding[] {
	const certain: ProbedOutage[] = [];
	const doubtful: RunFinding[] = [];
	for (const outage of suspects) {
		const doubt = isEndless(outage) ? doubtAbout(outage, standby, run) : undefined;
		if (doubt === undefined) certain.push(outage);
		else doubtful.push(lasting(outage, doubt, run));
	}
	return [...findingsOf(certain, run), ...doubtful];
}

/** Why a node that never serves again may be right. */
function doubtAbout(
	{ kind, failed, last, isAwaited }: ProbedOutage,
	standby: StandbyCodes,
	run: RecordedRun,
): string | undefined {
	if (standby[kindAtNode(failed[0])]?.length)
		return 'Without faults only some nodes serve it, but the others do not fail in this way';
	if (!isAwaited) return 'The run has not waited for this node, because it might have been a standby';
	const working = betweenAnswers(run.attempts.filter((one) => one.kind === kind));
	if (last.outcome === 'redirected' && working.some(({ outcome }) => outcome === 'redirected'))
		return 'Working nodes redirect some requests too, and other nodes may have taken over its shards';
	return undefined;
}

function ofEndless(all: readonly ProbedOutage[], run: RecoveredRun): readonly RunFinding[] {
	const confirmed = all.filter(({ isConfirmed }) => isConfirmed);
	const reason = 'The probes then failed with another error, so the system may only reject repeated operations';
	const unconfirmed = all.filter(({ isConfirmed }) => !isConfirmed).map((outage) => lasting(outage, reason, run));
	if (confirmed.length === 0) return unconfirmed;
	const isDown = ({ lastServed, last }: ProbedOutage): boolean => lastServed !== undefined && isTurnedAway(last);
	if (confirmed.some(isDown)) return accuse(confirmed, run);
	if (run.faults.length === 0) return [...byControlRun(confirmed, run, run), ...unconfirmed];
	const conclude = (control: RecordedRun | Error): readonly RunFinding[] => {
		if (!(control instanceof Error)) return byControlRun(confirmed, control, run);
		return confirmed.map((outage) => lasting(outage, 'The run without faults has ended with an error', run));
	};
	return [{ checker, level: 'open', control: withoutFaults(run), conclude }, ...unconfirmed];
}

/** An error may belong to the requests that happened to come last, and a failure without an outcome may be a refusal. */
function byControlRun(all: readonly ProbedOutage[], control: RecordedRun, run: RecoveredRun): readonly RunFinding[] {
	const proven: ProbedOutage[] = [];
	const others: RunFinding[] = [];
	for (const outage of all) {
		const { kind, failed, last, lastServed } = outage;
		const usual = control.attempts.filter((one) => one.kind === kind);
		const sinceAnswer = groupBy(usual, kindAtNode).flatMap((stream) =>
			stream.some(isAnswered) ? stream.slice(stream.findIndex(isAnswered)) : [],
		);
		const isUsual = last.outcome === undefined && sinceAnswer.some((one) => codeOf(one) === codeOf(last));
		if (isOrdinarySeries(failed, betweenAnswers(usual))) {
			const reason = 'Some requests fail in this way without faults too, but a replay does not fail these';
			others.push(...unlessReplayFails([outage], (one) => lasting(one, reason, run), run));
		} else if (lastServed === undefined && !usual.some(isServed))
			others.push(
				unknown(checker, `no \`${kind}\` succeeded after the fault, but none succeeds without faults either`),
			);
		else if (isUsual || (mayBeRefusal(last) && failed.length < refusalsMin))
			others.push(
				lasting(
					outage,
					'A system may refuse operations for good, for example at a quota. Return an `outcome` from the client to tell refusals from errors',
					run,
				),
			);
		else proven.push(outage);
	}
	if (proven.length === 0) return others;
	const needsFault = !proven.every((outage) => endsAlike(outage, control));
	return [...(needsFault ? accuse(proven, run) : unlessInputsCauseIt(proven, run)), ...others];
}

/** The inputs of a workload may outgrow a limit. A fresh start then fails the latest ones too, and still answers an earlier one. */
function unlessInputsCauseIt(proven: readonly ProbedOutage[], run: RecoveredRun): readonly RunFinding[] {
	return proven.flatMap((outage): readonly RunFinding[] => {
		const { failed, lastServed, last } = outage;
		const accused = accuse(proven, run, false);
		if (lastServed === undefined) return accused;
		const conclude = (control: RecordedRun | Error): readonly RunFinding[] => {
			const [latest, earlier] = control instanceof Error ? [] : sinceFirstServed(lastServed, control).slice(-2);
			if (latest === undefined || earlier === undefined || codeOf(latest) !== codeOf(last) || hasFailed(earlier))
				return accused;
			return [lasting(outage, 'A fresh start fails the same operations, so their inputs may exceed a limit', run)];
		};
		return [
			{ checker, level: 'open', control: freshStartWith([failed.at(-1)!, lastServed], lastServed, run), conclude },
		];
	});
}

function endsAlike({ kind, last }: ProbedOutage, { attempts }: RecordedRun): boolean {
	const latest = attempts.filter((one) => one.kind === kind).slice(-refusalsMin);
	return latest.length === refusalsMin && latest.every((one) => codeOf(one) === codeOf(last));
}

export function accuse(proven: readonly ProbedOutage[], run: RecoveredRun, needsFault = true): readonly RunFinding[] {
	const latest = proven.map(({ failed }) => failed.at(-1)!);
	const accusation = accusationOf(noRecovery(proven, run, needsFault), latest, run);
	return unlessOnlyDuplicatesFail(proven, [accusation], (outage, reason) => lasting(outage, reason, run), run);
}

/** A control run shows whether these failures are how nodes decline the shards of others. */
export function accusationOf(anomaly: Anomaly, failed: readonly RecoveryAttempt[], run: RecordedRun): RunFinding {
	const { test, faults } = run;
	const accusation = unlessCallsCauseIt(anomaly, run);
	const mayHaveShards = contactsOf(test.program, test.nodes).length > 1 && failed.every(({ key }) => key !== undefined);
	if (faults.length === 0 || !mayHaveShards || !failed.every(mayBeRedirect)) return accusation;
	const conclude = (control: RecordedRun | Error): readonly RunFinding[] => {
		const redirects = shardCodesIn(attemptsOf(control));
		if (!failed.every((one) => redirects.has(codeOf(one)))) return [accusation];
		const behavior = `errors of ${failed[0]!.kind} without end: ${symptomOf(failed[0]!)}`;
		const reason =
			"Without faults, a node fails in this way for the keys of other nodes. Return `outcome: 'redirected'` for it from the client";
		return [toReview(checker, { behavior, anomaly, reason })];
	};
	return { checker, level: 'open', control: withoutFaults(run), conclude };
}

/**
 * Calls can change anything in a service, also its settings. Errors that never end are then only to review if the same calls cause them
 * one at a time and without faults.
 */
function unlessCallsCauseIt(anomaly: Anomaly, run: RecordedRun): RunFinding {
	const { test, history } = run;
	const hasCalls = test.workload.controlRun !== undefined && lessonsIn(history.events()).some((one) => 'calls' in one);
	if (!hasCalls || anomaly.type !== 'no-recovery') return invalid(checker, anomaly);
	const conclude = (control: RecordedRun | Error): readonly RunFinding[] => {
		if (control instanceof Error || !hasEndlessFailure(control.recovery)) return [invalid(checker, anomaly)];
		const { f, key } = history.event(anomaly.operations[0] ?? history.length - 1);
		const reason =
			'The same calls cause these errors one at a time and without faults. The hint `skip` leaves out a call that changes the settings';
		const example = { ...anomaly, message: anomaly.summary ?? anomaly.message };
		return [toReview(checker, { behavior: `lasting errors of ${f} ${key}`, anomaly: example, reason })];
	};
	return { checker, level: 'open', control: { options: test.options, controlOf: run }, steps: [checker], conclude };
}

function hasEndlessFailure(recovery: RecoveryFacts | undefined): boolean {
	const failures = [...(recovery?.outages ?? []), ...(recovery?.errors ?? [])];
	return failures.some(({ endedAt, isConfirmed }) => endedAt === undefined && isConfirmed);
}

export function lasting(outage: ProbedOutage, reason: string, run: RecoveredRun): RunFinding {
	const behavior = `errors of ${outage.kind} without end: ${symptomOf(outage.last)}`;
	return toReview(checker, { behavior, anomaly: noRecovery([outage], run), reason });
}
