/** Finds what does not work at the end of a history. Times are in nanoseconds. */

import { contactsOf, type NodeId, replicaGroupsOf } from '../../model/index.ts';
import type { StandbyCodes } from '../plan/run-spec.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import {
	attemptsIn,
	betweenAnswers,
	codeOf,
	fromFirstToLast,
	groupBy,
	isAnswered,
	isServed,
	kindAtNode,
	mayBeRefusal,
	type RecoveryAttempt,
	type SomeAttempts,
	symptomOf,
} from './attempts.ts';
import { isOrdinarySeries } from './baseline.ts';
import { calmPeriodsOf, delayedUntilOf, firstFaultAt, healedAtOf } from './calm-periods.ts';
import type { RecoveringRun } from './recovering-run.ts';
import { withShardRedirects } from './shards.ts';
import type { Events } from './suspect-errors.ts';

/** A kind of operation that has failed since its last answer. */
export interface Outage {
	/** Whether it fails at all nodes, for the clients of one, or for one key. Operations without keys count as those of one key. */
	readonly scope: 'cluster' | 'node' | 'key';
	readonly kind: string;
	/** An answer of any of these nodes ends it. */
	readonly nodes: readonly NodeId[];
	/** The attempts that have failed since the last answer and since the healing. */
	readonly failed: SomeAttempts;
	/** The last attempt of this kind that was served, if possible within its scope. Undefined if a fault came before the first one. */
	readonly lastServed: RecoveryAttempt | undefined;
	/** Earlier requests on its key that were refused alike. They have had no effect, so the key is not stuck if one of them is served. */
	readonly refusedEarlier?: readonly RecoveryAttempt[];
	/** `-Infinity` if there was no answer. */
	readonly answeredAt: number;
	/** When it began to fail without an active fault. */
	readonly from: number;
	/** False if the node may be a standby, or the failures of a key may depend on the request. It is then probed, but nobody waits for it. */
	readonly isAwaited: boolean;
	/** Whether it goes on if a probe gets another refusal. A system may give that one before it looks at a lock. */
	readonly outlastsRefusals?: boolean;
	/** Whether working nodes fail some requests in the same way. */
	readonly mayDependOnInput?: boolean;
	/** The codes and symptoms of the failures that a working node has too. A probe that ends so counts as an answer. */
	readonly ordinary: readonly string[];
}

/** @param standby what a run without faults has shown */
export function findOutages(test: PreparedTest, events: Events, standby: StandbyCodes = {}): readonly Outage[] {
	if (events.attempts.every(isAnswered)) return [];
	return groupBy(events.attempts, ({ kind }) => kind).flatMap((attempts) =>
		outagesOfKind(test, { ...events, attempts }, standby),
	);
}

/** Those of a run whose operations go on. @param homes see `attemptsIn` */
export function awaitedOutagesOf(
	{ test, history, faults }: RecoveringRun,
	homes: ReadonlyMap<number, NodeId>,
): readonly Outage[] {
	const attempts = withShardRedirects(attemptsIn(history, test, homes), faults);
	return findOutages(test, { attempts, faults, exitTimes: [] }).filter(({ isAwaited }) => isAwaited);
}

function outagesOfKind(test: PreparedTest, events: Events, standby: StandbyCodes): readonly Outage[] {
	const { attempts, faults } = events;
	const healedAt = healedAtOf(faults, test.options);
	const firstFault = firstFaultAt(faults);
	const before = attempts.filter(({ to }) => to < firstFault);
	const lastServed = attempts.findLast(isServed);
	if (lastServed === undefined && (before.length > 0 || faults.length === 0)) return [];

	const healed = faults.length === 0 ? [] : attempts.filter(({ from }) => from >= healedAt);
	const working = [...betweenAnswers(before), ...betweenAnswers(healed)];
	const streams = groupBy(attempts, kindAtNode);
	const byChance = new Set(
		streams
			.map((stream) => sinceLastAnswer(stream))
			.filter((failed) => isOrdinarySeries(failed, working))
			.flat(),
	);
	const refusals = new Set(working.filter(mayBeRefusal).map(symptomOf));
	const codesWhileWorking = new Set(working.map(codeOf));
	const outageAmong = (some: readonly RecoveryAttempt[]) => {
		const works = (one: RecoveryAttempt): boolean => isAnswered(one) || byChance.has(one);
		const answeredAt = some.filter(works).reduce((last, { to }) => Math.max(last, to), Number.NEGATIVE_INFINITY);
		const [first, ...others] = sinceLastAnswer(some, works).filter(({ to }) => to > Math.max(healedAt, answeredAt));
		if (first === undefined) return undefined;
		const failed = [first, ...others] as const;
		const ordinary = [...refusals].filter((symptom) => !failed.some((one) => symptomOf(one) === symptom));
		const from = Math.max(healedAt, answeredAt, first.from);
		const mayDependOnInput = codesWhileWorking.has(codeOf(failed.at(-1)!));
		return {
			kind: first.kind,
			failed,
			lastServed: some.findLast(isServed) ?? lastServed,
			answeredAt,
			from,
			ordinary,
			mayDependOnInput,
		};
	};

	const contacts = contactsOf(test.program, test.nodes);
	const whole = outageAmong(attempts);
	const outages: Outage[] = whole ? [{ ...whole, scope: 'cluster', nodes: contacts, isAwaited: true }] : [];
	outages.push(
		...errorsToRetry(
			healed.filter((one) => byChance.has(one)),
			attempts,
			[...refusals],
		),
	);
	if (contacts.length === 1) return outages;
	for (const stream of streams) {
		const outage = outageAmong(stream);
		if (outage === undefined) continue;
		const { node } = stream[0];
		const codes = standby[kindAtNode(stream[0])];
		const isAwaited = codes !== undefined || hasSeenEveryNodeAnswer(node, test, events);
		const ordinary = [...outage.ordinary, ...(codes ?? (isAwaited ? [] : redirectsIn(before)))];
		if (isAwaited || faults.length > 0) outages.push({ ...outage, scope: 'node', nodes: [node], isAwaited, ordinary });
	}
	return outages;
}

