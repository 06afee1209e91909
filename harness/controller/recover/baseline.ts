import { type FaultEvent, restartedBy } from '../../model/index.ts';
import {
	type AttemptEnd,
	betweenAnswers,
	codeOf,
	groupBy,
	hasFailed,
	isAnswered,
	isServed,
	isTurnedAway,
	keyStreamsOf,
	kindAtNode,
	onNewKeys,
	onWorkingKeys,
	type RecoveryAttempt,
	symptomOf,
} from './attempts.ts';

/** Errors with one symptom among the attempts of one kind. */
interface Errors {
	/** See `SuspectErrors`. */
	readonly type?: string;
	readonly kind: string;
	readonly symptom: string;
	readonly failed: readonly RecoveryAttempt[];
	/** The number of those attempts. */
	readonly among: number;
	/** See `onWorkingKeys`. */
	readonly hasWorkingKeys?: boolean;
	/** See `SuspectErrors`. */
	readonly latest?: ErrorCount;
	/** See `SuspectErrors`. */
	readonly isAtServingNode?: boolean;
	/** See `SuspectErrors`. */
	readonly scope?: 'cluster' | 'new keys';
	/** See `SuspectErrors`. */
	readonly period?: { readonly from: number };
	/** See `SuspectErrors`. */
	readonly causes?: readonly FaultEvent[];
}

/** How many of some attempts have failed. */
export interface ErrorCount {
	readonly errors: number;
	readonly attempts: number;
}

/** A system has recovered when it has served for this long without an error. */
export const recoveredNanos = 1e9;
/** A series of failures that is less likely than this is no chance. */
export const chanceMin = 0.001;
/** Errors that the control run has too count only if they are more frequent with this significance. */
export const significance = 0.01;
/** A rate that differs from that at the start of the run with this significance is suspect. */
export const suspicionLevel = 0.05;

/**
 * Whether a working node may end a history with these failures by chance, such as a few withdrawals from an empty account.
 *
 * @param working attempts of the same kind: see `betweenAnswers`
 */
export function isOrdinarySeries(failed: readonly RecoveryAttempt[], working: readonly RecoveryAttempt[]): boolean {
	if (failed.length === 0 || failed.some(isTurnedAway)) return false;
	const shares = new Map(groupBy(working, codeOf).map((alike) => [codeOf(alike[0]), alike.length / working.length]));
	return failed.reduce((chance, one) => chance * (shares.get(codeOf(one)) ?? 0), 1) >= chanceMin;
}

/** The number of consecutive successes that rule out errors at this rate. */
export function successesAgainst({ errors, attempts }: ErrorCount): number {
	return Math.ceil(Math.log(chanceMin) / Math.log(1 - errors / attempts));
}

/** Whether chance cannot explain that the sample has the higher rate. */
export function isMoreFrequent(sample: ErrorCount, usual: ErrorCount, level: number = chanceMin): boolean {
	return chanceOf(sample, usual) < level;
}

/**
 * Whether chance explains how much longer a series of failures on a key is than the longest one without faults. Stuck keys do not count.
 *
 * @param usual the attempts of its kind without faults
 */
export function isChanceOnKey(
	length: number,
	usual: readonly RecoveryAttempt[],
	isFailure: (attempt: RecoveryAttempt) => boolean,
): boolean {
	const { ended, final } = seriesOnKeys(usual, isFailure);
	const passing = hasStuckKeys(usual, isFailure) ? ended : [...ended, ...final];
	const excess = length - longestOf(passing);
	const { size: failures } = new Set(passing.flat());
	const rate = failures / (failures + usual.filter((one) => !isFailure(one)).length);
	return rate ** excess >= chanceMin;
}

