/** Finds the keys whose last attempt has failed. Clients move on to other keys, so only probes can show whether these work again. */
import { contactsOf, type NodeId } from '../../model/index.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import {
	betweenAnswers,
	codeOf,
	groupBy,
	hasFailed,
	isAnswered,
	isDeclined,
	isRefusedRegardlessOfData,
	isServed,
	isTurnedAway,
	keyOf,
	kindAtNode,
	kindOnKey,
	kindOnKeyAtNode,
	mayBeRefusal,
	onWorkingKeys,
	type RecoveryAttempt,
	type SomeAttempts,
	symptomOf,
} from './attempts.ts';
import { recoveredNanos } from './baseline.ts';
import { firstFaultAt, healedAtOf } from './calm-periods.ts';
import type { Outage } from './outages.ts';
import type { ProbedOutage } from './probe-series.ts';
import { finalRefusalsOfKeys } from './refusals.ts';
import type { Events } from './suspect-errors.ts';

/** Errors that hit half of all requests fail this many in a row with a probability of 0.1%. */
export const keyRetries = 10;

export function findKeyOutages(test: PreparedTest, { attempts, faults }: Events): readonly Outage[] {
	if (attempts.every(isServed)) return [];
	const nodes = contactsOf(test.program, test.nodes);
	const healedAt = healedAtOf(faults, test.options);
	const healed = attempts.filter(({ from }) => from >= healedAt);
	const redirected = faults.length > 0 && nodes.length > 1 ? redirectedKeys(healed, attempts, nodes) : [];
	const unusable = faults.length > 0 ? unusableKeys(healed, attempts, nodes) : [];
	const mustSucceed = attempts.filter(({ f }) => !test.workload.mayAlwaysFail?.includes(f));
	const locked = new Set(faults.length > 0 ? finalRefusalsOfKeys(mustSucceed, healedAt + recoveredNanos) : []);
	return [...redirected, ...unusable, ...failingKeys(healed, { attempts, faults }, nodes, locked)];
}

/**
 * The keys whose last answer is a refusal after a fault, at all nodes or at one. The attempts of a kind without keys count as those of
 * one key.
 */
export function findRefusedKeys(test: PreparedTest, { attempts, faults }: Events): readonly Outage[] {
	const faultAt = firstFaultAt(faults);
	const isSuspect = (one: RecoveryAttempt): boolean =>
		one.to >= faultAt && isDeclined(one) && !test.workload.mayAlwaysFail?.includes(one.f);
	if (!attempts.some(isSuspect)) return [];
	const outageOf = (stream: SomeAttempts, nodes: readonly NodeId[]): readonly Outage[] => {
		const answered = stream.findLastIndex((one) => !isSuspect(one));
		const [first, ...others] = stream.slice(answered + 1);
		if (first === undefined) return [];
		const isAlike = (one: RecoveryAttempt): boolean => one.type === 'fail' && symptomOf(one) === symptomOf(first);
		return [
			{
				scope: 'key',
				kind: first.kind,
				nodes,
				failed: [first, ...others],
				refusedEarlier: stream
					.slice(0, answered + 1)
					.filter(isAlike)
					.slice(-keyRetries),
				lastServed: undefined,
				answeredAt: stream[answered]?.to ?? Number.NEGATIVE_INFINITY,
				from: attempts.at(-1)!.from,
				isAwaited: false,
				outlastsRefusals: true,
				ordinary: [],
			},
		];
	};
	const contacts = contactsOf(test.program, test.nodes);
	const ofNodes = contacts.length > 1 ? repliesOfWorkingNodes(attempts, healedAtOf(faults, test.options)) : [];
	return [
		...groupBy(attempts.filter(mayBeAnswer), kindOnKey).flatMap((stream) => outageOf(stream, contacts)),
		...groupBy(ofNodes, kindOnKeyAtNode).flatMap((stream) => outageOf(stream, [stream[0].node])),
	];
}

function mayBeAnswer(attempt: RecoveryAttempt): boolean {
	return isAnswered(attempt) || mayBeRefusal(attempt);
}

/** The answers and redirections that say something about a key. A node that is down, or redirects a whole kind, has an outage of its own. */
function repliesOfWorkingNodes(attempts: readonly RecoveryAttempt[], healedAt: number): readonly RecoveryAttempt[] {
	const answers = attempts.filter((one) => one.from >= healedAt && isAnswered(one));
	const nodes = new Set(answers.map(({ node }) => node));
	const kinds = new Set(answers.filter(({ from }) => from >= healedAt + recoveredNanos).map(kindAtNode));
	return attempts.filter((one) =>
		one.outcome === 'redirected'
			? one.key !== undefined && kinds.has(kindAtNode(one))
			: mayBeAnswer(one) && nodes.has(one.node),
	);
}

