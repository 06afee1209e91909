/** The transactions with which a workload reads all of its keys at the end. The keys are numbered, and a new one replaces the oldest. */
import { fromFunction, limit } from '../../../harness/generator/index.ts';
import type { Generator, Invocation, JsonValue, WorkloadOptions } from '../../../harness/model/index.ts';

/** More steps than any other transaction of these workloads has. */
const readsAtOnce = 8;
/** Keys that are first used later are not read. */
const secondsMax = 75;

/**
 * @param perKey the number of transactions after which a key is replaced
 * @param nameOf the key with this number
 */
export function lastReads({ rate }: WorkloadOptions, perKey: number, nameOf: (key: number) => JsonValue): Generator {
	const readKeys = (index: number): Invocation => ({
		f: 'txn',
		value: Array.from({ length: readsAtOnce }, (_, i) => ['r', nameOf(readsAtOnce * index + i), null]),
	});
	return limit(
		Math.ceil((rate * secondsMax) / perKey / readsAtOnce),
		fromFunction((_, index) => readKeys(index)),
	);
}

/** A `Workload.keyOf`. Otherwise the success of a later read would hide that one of these keys stays locked. */
export function keyOfLastRead({ value }: Invocation): string | undefined {
	if (!Array.isArray(value) || value.length !== readsAtOnce) return undefined;
	const keys = (value as readonly (readonly JsonValue[])[]).map(([, key]) => key);
	return `${keys[0]} to ${keys.at(-1)}`;
}
