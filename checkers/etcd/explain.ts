import type { ViolationKind } from '../linearizability/diagnosis/diagnosis.ts';
import type { SequentialOperation } from '../linearizability/model.ts';
import { describeEntry } from './describe.ts';
import type { KeyRange, RangeAnswer, Transaction, TransactionAnswer } from './requests.ts';
import { agrees, type EtcdStore, execute, type FoundEntries, find, holds } from './store.ts';

interface Explanation {
	/** Completes a sentence about the operation. */
	readonly because: string;
	readonly kind?: ViolationKind;
}

/** Describes in words why an operation is impossible in a store. */
export function explain({ f, input, output }: SequentialOperation, store: EtcdStore): Explanation | undefined {
	if (f === 'range') return explainRange(find(store.entries, input as KeyRange), input as KeyRange, output, store);
	if (f !== 'txn') return undefined;
	const request = input as Transaction;
	const answer = (output ?? {}) as TransactionAnswer;
	const { succeeded, results } = execute(store, request);
	if (answer.succeeded === true && !succeeded) {
		const broken = (request.if ?? []).find((condition) => !holds(store, condition))!;
		return {
			kind: 'lost-update',
			because: `succeeded, although its condition did not hold: ${at(store)} ${found(store, broken.key)}`,
		};
	}
	if (answer.succeeded === false && succeeded) return { because: `failed, although its conditions held ${at(store)}` };
	const steps = (succeeded ? request.do : request.else) ?? [];
	for (const [i, result] of (answer.results ?? []).entries()) {
		const expected = results[i]?.found;
		if (expected === undefined || result === null || agrees(expected, steps[i] as KeyRange, result)) continue;
		return explainRange(expected, steps[i] as KeyRange, result, store);
	}
	if (answer.revision === store.revision)
		return { because: `changed the store, but another change has revision ${store.revision}` };
	return undefined;
}

function explainRange(
	expected: FoundEntries,
	range: KeyRange,
	answer: unknown,
	store: EtcdStore,
): Explanation | undefined {
	const { entries = [], count } = (answer ?? {}) as RangeAnswer;
	const stray = entries.find(({ key }, i) => expected.entries[i]?.[0] !== key);
	const missed = expected.entries.find(([key]) => !entries.some((entry) => entry.key === key));
	const wrong = entries.find(
		(entry, i) => !agrees({ entries: expected.entries.slice(i, i + 1), count: 1 }, range, { entries: [entry] }),
	);
	if (missed !== undefined)
		return { kind: 'stale-read', because: `did not return ${missed[0]}: ${at(store)} ${found(store, missed[0])}` };
	const different = stray ?? wrong;
	if (different !== undefined) {
		return {
			kind: 'stale-read',
			because: `returned ${describeEntry(different)}, but ${at(store)} ${found(store, different.key)}`,
		};
	}
	return count === expected.count
		? undefined
		: { because: `counted ${count} keys, but ${at(store)} there were ${expected.count}` };
}

function at({ revision }: EtcdStore): string {
	return `at revision ${revision}`;
}

function found({ entries }: EtcdStore, key: string): string {
	const entry = entries.get(key);
	return entry === undefined ? `${key} did not exist` : `it was ${describeEntry({ key, ...entry })}`;
}