/** A retry that fails in another way, as at a rate limit, says nothing about the key. Each may then be repeated as often again. */
export function wasRetried({ rounds, confirmations }: ProbedOutage): boolean {
	return confirmations > keyRetries || rounds > keyRetries * keyRetries;
}

/** A node may redirect a key, but then another node must serve it. Only probes can show that, so each outage begins at its last attempt. */
function redirectedKeys(
	healed: readonly RecoveryAttempt[],
	attempts: readonly RecoveryAttempt[],
	nodes: readonly NodeId[],
): readonly Outage[] {
	const redirected = new Set(healed.filter(({ key, outcome }) => key !== undefined && outcome === 'redirected'));
	if (redirected.size === 0) return [];
	const ordinary = refusalsOfWorkingNodes(attempts);
	const outages = groupBy(attempts, kindOnKey).flatMap((ofKey): readonly Outage[] => {
		const last = ofKey.at(-1)!;
		const lastServed = ofKey.findLast(isServed);
		if (lastServed === undefined || !redirected.has(last)) return [];
		const { kind, from } = last;
		const answeredAt = ofKey.findLast(isAnswered)!.to;
		return [{ scope: 'key', kind, nodes, failed: [last], lastServed, answeredAt, from, isAwaited: true, ordinary }];
	});
	return outages.toSorted((a, b) => a.from - b.from);
}

/** A fault may hit a key or its shard before their first use. It then fails while the nodes serve other keys. */
function unusableKeys(
	healed: readonly RecoveryAttempt[],
	attempts: readonly RecoveryAttempt[],
	nodes: readonly NodeId[],
): readonly Outage[] {
	const served = new Set(attempts.filter(isServed).map(keyOf));
	const working = onWorkingKeys(attempts);
	const atWorkingNodes = new Set(betweenAnswers(healed));
	const failures = attempts.filter((one) => {
		if (one.key === undefined || working.has(one)) return false;
		return isTurnedAway(one) ? atWorkingNodes.has(one) : one.outcome === 'error' && !served.has(keyOf(one));
	});
	return groupBy(failures, keyOf)
		.filter((failed) => failed.some((one) => atWorkingNodes.has(one)))
		.map((failed) => ({
			scope: 'key',
			kind: failed[0].kind,
			nodes,
			failed,
			lastServed: undefined,
			answeredAt: Number.NEGATIVE_INFINITY,
			from: attempts.at(-1)!.from,
			isAwaited: false,
			ordinary: [],
		}));
}

/**
 * The wait for these outages begins at the end of the history.
 *
 * @param locked the refusals that count as failures, in addition to those with a status such as 423 that is new since the faults
 */
