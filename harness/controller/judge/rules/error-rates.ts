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
	afterWarmUp,
	chanceMin,
	type ErrorCount,
	hasSymptom,
	isMoreFrequent,
	rateOf,
	significance,
	suspicionLevel,
	worstBurstOf,
} from '../../recover/baseline.ts';
import type { SuspectErrors } from '../../recover/suspect-errors.ts';
import { furtherLoadMsOf, withoutFaults } from '../control-runs.ts';
import type { RunFinding } from '../finding.ts';

const checker = 'recovery';

type Attempts = readonly RecoveryAttempt[];

/** A part of the attempts of a run, such as those on one key, and the attempts of the control run that are its standard. */
interface Comparison {
	readonly sample: Attempts;
	readonly usual: Attempts;
}

/**
 * A rate above the worst burst of the control run has risen. One that only exceeds its average may be a burst, so both runs are
 * repeated with a longer load.
 *
 * @param errors errors that last until the end of the run
 */
export function ifRateHasRisen(
	errors: SuspectErrors,
	run: RecordedRun,
	control: RecordedRun,
	report: (errors: SuspectErrors, reason: string) => RunFinding,
): readonly RunFinding[] {
	// A fault may change the leader and the data, and so the shares of redirections and conflicts.
	const [example] = errors.failed;
	if (example.outcome === 'redirected' || !(hasFailed(example) || isRefusedRegardlessOfData(example))) return [];
	const rates = new ErrorRates(errors, attemptsFrom(errors.period.from, run), control.attempts);
	const rise = rates.rise();
	if (rise !== undefined) return [report(rise, 'The system has such errors without faults too, but far fewer')];
	const furtherLoadMs = furtherLoadMsOf(run);
	if (furtherLoadMs === undefined || !rates.exceedAverage()) return [];
	const conclude = (longer: RecordedRun | Error): readonly RunFinding[] => {
		if (longer instanceof Error) return [report(errors, 'A longer run has ended with an error')];
		const further = attemptsFrom(run.attempts.at(-1)!.from, longer);
		if (!new ErrorRates(errors, further, control.attempts).exceedAverage()) return [];
		const byLongerControl = (longerControl: RecordedRun | Error): readonly RunFinding[] => {
			const hasRisen = longerControl instanceof Error || new ErrorRates(errors, further, longerControl.attempts).rise();
			const reason = 'The system has such errors without faults too, but they stay more frequent in a longer run';
			return hasRisen ? [report(errors, reason)] : [];
		};
		return [{ checker, level: 'open', control: { ...withoutFaults(run), furtherLoadMs }, conclude: byLongerControl }];
	};
	return [{ checker, level: 'open', control: { ...run.spec, furtherLoadMs }, conclude }];
}

function attemptsFrom(time: number, { attempts }: RecordedRun): Attempts {
	return attempts.filter(({ from }) => from >= time);
}

/** The rates of one symptom of one kind at serving nodes: on each key, at each node, and in the cluster. */
class ErrorRates {
	readonly #errors: SuspectErrors;
	/** The comparisons of one family share their significance level (Bonferroni correction). */
	readonly #families: readonly (readonly Comparison[])[];
	readonly #laterHalf: ReadonlySet<RecoveryAttempt>;

	constructor(errors: SuspectErrors, attempts: Attempts, control: Attempts) {
		const { kind, symptom } = errors;
		const all = { sample: atServingNodes(kind, attempts), usual: afterWarmUp(atServingNodes(kind, control), symptom) };
		this.#errors = errors;
		this.#families = [byKey(all), withoutFlakyKeys(all, symptom), [all], byNode(all), [onsets(all, symptom)]];
		this.#laterHalf = new Set(all.sample.slice(all.sample.length >> 1));
	}

	exceedAverage(): boolean {
		return this.#above((one) => rateOf(this.#errors.symptom, one.usual), significance).length > 0;
	}

