/**
 * Finds the errors of a history that neither a fault nor the recovery from it explains. Only a control run can show that they are
 * not the system's ordinary errors.
 */
import { changeOf, type FaultEvent, usualRecoveryMs } from '../../model/index.ts';
import { expectedRecoveryMsOf } from '../drive/deadline.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import {
	betweenAnswers,
	groupBy,
	hasFailed,
	isAnswered,
	isServed,
	keyOf,
	kindAtNode,
	kindWithSymptom,
	mayBeLock,
	mayBeRefusal,
	onNewKeys,
	onWorkingKeys,
	type RecoveryAttempt,
	type SomeAttempts,
	symptomOf,
} from './attempts.ts';
import {
	ErrorBaseline,
	type ErrorCount,
	longestPause,
	rateOf,
	recoveredNanos,
	successesAgainst,
	suspicionLevel,
} from './baseline.ts';
import { type CalmPeriod, calmPeriodsOf, delayedUntilOf, endOfStart, firstFaultAt } from './calm-periods.ts';
import { lastingRefusals, sinceLastSuccess } from './refusals.ts';

/** Errors that are too rare for this many probes are not probed. They count as `returned`, so a control run decides. */
const successesMax = 500;

/** Errors with the same symptom, of one kind of operation, in one period. */
export interface SuspectErrors {
	/**
	 * - `returned`: they came after the system had recovered.
	 * - `late`: they lasted longer than a recovery may take.
	 * - `change`: only upgrades or actions came before them.
	 * - `refused`: after the last fault, a node keeps refusing a kind of operation, or a part of it.
	 * - `unfinished`: they hit some attempts at one node, and the run ended before it showed that they are over.
	 */
	readonly type: 'returned' | 'late' | 'change' | 'refused' | 'unfinished';
	readonly kind: string;
	readonly symptom: string;
	readonly failed: SomeAttempts;
	/** The number of attempts of this kind at their nodes, from the first of them to the last. */
	readonly among: number;
	/** For `late`: the rate of their symptom at all nodes. */
	readonly total?: ErrorCount;
	/** For `refused`: no node serves these attempts, so the errors of a standby do not explain them. */
	readonly scope?: 'cluster' | 'new keys';
	/** For `refused`: whether one such refusal without faults clears them. */
	readonly isOrdinaryAtAnyRate?: boolean;
	/** For `unfinished`: see `onWorkingKeys`. */
	readonly hasWorkingKeys?: boolean;
	/** For `unfinished`: the later half of them, whose rate a few early errors do not dilute. */
	readonly latest?: ErrorCount;
	/** For `unfinished`: whether no answer has followed any of them. */
	readonly mayBeOutage?: boolean;
	/** For `unfinished`: whether an answer has followed most of them. The errors of a standby then do not explain them. */
	readonly isAtServingNode?: boolean;
	readonly period: CalmPeriod;
	/** The injections since the system last worked. */
	readonly causes: readonly FaultEvent[];
	/** For `unfinished`: the number of consecutive successes that show that they are over, and the time that these must span. */
	readonly proof?: { readonly successes: number; readonly nanos: number };
}

/** What a run has recorded. */
export interface Events {
	readonly attempts: readonly RecoveryAttempt[];
	readonly faults: readonly FaultEvent[];
	/** See `calmPeriodsOf`. */
	readonly exitTimes: readonly number[];
}

export function findSuspectErrors(
	test: PreparedTest,
	{ attempts, faults, exitTimes }: Events,
): readonly SuspectErrors[] {
	if (attempts.every(isServed)) return [];
	const suspects: SuspectErrors[] = [];
	let causes: readonly FaultEvent[] = [];
	let isRecovered = true;
	for (const period of calmPeriodsOf(faults, delayedUntilOf(test.options), exitTimes)) {
		if (period.after.length > 0) causes = [...(isRecovered ? [] : causes), ...period.after];
		const view = new PeriodView(attempts, period, causes);
		const expectedNanos = expectedRecoveryMsOf({ test, faults }, period.from) * 1e6;
		isRecovered = view.isRecovered;
		// Without faults, the run is its own control run.
		if (faults.length > 0) suspects.push(...view.returned(), ...view.late(expectedNanos));
		if (test.options.steps === undefined) suspects.push(...view.aroundChanges());
		if (period.to !== Number.POSITIVE_INFINITY) continue;
		if (faults.length > 0) suspects.push(...view.refused(firstFaultAt(faults)));
		suspects.push(...view.unfinished());
	}
	return suspects;
}