function failingKeys(
	healed: readonly RecoveryAttempt[],
	{ attempts, faults }: Pick<Events, 'attempts' | 'faults'>,
	nodes: readonly NodeId[],
	locked: ReadonlySet<RecoveryAttempt>,
): readonly Outage[] {
	const atWorkingNodes = new Set(betweenAnswers(healed));
	const working = servingAtEnd(healed);
	// A request that got no answer during a fault may hang for a reason of its own.
	const mayHang = (one: RecoveryAttempt): boolean => one.type === 'info' && working.has(kindAtNode(one));
	// Any other failure is that of the whole node.
	const isOfKey = (one: RecoveryAttempt): boolean =>
		one.outcome === 'error' || one.status !== undefined || locked.has(one) || atWorkingNodes.has(one);
	const endOf = (one: RecoveryAttempt): string => `${one.kind} ${codeOf(one)}`;
	const firstFault = firstFaultAt(faults);
	const beforeFaults = new Set(attempts.filter(({ to }) => to < firstFault).map(endOf));
	const isNewRefusal = (one: RecoveryAttempt): boolean =>
		isRefusedRegardlessOfData(one) && !beforeFaults.has(endOf(one));
	const isLock = (one: RecoveryAttempt): boolean => isNewRefusal(one) || locked.has(one);
	const isError = (one: RecoveryAttempt): boolean =>
		isLock(one) || (hasFailed(one) && one.outcome !== 'redirected' && !mayBeRefusal(one));
	const refusals = refusalsOfWorkingNodes(attempts);
	const keys = groupBy(
		attempts.filter(({ key }) => key !== undefined),
		keyOf,
	).filter((ofKey) => ofKey.some((one) => isServed(one) || locked.has(one)));
	const orders = workingOrders(keys);
	const from = attempts.at(-1)!.from;
	const outageAmong = (ofKind: readonly RecoveryAttempt[], ofKey: readonly RecoveryAttempt[]): readonly Outage[] => {
		const answered = ofKind.findLastIndex((one) => isAnswered(one) && !isLock(one));
		const sinceAnswer = ofKind.slice(answered + 1);
		// Faults may have failed some attempts on a locked key in other ways.
		const errors = sinceAnswer.filter(locked.has(ofKind.at(-1)!) ? isLock : isError);
		const [first, ...others] = errors.filter(errors.some(isOfKey) ? isOfKey : mayHang);
		if (first === undefined) return [];
		const { kind } = first;
		const changes = ofKey.filter((one) => isServed(one) || (one.type === 'info' && one.kind !== kind));
		if (!changes.every((one) => orders.has(orderOf(one.kind, kind)))) return [];
		// An old request may be in conflict with the data for good, so nobody waits for it.
		const isConflict = errors.every((one) => locked.has(one) && !isNewRefusal(one));
		const lastServed = isConflict ? undefined : ofKind.findLast(isServed);
		const answeredAt = ofKind[answered]?.to ?? Number.NEGATIVE_INFINITY;
		const isAwaited = lastServed !== undefined;
		const failed = [first, ...others] as const;
		const ordinary = refusals.filter((symptom) => !errors.some((one) => locked.has(one) && symptomOf(one) === symptom));
		return [{ scope: 'key', kind, nodes, failed, lastServed, answeredAt, from, isAwaited, ordinary }];
	};
	// The last attempt at a node that serves other keys may have failed too.
	const isAtServingNode = ({ failed }: Outage): boolean => {
		const sinceHealed = failed.filter((one) => one.from >= (healed[0]?.from ?? from));
		return (
			working.has(kindAtNode(failed[0])) ||
			sinceHealed.filter((one) => atWorkingNodes.has(one)).length > sinceHealed.length / 2
		);
	};
	const redirects = new Set(attempts.filter(({ outcome }) => outcome === 'redirected').map(codeOf));
	// Another node may have taken the key over, so nobody waits for a single node.
	const atOneNode = (outage: Outage): Outage => ({
		...outage,
		nodes: [outage.failed[0].node],
		lastServed: undefined,
		isAwaited: false,
		ordinary: [...outage.ordinary, ...redirects],
	});
	return keys.flatMap((ofKey) => [
		...groupBy(ofKey, ({ kind }) => kind).flatMap((ofKind) => outageAmong(ofKind, ofKey)),
		...groupBy(faults.length > 0 && nodes.length > 1 ? ofKey : [], kindAtNode)
			.flatMap((atNode) => outageAmong(atNode, ofKey))
			.filter(isAtServingNode)
			.map(atOneNode),
	]);
}

/** The symptoms of the failures without an outcome that nodes have between their answers. */
function refusalsOfWorkingNodes(attempts: readonly RecoveryAttempt[]): readonly string[] {
	return [...new Set(betweenAnswers(attempts).filter(mayBeRefusal).map(symptomOf))];
}

/** The `kindAtNode` of the kinds that a node still answers. Any other has an outage of its own. */
function servingAtEnd(attempts: readonly RecoveryAttempt[]): ReadonlySet<string> {
	const latest = groupBy(attempts, kindAtNode).map((stream) => stream.at(-1)!);
	return new Set(latest.filter(isAnswered).map(kindAtNode));
}

/** The kinds that have been answered after another kind was served on their key. A system may always fail a read after a deletion. */
function workingOrders(keys: readonly (readonly RecoveryAttempt[])[]): ReadonlySet<string> {
	const orders = new Set<string>();
	for (const ofKey of keys) {
		const servedAt = new Map<string, number>();
		for (const one of ofKey.filter(isAnswered)) {
			for (const [kind, time] of servedAt) if (time <= one.from) orders.add(orderOf(kind, one.kind));
			if (isServed(one) && !servedAt.has(one.kind)) servedAt.set(one.kind, one.to);
		}
	}
	return orders;
}

function orderOf(earlier: string, later: string): string {
	return `${earlier}\n${later}`;
}