	/** The errors of a part that exceeds the worst burst of the control run, and not only during the recovery. */
	rise(): SuspectErrors | undefined {
		const { type, kind, symptom, period, causes } = this.#errors;
		const isError = (one: RecoveryAttempt): boolean => hasSymptom(one, symptom);
		const lasts = ({ sample, usual }: Comparison): boolean => {
			const later = sample.filter((one) => this.#laterHalf.has(one));
			return isMoreFrequent(rateOf(symptom, later), rateOf(symptom, usual), suspicionLevel);
		};
		const risen = this.#above(({ sample, usual }) => worstBurstOf(usual.map(isError), sample.length), chanceMin);
		const among = fromFirstToLast(risen.find(lasts)?.sample ?? [], isError);
		const [first, ...others] = among.filter(isError);
		return first && { type, kind, symptom, failed: [first, ...others], among: among.length, period, causes };
	}

	#above(standardOf: (comparison: Comparison) => ErrorCount, level: number): readonly Comparison[] {
		return this.#families.flatMap((family) =>
			family.filter((one) => {
				const rate = rateOf(this.#errors.symptom, one.sample);
				return rate.errors > 0 && isMoreFrequent(rate, standardOf(one), level / family.length);
			}),
		);
	}
}

function atServingNodes(kind: string, attempts: Attempts): Attempts {
	return betweenAnswers(attempts.filter((one) => one.kind === kind)).toSorted((a, b) => a.invoked - b.invoked);
}

/** After a failover, a node may have the errors of any other. */
function byNode({ sample, usual }: Comparison): readonly Comparison[] {
	const nodeByNode = groupBy(usual, kindAtNode).flat();
	return groupBy(sample, kindAtNode).map((atNode) => ({ sample: atNode, usual: nodeByNode }));
}

/** The standard of a key is the same key, or any key if the control run has used it too little. */
function byKey({ sample, usual }: Comparison): readonly Comparison[] {
	const keyByKey = whileKeysWork(usual).flat();
	const onKeys = new Map(groupBy(keyByKey, keyOf).map((ofKey) => [keyOf(ofKey[0]), ofKey]));
	return whileKeysWork(sample).map((stream) => {
		const onSameKey = onKeys.get(keyOf(stream[0]!)) ?? [];
		return { sample: stream, usual: new Set(onSameKey).size >= stream.length ? onSameKey : keyByKey };
	});
}

/** The outage of a key has its own rule. */
function whileKeysWork(attempts: Attempts): readonly Attempts[] {
	const streams = keyStreamsOf(attempts.filter(({ key }) => key !== undefined));
	return streams.filter((stream) => stream.some(isServed)).map((stream) => fromFirstToLast(stream, isServed));
}

/** Keys that stand out in both runs would hide a small rise on all others. */
function withoutFlakyKeys({ sample, usual }: Comparison, symptom: string): readonly Comparison[] {
	const average = rateOf(symptom, usual);
	const flaky = groupBy(usual, keyOf).filter((ofKey) => {
		const rate = rateOf(symptom, ofKey);
		return rate.errors > 0 && isMoreFrequent(rate, average);
	});
	const keys = new Set(flaky.map(([first]) => keyOf(first)));
	const isSteady = (one: RecoveryAttempt): boolean => !keys.has(keyOf(one));
	const steady = { sample: sample.filter(isSteady), usual: usual.filter(isSteady) };
	const onFlakyKeys = sample.filter((one) => !isSteady(one));
	return isMoreFrequent(rateOf(symptom, onFlakyKeys), rateOf(symptom, steady.sample), significance) ? [steady] : [];
}

/** An outage then counts as one error. Otherwise a maintenance window would hide errors at all other times. */
function onsets({ sample, usual }: Comparison, symptom: string): Comparison {
	const withoutRepeats = (attempts: Attempts): Attempts =>
		groupBy(attempts, kindAtNode)
			.flatMap((stream) => stream.filter((_, i) => i === 0 || !hasSymptom(stream[i - 1]!, symptom)))
			.sort((a, b) => a.invoked - b.invoked);
	return { sample: withoutRepeats(sample), usual: withoutRepeats(usual) };
}