/**
 * The unfinished errors that the start of the run has at a similar rate. They are probably ordinary, so that probes would last until
 * the deadline. After a fault, they are probed only if the control run does not have them.
 */
export function errorsLikeStart(
	suspects: readonly SuspectErrors[],
	{ attempts, faults }: Pick<Events, 'attempts' | 'faults'>,
): readonly SuspectErrors[] {
	const unfinished = suspects.filter(({ type }) => type === 'unfinished');
	if (unfinished.length === 0) return [];
	const start = new ErrorBaseline(attempts, endOfStart(attempts, faults));
	const hasGrown = ({ symptom, period }: SuspectErrors): boolean => {
		const calm = attempts.filter(({ from }) => from >= period.from);
		return start.isExceededBy(calm.slice(calm.length >> 1), symptom, suspicionLevel);
	};
	const alike = unfinished.filter((errors) => start.hasShareOf(errors, suspicionLevel) && !hasGrown(errors));
	// Without faults no control run follows, and a start with few attempts of a kind is similar to any rate.
	return faults.length > 0 ? alike : alike.filter((errors) => start.hasAnyOf(errors));
}

/** Whether their node had served for too long before them to have had errors at this rate, or in such bursts, all the time. */
export function hasWorkedAtFirst(
	{ failed }: SuspectErrors,
	rate: ErrorCount,
	attempts: readonly RecoveryAttempt[],
): boolean {
	const [first] = failed;
	if (first.from - attempts[0]!.from < 2 * longestPause(failed)) return false;
	const earlier = attempts.filter((one) => one.invoked < first.invoked && kindAtNode(one) === kindAtNode(first));
	return earlier.filter(isAnswered).length >= successesAgainst(rate);
}

/** A cluster may change its leader at any time. */
export function isError(attempt: RecoveryAttempt): boolean {
	return hasFailed(attempt) && attempt.outcome !== 'redirected';
}

/** Whether the failure may be that of the client's connection, and no answer of the node. */
function mayBeConnection({ outcome, status }: RecoveryAttempt): boolean {
	return status === undefined && (outcome === undefined || outcome === 'unavailable');
}

/**
 * The attempts on new keys. A failure counts only while its kind works on existing keys, because it is otherwise part of an outage.
 * A read may use the key before the failed attempt is repeated, so a later success of its kind on that key counts too.
 */
function creationsIn(attempts: readonly RecoveryAttempt[]): readonly RecoveryAttempt[] {
	const ofNewKeys = new Set(onNewKeys(attempts));
	const works = new Map<string, boolean>();
	const failed = new Set<string>();
	const creations: RecoveryAttempt[] = [];
	for (const one of attempts) {
		const creation = `${one.kind} ${keyOf(one)}`;
		if (!ofNewKeys.has(one)) works.set(one.kind, isServed(one));
		if (isServed(one)) {
			if (failed.delete(creation) || ofNewKeys.has(one)) creations.push(one);
		} else if (ofNewKeys.has(one) && works.get(one.kind) && (isError(one) || mayBeLock(one))) {
			failed.add(creation);
			creations.push(one);
		}
	}
	return creations;
}

/** The attempts of one calm period. */
class PeriodView {
	/** Whether the system was seen to recover, or had no error. */
	readonly isRecovered: boolean;
	readonly #all: readonly RecoveryAttempt[];
	readonly #period: CalmPeriod;
	readonly #causes: readonly FaultEvent[];
	readonly #inside: readonly RecoveryAttempt[];
	readonly #returned = new Set<RecoveryAttempt>();

