/** Finds keys that still work, but fail far more often than without faults. The other keys hide that in the rate of a node. */
import {
	betweenAnswers,
	fromFirstToLast,
	hasFailed,
	isRefusedRegardlessOfData,
	isServed,
	keyOf,
	keyStreamsOf,
	type RecoveryAttempt,
} from '../../recover/attempts.ts';
import { hasSymptom, isMoreFrequent, rateOf, suspicionLevel, worstBurstOf } from '../../recover/baseline.ts';
import type { SuspectErrors } from '../../recover/suspect-errors.ts';

/**
 * Narrows errors of the last period to a key on which they stay more frequent than in a control run. Undefined if there is none.
 *
 * @param level the significance for all keys together (Bonferroni correction)
 */
export function riseOnKey(
	{ kind, symptom, failed: [example], period, causes }: SuspectErrors,
	attempts: readonly RecoveryAttempt[],
	control: readonly RecoveryAttempt[],
	level: number,
): SuspectErrors | undefined {
	const dependsOnData = !hasFailed(example) && !isRefusedRegardlessOfData(example);
	if (period.to !== Number.POSITIVE_INFINITY || dependsOnData) return undefined;
	const calm = attempts.filter(({ from }) => from >= period.from);
	const streams = streamsOf(kind, calm);
	const usual = streamsOf(kind, control).flat();
	const usualRate = rateOf(symptom, usual);
	const middle = calm[calm.length >> 1]?.from ?? period.from;
	const lasts = (stream: readonly RecoveryAttempt[]): boolean => {
		const later = stream.filter(({ from }) => from >= middle);
		return isMoreFrequent(rateOf(symptom, later), usualRate, suspicionLevel);
	};
	const exceedsBursts = (stream: readonly RecoveryAttempt[]): boolean => {
		const key = keyOf(stream[0]!);
		const onSameKey = usual.filter((one) => keyOf(one) === key);
		const standard = new Set(onSameKey).size >= stream.length ? onSameKey : usual;
		const flags = standard.map((one) => hasSymptom(one, symptom));
		return isMoreFrequent(rateOf(symptom, stream), worstBurstOf(flags, stream.length), level / streams.length);
	};
	const risen =
		streams.filter((stream) => rateOf(symptom, stream).errors > 0 && lasts(stream)).find(exceedsBursts) ?? [];
	const [first, ...others] = risen.filter((one) => hasSymptom(one, symptom));
	return (
		first && { type: 'unfinished', kind, symptom, failed: [first, ...others], among: risen.length, period, causes }
	);
}

/** The attempts on each key while it and their node worked: see `keyStreamsOf`. The outage of a key has its own rule. */
function streamsOf(kind: string, attempts: readonly RecoveryAttempt[]): readonly (readonly RecoveryAttempt[])[] {
	const ofKind = attempts.filter((one) => one.kind === kind && one.key !== undefined);
	const atServingNodes = betweenAnswers(ofKind).toSorted((a, b) => a.invoked - b.invoked);
	return keyStreamsOf(atServingNodes).map((stream) => fromFirstToLast(stream, isServed));
}
