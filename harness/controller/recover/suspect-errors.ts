/**
 * Finds the errors of a history that neither a fault nor the recovery from it explains. Only a control run can show that they are
 * not the system's ordinary errors.
 */
import { changeOf, type FaultEvent, usualRecoveryMs, type Workload } from '../../model/index.ts';
import { expectedRecoveryMsOf } from '../drive/deadline.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import {
	betweenAnswers,
	groupBy,
	hasFailed,
	isAnswered,
	isRefusedRegardlessOfData,
	isServed,
	kindAtNode,
	kindOnKey,
	kindOnKeyAtNode,
	mayBeLock,
	mayBeRefusal,
	onWorkingKeys,
	type RecoveryAttempt,
	type SomeAttempts,
	symptomOf,
} from './attempts.ts';
import {
	ErrorBaseline,
	type ErrorCount,
	isMoreFrequent,
	isOrdinarySeries,
	longestPause,
	recoveredNanos,
	successesAgainst,
} from './baseline.ts';
import { type CalmPeriod, calmPeriodsOf, delayedUntilOf, endOfStart, firstFaultAt } from './calm-periods.ts';

/** The errors of the start clear the later ones, unless they differ from them with this significance. */
const suspicionLevel = 0.05;
/**
 * A working system refuses an operation now and then, for example in a deadlock. Fewer refusals may all fall into this run and none
 * into the control run by chance: 0.5⁷ is below 1%.
 */
const refusalsMin = 7;
/** The same if a node has done nothing else. */
const refusalsInRowMin = 3;
/** Errors that are too rare for this many probes are not probed. They count as `returned`, so a control run decides. */
const successesMax = 500;

/** Errors with the same symptom, of one kind of operation, in one period. */
export interface SuspectErrors {
	/**
	 * - `returned`: they came after the system had recovered.
	 * - `late`: they lasted longer than a recovery may take.
	 * - `change`: only upgrades or actions came before them.
	 * - `refused`: after the last fault, a node keeps refusing a kind that it had served, or a part of it.
	 * - `unfinished`: they hit some attempts at one node, and the run ended before it showed that they are over.
	 */
	readonly type: 'returned' | 'late' | 'change' | 'refused' | 'unfinished';
	readonly kind: string;
	readonly symptom: string;
	readonly failed: SomeAttempts;
	/** The number of attempts of this kind at their nodes, from the first of them to the last. */
	readonly among: number;
	/** For `refused`: they are ordinary at any rate if a key gets this many in a row without faults. */
	readonly ordinarySeries?: number;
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
		if (faults.length > 0)
			suspects.push(...view.refused(firstFaultAt(faults), test.workload), ...view.lockedKeys(test.workload));
		suspects.push(...view.unfinished());
	}
	if (suspects.length === 0) return [];
	const start = new ErrorBaseline(attempts, endOfStart(attempts, faults));
	const hasGrown = ({ type, symptom, period }: SuspectErrors): boolean => {
		if (type !== 'unfinished') return false;
		const calm = attempts.filter(({ from }) => from >= period.from);
		return start.isExceededBy(calm.slice(calm.length >> 1), symptom, suspicionLevel);
	};
	// The errors of the start may be those of a warm-up. Only a control run shows whether they come back.
	return suspects.filter(
		(errors) => errors.type === 'returned' || !start.hasShareOf(errors, suspicionLevel) || hasGrown(errors),
	);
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
function isError(attempt: RecoveryAttempt): boolean {
	return hasFailed(attempt) && attempt.outcome !== 'redirected';
}

/** Whether the failure may be that of the client's connection, and no answer of the node. */
function mayBeConnection({ outcome, status }: RecoveryAttempt): boolean {
	return status === undefined && (outcome === undefined || outcome === 'unavailable');
}

function isRefused({ outcome }: RecoveryAttempt): boolean {
	return outcome === 'refused';
}

/**
 * The refusals with which the attempts of one kind at one node end, unless the node had refused enough while it served to explain them.
 *
 * @param since earlier refusals are left out, in nanoseconds
 */
function finalRefusals(stream: readonly RecoveryAttempt[], since: number): readonly RecoveryAttempt[] {
	const servedUntil = stream.findLastIndex(isServed) + 1;
	const refused = stream.slice(servedUntil).filter((one) => isRefused(one) && one.from >= since);
	const working = stream.slice(0, servedUntil).filter(isAnswered);
	return refused.length < refusalsInRowMin || isOrdinarySeries(refused, working) ? [] : refused;
}

