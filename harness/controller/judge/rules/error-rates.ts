/** Decides whether a fault has raised the rate of errors that the system also has without faults. */
import type { RecordedRun } from '../../execute/execute.ts';
import {
	betweenAnswers,
	fromFirstToLast,
	groupBy,
	hasFailed,
	isRefusedRegardlessOfData,
	isServed,
	keyOf,
	keyStreamsOf,
	kindAtNode,
	type RecoveryAttempt,
} from '../../recover/attempts.ts';
import {
	chanceMin,
	ErrorBaseline,
	type ErrorCount,
	hasSymptom,
	rateOf,
	rateOfAnyNode,
	significance,
	suspicionLevel,
	UsualRate,
} from '../../recover/baseline.ts';
import type { SuspectErrors } from '../../recover/suspect-errors.ts';
import { furtherLoadMsOf, withLoadOf } from '../control-runs.ts';
import type { RunFinding } from '../finding.ts';

const checker = 'recovery';
const reasons = {
	risen: 'The system has such errors without faults too, but far fewer',
	lasting: 'The system has such errors without faults too, but they stay more frequent in a longer run',
	untested:
		'Without faults, such errors have a lower average rate. They may be a burst or a quota, but no longer run could show that',
} as const;

type Attempts = readonly RecoveryAttempt[];

/** A part of a system, such as a node or a key. */
interface Part {
	readonly has: (attempt: RecoveryAttempt) => boolean;
	/** The attempts on it that are compared. */
	readonly sample: Attempts;
	readonly usual: UsualRate;
}

/**
 * A rate above the worst burst of the control run has risen. One that only exceeds its average may be a burst, so both runs are
 * repeated with a longer load. It stays suspect where that load does not reach.
 *
 * @param errors errors that last until the end of the run
 */
export function ifRateHasRisen(
	errors: SuspectErrors,
	run: RecordedRun,
	baseline: ErrorBaseline,
	report: (errors: SuspectErrors, reason: string) => RunFinding,
): readonly RunFinding[] {
	// A fault may change the leader and the data, and so the shares of redirections and conflicts.
	const [example] = errors.failed;
	if (example.outcome === 'redirected' || !(hasFailed(example) || isRefusedRegardlessOfData(example))) return [];
	const healed = betweenAnswers(attemptsFrom(errors.period.from, errors.kind, run));
	const rates = new ErrorRates(errors, healed, baseline);
	const [risen] = rates.aboveBursts();
	if (risen !== undefined) return [report(rates.errorsOf(risen), reasons.risen)];
	if (!rates.areSuspect()) return [];
	const untestedBy = (further: Attempts): readonly RunFinding[] => {
		const part = rates.aboveAverage().find((one) => !rates.isRetested(one, further));
		return part === undefined ? [] : [report(rates.errorsOf(part), reasons.untested)];
	};
	const furtherLoadMs = furtherLoadMsOf(run);
	if (furtherLoadMs === undefined) return untestedBy([]);
	const conclude = (longer: RecordedRun | Error): readonly RunFinding[] => {
		if (longer instanceof Error) return [report(errors, 'A longer run has ended with an error')];
		// No other rule sees an outage in the longer run, so its last failures count too.
		const further = attemptsFrom(run.attempts.at(-1)!.from, errors.kind, longer).filter((one) => rates.isServing(one));
		if (!new ErrorRates(errors, further, baseline).areSuspect()) return untestedBy(further);
		const byLongerControl = (control: RecordedRun | Error): readonly RunFinding[] => {
			if (control instanceof Error) return [report(errors, 'A longer run without faults has ended with an error')];
			return exceedBurstsOf(control, errors, further) ? [report(errors, reasons.lasting)] : untestedBy(further);
		};
		return [
			{
				checker,
				level: 'open',
				control: { ...withLoadOf(errors.failed, run), furtherLoadMs },
				conclude: byLongerControl,
			},
		];
	};
	return [{ checker, level: 'open', control: { ...run.spec, furtherLoadMs }, conclude }];
}

/** Whether the symptom of some errors is more frequent among these attempts than in the worst burst of a control run. */
export function exceedBurstsOf(control: RecordedRun, errors: SuspectErrors, attempts: Attempts): boolean {
	return new ErrorRates(errors, attempts, new ErrorBaseline(control.attempts)).aboveBursts().length > 0;
}

export function attemptsFrom(time: number, kind: string, { attempts }: RecordedRun): Attempts {
	return attempts.filter((one) => one.kind === kind && one.from >= time);
}

function inOrder(attempts: Attempts): Attempts {
	return attempts.toSorted((a, b) => a.invoked - b.invoked);
}

/** Splits the attempts of one kind into parts, because the ordinary errors of one part can hide the new errors of another. */
class ErrorRates {
	readonly #errors: SuspectErrors;
	readonly #attempts: Attempts;
	/** The parts of one partition share their significance level (Bonferroni correction). */
	readonly #partitions: readonly (readonly Part[])[];
	/** Earlier errors may be those of the recovery. */
	readonly #laterHalf: ReadonlySet<RecoveryAttempt>;
	readonly #servingNodes: ReadonlySet<string>;