	constructor(all: readonly RecoveryAttempt[], period: CalmPeriod, causes: readonly FaultEvent[]) {
		this.#all = all;
		this.#period = period;
		this.#causes = causes;
		this.#inside = attemptsInside(all, period);
		const overlapping = all.filter((one) => hasFailed(one) && one.from < period.from && one.to > period.from);
		let cleanSince = overlapping.reduce((latest, { to }) => Math.max(latest, to), period.from);
		let isRecovered = false;
		let servedAt = Number.NEGATIVE_INFINITY;
		const firstServedAt = new Map<string, number>();
		for (const attempt of this.#inside) {
			isRecovered ||= servedAt >= cleanSince && attempt.from >= cleanSince + recoveredNanos;
			const key = kindAtNode(attempt);
			if (hasFailed(attempt)) {
				cleanSince = Math.max(cleanSince, attempt.to);
				if (isRecovered && attempt.from >= (firstServedAt.get(key) ?? Number.POSITIVE_INFINITY))
					this.#returned.add(attempt);
			} else {
				servedAt = attempt.from;
				if (!firstServedAt.has(key)) firstServedAt.set(key, attempt.to);
			}
		}
		this.isRecovered = isRecovered;
	}

	returned(): readonly SuspectErrors[] {
		return this.#grouped('returned', [...this.#returned].filter(isError), this.#inside);
	}

