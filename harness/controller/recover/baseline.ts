import {
	betweenAnswers,
	codeOf,
	groupBy,
	hasFailed,
	isAnswered,
	isServed,
	isTurnedAway,
	kindAtNode,
	kindOnKey,
	kindOnKeyAtNode,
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
}

/** How many of some attempts have failed. */
export interface ErrorCount {
	readonly errors: number;
	readonly attempts: number;
}

/** A system has recovered when it has served for this long without an error. */
export const recoveredNanos = 1e9;
/** A series of failures that is less likely than this is no chance. */
const chanceMin = 0.001;
/** Hardly any rate differs significantly from that of fewer attempts, so they clear nothing. */
const sampleMin = 10;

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

/** The most attempts of one kind on one key that have failed in a row, at all nodes or at one. */
export function longestSeries(
	attempts: readonly RecoveryAttempt[],
	isFailure: (attempt: RecoveryAttempt) => boolean,
): number {
	let longest = 0;
	for (const stream of [...groupBy(attempts, kindOnKey), ...groupBy(attempts, kindOnKeyAtNode)]) {
		let length = 0;
		for (const one of stream) {
			length = isFailure(one) ? length + 1 : 0;
			longest = Math.max(longest, length);
		}
	}
	return longest;
}

/** The errors that a system has in ordinary operation. */
export class ErrorBaseline {
	readonly #attempts: readonly RecoveryAttempt[];
	readonly #afterWarmUp: readonly RecoveryAttempt[];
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
		const warmUp = new Set(groupBy(attempts, kindAtNode).flatMap(warmUpOf));
		this.#afterWarmUp = this.#attempts.filter((one) => !warmUp.has(one));
		this.#atServingNodes = betweenAnswers(attempts)
			.filter((one) => one.to < until)
			.sort((a, b) => a.invoked - b.invoked);
		this.#onWorkingKeys = onWorkingKeys(attempts);
	}

	/** See `longestSeries`. */
	longestSeriesOf({ kind, symptom }: Errors): number {
		return longestSeries(this.#attempts, (one) => one.kind === kind && !isServed(one) && symptomOf(one) === symptom);
	}

	/** Whether it has this symptom, and its share of the attempts of some node is not significantly lower. */
	hasShareOf(errors: Errors, level: number): boolean {
		const samples = [countIn(errors), errors.latest ?? []].flat();
		return this.#seriesOf(errors).some((flags) => {
			if (flags.length < Math.min(errors.among, sampleMin)) return false;
			const usual = { errors: flags.filter(Boolean).length, attempts: flags.length };
			return samples.every((sample) => chanceOf(sample, usual) >= level);
		});
	}

	/** Whether a symptom is significantly more frequent among these attempts. All kinds together can show what one is too rare for. */
	isExceededBy(later: readonly RecoveryAttempt[], symptom: string, level: number): boolean {
		const countOf = (attempts: readonly RecoveryAttempt[]): ErrorCount => ({
			errors: attempts.filter((one) => !isServed(one) && symptomOf(one) === symptom).length,
			attempts: attempts.length,
		});
		return chanceOf(countOf(later), countOf(this.#attempts)) < level;
	}

	/** `hasShareOf` for its worst series of as many attempts, because errors come in bursts. */
	hasBurstOf(errors: Errors, level: number): boolean {
		return this.#seriesOf(errors).some((flags) => {
			const length = Math.min(errors.among, flags.length);
			return chanceOf(countIn(errors), { errors: mostIn(flags, length), attempts: length }) >= level;
		});
	}

	/**
	 * For each attempt of the kind, whether it has the symptom: at all nodes, and at each node that has it. After a failover, another
	 * node has the errors of a standby. Empty if no attempt of any kind has the symptom.
	 */
	#seriesOf(errors: Errors): readonly (readonly boolean[])[] {
		const { type, kind, symptom, hasWorkingKeys } = errors;
		const hasSymptom = (one: RecoveryAttempt): boolean => !isServed(one) && symptomOf(one) === symptom;
		const comparable = this.#comparableWith(errors);
		if (!comparable.some(hasSymptom)) return [];
		if (type === 'returned' && areOfStart(comparable.filter(hasSymptom), comparable)) return [];
		const ofKind = comparable.filter((one) => one.kind === kind && (!hasWorkingKeys || this.#onWorkingKeys.has(one)));
		const byNode = groupBy(ofKind, ({ node }) => node).filter((attempts) => attempts.some(hasSymptom));
		return [ofKind, ...byNode].map((attempts) => attempts.map(hasSymptom));
	}

	/** A warm-up explains a slow recovery, but no errors of a node that has served since. */
	#comparableWith({ type, isAtServingNode }: Errors): readonly RecoveryAttempt[] {
		if (isAtServingNode) return this.#atServingNodes;
		return type === 'returned' || type === 'unfinished' ? this.#afterWarmUp : this.#attempts;
	}
}

/** The attempts of one kind at one node before its first answer. A standby has none. */
function warmUpOf(stream: readonly RecoveryAttempt[]): readonly RecoveryAttempt[] {
	return stream.slice(0, Math.max(0, stream.findIndex(isAnswered)));
}

/** Whether these errors never came back after a recovery, and the system then served for longer than they had lasted. */
function areOfStart(failed: readonly RecoveryAttempt[], all: readonly RecoveryAttempt[]): boolean {
	const first = all[0]!;
	const endedAt = failed.at(-1)!.from;
	return longestPause([first, ...failed]) < recoveredNanos && endedAt - first.from < all.at(-1)!.from - endedAt;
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

/** The greatest number of `true` among this many consecutive flags. */
function mostIn(flags: readonly boolean[], length: number): number {
	let count = 0;
	let most = 0;
	for (const [end, flag] of flags.entries()) {
		count += Number(flag) - Number(flags[end - length] ?? false);
		most = Math.max(most, count);
	}
	return most;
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