/** Whether some keys of serving nodes end with more failures than any key has recovered from, and than chance explains. */
export function hasStuckKeys(
	all: readonly RecoveryAttempt[],
	isFailure: (attempt: RecoveryAttempt) => boolean,
): boolean {
	const whileServing = new Set(betweenAnswers(all));
	const attempts = all.filter((one) => whileServing.has(one));
	const { ended, final } = seriesOnKeys(attempts, isFailure);
	const recoveredFrom = Math.max(1, longestOf(ended));
	const { size: excess } = new Set(final.flatMap((series) => series.slice(recoveredFrom)));
	const passing = { errors: new Set(ended.flat()).size, attempts: attempts.length - excess };
	return isMoreFrequent({ errors: excess, attempts: excess }, passing);
}

/** The consecutive failures on each key. A series is final if no other attempt has followed it. */
function seriesOnKeys(
	attempts: readonly RecoveryAttempt[],
	isFailure: (attempt: RecoveryAttempt) => boolean,
): Record<'ended' | 'final', readonly (readonly RecoveryAttempt[])[]> {
	const ended: RecoveryAttempt[][] = [];
	const final: RecoveryAttempt[][] = [];
	for (const stream of keyStreamsOf(attempts)) {
		const series: RecoveryAttempt[] = [];
		for (const one of stream) {
			if (isFailure(one)) series.push(one);
			else if (series.length > 0) ended.push(series.splice(0));
		}
		final.push(series);
	}
	return { ended, final };
}

function longestOf(series: readonly (readonly RecoveryAttempt[])[]): number {
	return series.reduce((longest, { length }) => Math.max(longest, length), 0);
}

/** How often ordinary attempts have one symptom. A sample is ordinary if it is not significantly worse than one of their series. */
export class UsualRate {
	readonly #series: readonly (readonly boolean[])[];

	constructor(symptom: string, series: readonly (readonly RecoveryAttempt[])[]) {
		this.#series = series.map((attempts) => attempts.map((one) => hasSymptom(one, symptom)));
	}

	/** Compares with the average. */
	hasShareOf(samples: readonly ErrorCount[], level: number): boolean {
		return this.#series.some((flags) => {
			const usual = { errors: flags.filter(Boolean).length, attempts: flags.length };
			return samples.every((sample) => chanceOf(sample, usual) >= level);
		});
	}

	/** Compares with the worst stretch of as many attempts, because errors come in bursts. */
	hasBurstOf(sample: ErrorCount, level: number): boolean {
		return this.#series.some((flags) => chanceOf(sample, worstBurstOf(flags, sample.attempts)) >= level);
	}
}

/** The usual rate of one node. After a failover, it may have the errors of any other. */
export function rateOfAnyNode(symptom: string, usual: readonly RecoveryAttempt[]): UsualRate {
	const byNode = groupBy(usual, ({ node }) => node).filter((atNode) => atNode.some((one) => hasSymptom(one, symptom)));
	return new UsualRate(symptom, [usual, ...byNode]);
}

/** The errors that a system has in ordinary operation. */
export class ErrorBaseline {
	readonly #attempts: readonly RecoveryAttempt[];
	readonly #sinceFirstAnswers: readonly RecoveryAttempt[];
	readonly #atServingNodes: readonly RecoveryAttempt[];
	readonly #onWorkingKeys: ReadonlySet<RecoveryAttempt>;

	/**
	 * A node that has stopped working is not in ordinary operation, so its last errors are left out.
	 *
	 * @param until only the attempts that ended before this time count, in nanoseconds
	 */
	constructor(attempts: readonly RecoveryAttempt[], until: number = Number.POSITIVE_INFINITY) {
		const broken = new Set(groupBy(attempts, kindAtNode).flatMap(breakdownOf));
		this.#attempts = attempts.filter((one) => one.to < until && !broken.has(one));
		const starting = new Set(groupBy(attempts, kindAtNode).flatMap(beforeFirstAnswer));
		this.#sinceFirstAnswers = this.#attempts.filter((one) => !starting.has(one));
		this.#atServingNodes = betweenAnswers(attempts)
			.filter((one) => one.to < until)
			.sort((a, b) => a.invoked - b.invoked);
		this.#onWorkingKeys = onWorkingKeys(attempts);
	}