	late(expectedNanos: number): readonly SuspectErrors[] {
		const isLate = (one: RecoveryAttempt): boolean =>
			one.from > this.#period.from + expectedNanos && !this.#returned.has(one);
		return this.#grouped('late', this.#inside.filter(hasFailed).filter(isLate), this.#inside).map((errors) => ({
			...errors,
			total: rateOf(errors.symptom, attemptsAmong(errors.failed, this.#inside)),
		}));
	}

	/** That the changed nodes themselves give no answer needs no control run: a restart does the same. */
	aroundChanges(): readonly SuspectErrors[] {
		const [first] = this.#period.after;
		if (first === undefined || !this.#causes.every(({ fault }) => changeOf(fault) !== undefined)) return [];
		const around = attemptsInside(this.#all, { from: first.orderedAt ?? first.time, to: this.#period.to });
		const changed = this.#causes.flatMap(({ fault }) => ('nodes' in fault ? fault.nodes : []));
		const failed = around.filter((one) => {
			if (!isError(one) || this.#returned.has(one)) return false;
			return !mayBeConnection(one) || !changed.includes(one.node);
		});
		return this.#grouped('change', failed, around);
	}

	/** @param faultAt the time of the first fault */
	refused(faultAt: number): readonly SuspectErrors[] {
		const since = this.#period.from + recoveredNanos;
		const { refused, unclear } = lastingRefusals(this.#all, this.#inside, since, faultAt);
		return [
			...this.#grouped('refused', refused, this.#inside).map((errors) => ({
				...errors,
				isOrdinaryAtAnyRate: errors.failed.every((one) => unclear.has(one)),
			})),
			...this.#ofScope('cluster', this.#all.filter(isAnswered), since),
			...this.#ofScope('new keys', creationsIn(this.#all), since),
		];
	}

	/** @param since symptoms that end before this time are those of the faults and the recovery */
	#ofScope(
		scope: 'cluster' | 'new keys',
		attempts: readonly RecoveryAttempt[],
		since: number,
	): readonly SuspectErrors[] {
		const series = sinceLastSuccess(attempts);
		return this.#grouped('refused', series, series)
			.filter(({ failed }) => failed.at(-1)!.from >= since)
			.map((errors) => ({ ...errors, scope }));
	}

	unfinished(): readonly SuspectErrors[] {
		const worked = new Set(this.#all.filter(isServed).map(kindAtNode));
		const streams = groupBy(this.#inside, kindAtNode).filter(([first]) => worked.has(kindAtNode(first)));
		const isProbed = (one: RecoveryAttempt): boolean => isError(one) && !mayBeRefusal(one);
		const working = onWorkingKeys(this.#all);
		return streams.flatMap((stream) => {
			// The errors before the first answer are part of the recovery.
			if (!stream.some(isAnswered)) return [];
			const whileServing = betweenAnswers(stream).filter(isProbed);
			const sinceServed = stream.slice(stream.findIndex(isAnswered));
			const failed = sinceServed.filter(isProbed);
			return groupBy(failed, (one) => `${symptomOf(one)} ${working.has(one)}`).flatMap((alike) => {
				// The latest errors may be the others with a new symptom.
				const related = alike.at(-1) === failed.at(-1) ? failed : alike;
				const proof = missingProof(related, sinceServed, this.#spanAgainst(related));
				if (proof === undefined) return [];
				const hasWorkingKeys = working.has(alike[0]);
				return this.#grouped('unfinished', alike, stream).map((errors) => ({
					...errors,
					proof,
					mayBeOutage: whileServing.length === 0,
					isAtServingNode: whileServing.length > failed.length / 2,
					hasWorkingKeys,
					latest: laterHalf(alike, stream),
				}));
			});
		});
	}

	/**
	 * The time without errors that shows their end, in nanoseconds: twice their longest pause, and as long as the recovery took.
	 * Errors that need no fault may be periodic, so half of the longest time that the system has ever served without them is enough.
	 */
	#spanAgainst(failed: readonly RecoveryAttempt[]): number {
		const pause = longestPause(failed);
		const recovery = Math.min(usualRecoveryMs * 1e6, failed.at(-1)!.from - this.#period.from);
		if (this.#causes.length > 0) return Math.max(2 * pause, recovery);
		return Math.min(2 * pause, Math.max(pause, failed[0]!.from - this.#all[0]!.from) / 2);
	}

	#grouped(
		type: SuspectErrors['type'],
		failed: readonly RecoveryAttempt[],
		all: readonly RecoveryAttempt[],
	): readonly SuspectErrors[] {
		return groupBy(failed, kindWithSymptom).map((group) => {
			const first = group[0];
			const nodes = new Set(group.map(({ node }) => node));
			const { length: among } = attemptsAmong(group, all).filter(({ node }) => nodes.has(node));
			const where = { period: this.#period, causes: this.#causes };
			return { type, kind: first.kind, symptom: symptomOf(first), failed: group, among, ...where };
		});
	}
}

/**
 * The attempts that began and ended within a time. A client that is older may find its connection broken, however late it uses it,
 * so its first attempt is left out if that may be why it has failed.
 */
function attemptsInside(
	all: readonly RecoveryAttempt[],
	{ from, to }: Pick<CalmPeriod, 'from' | 'to'>,
): readonly RecoveryAttempt[] {
	const oldClients = new Set<number>();
	const inside: RecoveryAttempt[] = [];
	for (const attempt of all) {
		if (attempt.from >= to) break;
		if (attempt.from < from) oldClients.add(attempt.process);
		else {
			const isStale = oldClients.delete(attempt.process) && mayBeConnection(attempt);
			// The next fault may end an attempt in the moment of its injection.
			const endsInside = attempt.to < to || to === Number.POSITIVE_INFINITY;
			if (!isStale && endsInside) inside.push(attempt);
		}
	}
	return inside;
}

/** The attempts of their kind, from the first of these errors to the last. */
function attemptsAmong(failed: SomeAttempts, all: readonly RecoveryAttempt[]): readonly RecoveryAttempt[] {
	const [first] = failed;
	const last = failed.at(-1)!;
	return all.filter(({ kind, invoked }) => kind === first.kind && invoked >= first.invoked && invoked <= last.invoked);
}

/** It counts one further success, so that the rate is below 1. */
function laterHalf(failed: readonly RecoveryAttempt[], stream: readonly RecoveryAttempt[]): ErrorCount {
	const half = failed.slice((failed.length - 1) >> 1);
	return { errors: half.length, attempts: stream.length - stream.indexOf(half[0]!) + 1 };
}

/**
 * What shows that errors are over: as many successes as rule out errors at the earlier rate, over a span of time.
 * Undefined if the attempts have shown it, or it is too long.
 */
function missingProof(
	failed: readonly RecoveryAttempt[],
	attempts: readonly RecoveryAttempt[],
	nanos: number,
): SuspectErrors['proof'] {
	const successes = successesAgainst({ errors: failed.length, attempts: attempts.length });
	const last = failed.at(-1)!;
	const later = attempts.slice(attempts.indexOf(last) + 1);
	const isOver = later.length >= successes && later.at(-1)!.from - last.from >= nanos;
	// Each round of probes is another chance to pass by luck, so they need twice as many.
	return isOver || successes > successesMax ? undefined : { successes: 2 * successes, nanos };
}