	constructor(errors: SuspectErrors, attempts: Attempts, baseline: ErrorBaseline) {
		const { kind, symptom } = errors;
		const sample = inOrder(attempts);
		const usual = baseline.whileServing(symptom).filter((one) => one.kind === kind);
		this.#errors = errors;
		this.#attempts = sample;
		this.#partitions = [
			...[byKey, asWhole, byRateOfKey].map((split) => split(onsets(sample, symptom), onsets(usual, symptom), symptom)),
			...[asWhole, byNode].map((split) => split(sample, usual, symptom)),
		];
		this.#laterHalf = new Set(sample.slice(sample.length >> 1));
		this.#servingNodes = new Set([...this.#laterHalf].map(({ node }) => node));
	}

	/** Whether a part is worth a longer run. */
	areSuspect(): boolean {
		return this.#beyond(significance, (usual, rate, level) => usual.hasShareOf([rate], level)).length > 0;
	}

	/** The parts that exceed their usual average, and not only during the recovery. */
	aboveAverage(): readonly Part[] {
		const parts = this.#beyond(chanceMin, (usual, rate, level) => usual.hasShareOf([rate], level));
		return parts.filter((part) => this.#lasts(part));
	}

	/** The same for their worst usual burst. */
	aboveBursts(): readonly Part[] {
		const parts = this.#beyond(chanceMin, (usual, rate, level) => usual.hasBurstOf(rate, level));
		return parts.filter((part) => this.#lasts(part));
	}

	/** Whether the node of an attempt has served the kind after the recovery. */
	isServing({ node }: RecoveryAttempt): boolean {
		return this.#servingNodes.has(node);
	}

	/** Whether a part works during as many further attempts as have made it suspect. */
	isRetested(part: Part, further: Attempts): boolean {
		return fromFirstToLast(further.filter(part.has), isServed).length >= this.#laterOf(part).length;
	}

	errorsOf(part: Part): SuspectErrors {
		const { type, kind, symptom, period, causes } = this.#errors;
		const isError = (one: RecoveryAttempt): boolean => hasSymptom(one, symptom);
		const among = fromFirstToLast(this.#attempts.filter(part.has), isError);
		const [first, ...others] = among.filter(isError);
		return { type, kind, symptom, failed: [first!, ...others], among: among.length, period, causes };
	}

	#beyond(level: number, explains: (usual: UsualRate, rate: ErrorCount, level: number) => boolean): readonly Part[] {
		return this.#partitions.flatMap((parts) =>
			parts.filter(({ sample, usual }) => {
				const rate = rateOf(this.#errors.symptom, sample);
				return rate.errors > 0 && !explains(usual, rate, level / parts.length);
			}),
		);
	}

	#lasts(part: Part): boolean {
		return !part.usual.hasShareOf([rateOf(this.#errors.symptom, this.#laterOf(part))], suspicionLevel);
	}

	#laterOf({ sample }: Part): Attempts {
		return sample.filter((one) => this.#laterHalf.has(one));
	}
}

/** An outage of a node then counts as one error. Otherwise it would hide errors at other times, and look like errors of the keys in use. */
function onsets(attempts: Attempts, symptom: string): Attempts {
	const withoutRepeats = (atNode: Attempts): Attempts =>
		atNode.filter((_, i) => i === 0 || !hasSymptom(atNode[i - 1]!, symptom));
	return inOrder(groupBy(attempts, kindAtNode).flatMap(withoutRepeats));
}

function asWhole(sample: Attempts, usual: Attempts, symptom: string): readonly Part[] {
	return [{ has: () => true, sample, usual: new UsualRate(symptom, [usual]) }];
}

function byNode(sample: Attempts, usual: Attempts, symptom: string): readonly Part[] {
	const ofAnyNode = rateOfAnyNode(symptom, usual);
	return groupBy(sample, kindAtNode).map((atNode) => ({
		has: ({ node }) => node === atNode[0].node,
		sample: atNode,
		usual: ofAnyNode,
	}));
}

/** The standard of a key is the same key, or any key if the control run has used it too little. */
function byKey(sample: Attempts, usual: Attempts, symptom: string): readonly Part[] {
	const keyByKey = whileKeysWork(usual).flat();
	const ofAnyKey = new UsualRate(symptom, [keyByKey]);
	const onKeys = new Map(groupBy(keyByKey, keyOf).map((ofKey) => [keyOf(ofKey[0]), ofKey]));
	return whileKeysWork(sample).map((stream) => {
		const key = keyOf(stream[0]!);
		const nodes = new Set(stream.map(({ node }) => node));
		const onSameKey = onKeys.get(key) ?? [];
		return {
			has: (one) => keyOf(one) === key && nodes.has(one.node),
			sample: stream,
			usual: new Set(onSameKey).size >= stream.length ? new UsualRate(symptom, [onSameKey]) : ofAnyKey,
		};
	});
}

/** The outage of a key has its own rule. */
function whileKeysWork(attempts: Attempts): readonly Attempts[] {
	const streams = keyStreamsOf(attempts.filter(({ key }) => key !== undefined));
	return streams.filter((stream) => stream.some(isServed)).map((stream) => fromFirstToLast(stream, isServed));
}

/**
 * Two strata: the keys that fail more often than the average, and the others. They show a rise on many keys, such as those of a shard,
 * that is too small on each. Both runs together decide the stratum of a key, so that the choice favors neither.
 */
function byRateOfKey(all: Attempts, usual: Attempts, symptom: string): readonly Part[] {
	const sample = groupBy(all, kindAtNode).flatMap((atNode) => [...new Set(whileKeysWork(atNode).flat())]);
	const shareIn = (attempts: Attempts): number => rateOf(symptom, attempts).errors / attempts.length;
	const pooled = [...sample, ...usual];
	const average = shareIn(pooled);
	const isAbove = new Map(groupBy(pooled, keyOf).map((ofKey) => [keyOf(ofKey[0]), shareIn(ofKey) > average]));
	return [true, false].map((stratum) => {
		const has = (one: RecoveryAttempt): boolean => isAbove.get(keyOf(one)) === stratum;
		return { has, sample: sample.filter(has), usual: new UsualRate(symptom, [usual.filter(has)]) };
	});
}