/** Only retries show that the last errors of a node were chance. `findKeyOutages` has those with a key, and `findRefusedKeys` the refusals. */
function errorsToRetry(
	latest: readonly RecoveryAttempt[],
	attempts: readonly RecoveryAttempt[],
	ordinary: readonly string[],
): readonly Outage[] {
	const errors = latest.filter((one) => one.key === undefined && !mayBeRefusal(one));
	return groupBy(errors, kindAtNode).map((failed) => {
		const { kind, node } = failed[0];
		const answeredAt = attempts.findLast((one) => one.node === node && isAnswered(one))?.to ?? Number.NEGATIVE_INFINITY;
		const { from } = failed.at(-1)!;
		return {
			scope: 'key',
			kind,
			nodes: [node],
			failed,
			lastServed: undefined,
			answeredAt,
			from,
			isAwaited: false,
			ordinary,
		};
	});
}

function sinceLastAnswer(
	attempts: readonly RecoveryAttempt[],
	works: (attempt: RecoveryAttempt) => boolean = isAnswered,
): readonly RecoveryAttempt[] {
	return attempts.slice(attempts.findLastIndex(works) + 1);
}

/** The codes with which nodes have redirected clients while another node served them. */
function redirectsIn(attempts: readonly RecoveryAttempt[]): readonly string[] {
	const served = fromFirstToLast(attempts, isServed);
	const codes = groupBy(served, kindAtNode).filter((stream) => stream.every(({ outcome }) => outcome === 'redirected'));
	return codes.map(([first]) => codeOf(first));
}

/** Whether the run has had a time without faults in which all nodes of this node's role answered the attempts. */
export function hasSeenEveryNodeAnswer(
	node: NodeId,
	test: PreparedTest,
	{ attempts, faults, exitTimes }: Events,
): boolean {
	const ofRole = attemptsOfRole(attempts, node, test);
	const nodeCount = groupBy(ofRole, kindAtNode).length;
	const periods = [
		{ from: 0, to: firstFaultAt(faults) },
		...calmPeriodsOf(faults, delayedUntilOf(test.options), exitTimes),
	];
	return periods.some((period) => {
		const inside = ofRole.filter(({ from, to }) => from >= period.from && to <= period.to);
		return groupBy(inside, kindAtNode).length === nodeCount && answersAtEveryNode(inside);
	});
}

export function attemptsOfRole(
	attempts: readonly RecoveryAttempt[],
	node: NodeId,
	{ program, nodes }: PreparedTest,
): readonly RecoveryAttempt[] {
	const role = replicaGroupsOf(program, nodes).find((group) => group.includes(node)) ?? [node];
	return attempts.filter((attempt) => role.includes(attempt.node));
}

/** Whether all nodes have answered these attempts of one kind at the same time, and not one after the other as leaders do. */
export function answersAtEveryNode(attempts: readonly RecoveryAttempt[]): boolean {
	if (attempts.every(isAnswered)) return true;
	const streams = groupBy(attempts, kindAtNode);
	const firsts = streams.map((stream) => stream.find(isAnswered)?.from ?? Number.POSITIVE_INFINITY);
	const lasts = streams.map((stream) => stream.findLast(isAnswered)?.from ?? Number.NEGATIVE_INFINITY);
	const begin = Math.max(...firsts);
	const end = Math.min(...lasts);
	return begin <= end && !takeTurns(attempts.filter(({ from }) => from >= begin && from <= end));
}

/**
 * A leadership may change hands and come back. The answering node then changes rarely, and the others fail in between. Nodes that fail
 * at random look alike only if most of their attempts fail.
 */
function takeTurns(attempts: readonly RecoveryAttempt[]): boolean {
	const answers = attempts.filter(isAnswered);
	const changes = answers.filter(({ node }, i) => i > 0 && node !== answers[i - 1]!.node).length;
	return changes > 0 && attempts.length - answers.length > 2 * changes;
}