	/** Whether their kind has their symptom at all, on keys like theirs. */
	hasAnyOf(errors: Errors): boolean {
		return this.#ofKind(this.#attempts, errors).some((one) => hasSymptom(one, errors.symptom));
	}

	/** Whether all nodes together have their symptom at this rate, so that a failover may only have moved the errors. */
	hasTotalRateOf({ kind, symptom }: Errors, level: number, sample: ErrorCount): boolean {
		const usual = rateOf(
			symptom,
			this.#attempts.filter((one) => one.kind === kind),
		);
		return usual.errors > 0 && chanceOf(sample, usual) >= level;
	}

	/** Whether it has this symptom, and its share of the attempts of some node is not significantly lower. */
	hasShareOf(errors: Errors, level: number): boolean {
		return this.#usualRateOf(errors).hasShareOf([countIn(errors), errors.latest ?? []].flat(), level);
	}

	/** Whether a symptom is significantly more frequent among these attempts. All kinds together can show what one is too rare for. */
	isExceededBy(later: readonly RecoveryAttempt[], symptom: string, level: number): boolean {
		return isMoreFrequent(rateOf(symptom, later), rateOf(symptom, this.#attempts), level);
	}

	/** `hasShareOf` for its worst burst. */
	hasBurstOf(errors: Errors, level: number, sample: ErrorCount = countIn(errors)): boolean {
		return this.#usualRateOf(errors).hasBurstOf(sample, level);
	}

	/** Its attempts at serving nodes, after a warm-up with this symptom. */
	whileServing(symptom: string): readonly RecoveryAttempt[] {
		return afterWarmUp(this.#atServingNodes, symptom);
	}

	/** No rate is ordinary if no attempt of any kind has the symptom. */
	#usualRateOf(errors: Errors): UsualRate {
		const { symptom, scope } = errors;
		const comparable = this.#comparableWith(errors);
		if (!comparable.some((one) => hasSymptom(one, symptom))) return new UsualRate(symptom, []);
		const ofKind = this.#ofKind(comparable, errors);
		return scope === undefined ? rateOfAnyNode(symptom, ofKind) : new UsualRate(symptom, [ofKind]);
	}

	#ofKind(attempts: readonly RecoveryAttempt[], { kind, hasWorkingKeys }: Errors): readonly RecoveryAttempt[] {
		return attempts.filter((one) => one.kind === kind && (!hasWorkingKeys || this.#onWorkingKeys.has(one)));
	}

	/** A warm-up explains a slow recovery, but no errors that come back or go on when it would be over. */
	#comparableWith(errors: Errors): readonly RecoveryAttempt[] {
		const { type, symptom, isAtServingNode, scope } = errors;
		if (scope === 'new keys') return onNewKeys(this.#attempts);
		if (type !== 'returned' && type !== 'unfinished') return this.#attempts;
		if (this.#mayBeWarmUp(errors)) return this.#sinceFirstAnswers;
		return isAtServingNode ? this.whileServing(symptom) : afterWarmUp(this.#sinceFirstAnswers, symptom);
	}

	/** Whether they have ended as soon after a restart of their nodes as its warm-up has after the start. */
	#mayBeWarmUp(errors: Errors): boolean {
		const lasted = nanosAfterRestart(errors);
		const [first] = this.#sinceFirstAnswers;
		const [warm] = afterWarmUp(this.#sinceFirstAnswers, errors.symptom);
		if (lasted === undefined || first === undefined || warm === undefined) return false;
		return lasted < warm.from - first.from + recoveredNanos;
	}
}

/** The time from the restart of their nodes until the last of some errors that have come back. Undefined for other errors. */
export function nanosAfterRestart({ type, failed, period, causes = [] }: Errors): number | undefined {
	const restarted = causes.flatMap(restartedBy);
	const isAfterRestart = type === 'returned' && failed.every(({ node }) => restarted.includes(node));
	return isAfterRestart && period !== undefined ? failed.at(-1)!.from - period.from : undefined;
}

export function rateOf(symptom: string, attempts: readonly AttemptEnd[]): ErrorCount {
	return { errors: attempts.filter((one) => hasSymptom(one, symptom)).length, attempts: attempts.length };
}

export function hasSymptom(attempt: AttemptEnd, symptom: string): boolean {
	return !isServed(attempt) && symptomOf(attempt) === symptom;
}

/** The attempts of one kind at one node before its first answer. A standby has none. */
function beforeFirstAnswer(stream: readonly RecoveryAttempt[]): readonly RecoveryAttempt[] {
	return stream.slice(0, Math.max(0, stream.findIndex(isAnswered)));
}

/** A warm-up ends as a recovery does: see `recoveredNanos`. Errors are no warm-up if too few attempts follow to show their end. */
function afterWarmUp(attempts: readonly RecoveryAttempt[], symptom: string): readonly RecoveryAttempt[] {
	let warmUp: ErrorCount = { errors: 0, attempts: 0 };
	let failedAt = attempts[0]?.from ?? 0;
	for (const [index, one] of attempts.entries()) {
		if (one.from - failedAt >= recoveredNanos) {
			const later = attempts.slice(warmUp.attempts);
			return warmUp.errors > 0 && later.length >= successesAgainst(warmUp) ? later : attempts;
		}
		if (hasSymptom(one, symptom)) {
			warmUp = { errors: warmUp.errors + 1, attempts: index + 1 };
			failedAt = one.from;
		}
	}
	return attempts;
}

/** In nanoseconds. */
export function longestPause(failed: readonly RecoveryAttempt[]): number {
	return failed.reduce((longest, { from }, i) => Math.max(longest, from - (failed[i - 1]?.from ?? from)), 0);
}

/** The errors with which the attempts of one kind at one node end, unless the node has come back from an outage as long. */
function breakdownOf(stream: readonly RecoveryAttempt[]): readonly RecoveryAttempt[] {
	const last = stream.slice(stream.findLastIndex((one) => !hasFailed(one)) + 1);
	if (last.length === 0 || !stream.some(isServed)) return [];
	const lasted = last.at(-1)!.from - last[0]!.from;
	let answeredAt = Number.POSITIVE_INFINITY;
	for (const [index, one] of stream.entries()) {
		if (hasFailed(one)) continue;
		if (one.from - answeredAt > lasted && hasFailed(stream[index - 1]!)) return [];
		answeredAt = one.from;
	}
	return last;
}

function countIn({ failed, among }: Errors): ErrorCount {
	return { errors: failed.length, attempts: among };
}

/** The highest rate of `true` among this many consecutive flags, or among all if they are fewer. */
function worstBurstOf(flags: readonly boolean[], length: number): ErrorCount {
	let count = 0;
	let most = 0;
	for (const [end, flag] of flags.entries()) {
		count += Number(flag) - Number(flags[end - length] ?? false);
		most = Math.max(most, count);
	}
	return { errors: most, attempts: Math.min(length, flags.length) };
}

/**
 * The probability of at least so many errors if both samples have the same rate: Fisher's exact test, one-sided (Fisher, "The Design
 * of Experiments", 1935).
 */
function chanceOf(sample: ErrorCount, usual: ErrorCount): number {
	const errors = sample.errors + usual.errors;
	const attempts = sample.attempts + usual.attempts;
	const logFactorials = [0];
	for (let n = 1; n <= attempts; n++) logFactorials.push(logFactorials[n - 1]! + Math.log(n));
	const logChoose = (n: number, k: number): number => logFactorials[n]! - logFactorials[k]! - logFactorials[n - k]!;
	let chance = 0;
	for (let k = sample.errors; k <= Math.min(errors, sample.attempts); k++)
		chance += Math.exp(
			logChoose(sample.attempts, k) + logChoose(usual.attempts, errors - k) - logChoose(attempts, errors),
		);
	return chance;
}