/**
 * A fault may change the data, and so the share of conflicts. That does not explain a refusal that its kind never gets without faults.
 * Returns those that did not occur before the first fault, each with whether that time was long enough to show that it is new.
 */
function unseenRefusals(
	after: readonly RecoveryAttempt[],
	before: readonly RecoveryAttempt[],
	{ mayAlwaysFail = [] }: Workload,
): ReadonlyMap<RecoveryAttempt, 'new' | 'unclear'> {
	const unseen = new Map<RecoveryAttempt, 'new' | 'unclear'>();
	const ofData = after.filter((one) => isRefused(one) && !isRefusedRegardlessOfData(one));
	for (const alike of groupBy(ofData, (one) => `${one.kind} ${symptomOf(one)}`)) {
		const isOfKind = ({ kind }: RecoveryAttempt): boolean => kind === alike[0].kind;
		const earlier = before.filter(isOfKind);
		if (earlier.some((one) => symptomOf(one) === symptomOf(alike[0]))) continue;
		const isNew = isMoreFrequent(
			{ errors: alike.length, attempts: after.filter(isOfKind).length },
			{ errors: 0, attempts: earlier.length },
			suspicionLevel,
		);
		if (!isNew && mayAlwaysFail.includes(alike[0].f)) continue;
		for (const one of alike) unseen.set(one, isNew ? 'new' : 'unclear');
	}
	return unseen;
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
		return this.#grouped('late', this.#inside.filter(hasFailed).filter(isLate), this.#inside);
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
	refused(faultAt: number, workload: Workload): readonly SuspectErrors[] {
		const worked = new Set(this.#all.filter(isServed).map(({ kind }) => kind));
		const ofWorkingKinds = this.#all.filter(({ kind }) => worked.has(kind));
		const since = this.#period.from + recoveredNanos;
		const settled = this.#inside.filter(({ kind, from }) => from >= since && worked.has(kind));
		const final = new Set(groupBy(ofWorkingKinds, kindAtNode).flatMap((stream) => finalRefusals(stream, since)));
		const unseen = unseenRefusals(
			settled,
			this.#all.filter(({ to }) => to < faultAt),
			workload,
		);
		const isOdd = (one: RecoveryAttempt): boolean =>
			mayBeRefusal(one) || isRefusedRegardlessOfData(one) || unseen.has(one);
		const middle = settled[settled.length >> 1]?.from ?? 0;
		const parts = groupBy(betweenAnswers(settled).filter(isOdd), ({ kind }) => kind).filter(
			(part) => (part.length >= refusalsMin || part.some(isRefusedRegardlessOfData)) && part.at(-1)!.from >= middle,
		);
		const refused = new Set([...final, ...parts.flat()]);
		const isUnclear = (one: RecoveryAttempt): boolean => unseen.get(one) === 'unclear' && !final.has(one);
		return this.#grouped(
			'refused',
			settled.filter((one) => refused.has(one)),
			this.#inside,
		).map((errors) => (errors.failed.every(isUnclear) ? { ...errors, ordinarySeries: 1 } : errors));
	}

	/** The refusals with which the attempts on one key end, at all nodes or at one, unless other keys get enough of them to explain them. */
	lockedKeys({ mayAlwaysFail = [] }: Workload): readonly SuspectErrors[] {
		const since = this.#period.from + recoveredNanos;
		const answered = this.#all.filter(
			(one) => isAnswered(one) && one.key !== undefined && !mayAlwaysFail.includes(one.f),
		);
		const streams = [...groupBy(answered, kindOnKey), ...groupBy(answered, kindOnKeyAtNode)];
		const locked = new Set<RecoveryAttempt>();
		return streams.flatMap((stream) => {
			const series = stream.slice(stream.findLastIndex((one) => !mayBeLock(one) || one.from < since) + 1);
			if (series.length < refusalsInRowMin || series.some((one) => locked.has(one))) return [];
			const others = answered.filter((one) => one.kind === stream[0].kind && !series.includes(one));
			if (isOrdinarySeries(series, others)) return [];
			for (const one of series) locked.add(one);
			return this.#grouped('refused', series, series).map((errors) => ({
				...errors,
				ordinarySeries: errors.among / 2,
			}));
		});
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
		return groupBy(failed, (one) => `${one.kind} ${symptomOf(one)}`).map((group) => {
			const first = group[0];
			const last = group.at(-1)!;
			const nodes = new Set(group.map(({ node }) => node));
			const { length: among } = all.filter(
				({ kind, node, invoked }) =>
					kind === first.kind && nodes.has(node) && invoked >= first.invoked && invoked <= last.invoked,
			);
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
