import type { History, JsonValue } from '../../harness/model/index.ts';
import { same } from '../shared/canonical.ts';
import { areNumberAndNumeral } from './numerals.ts';
import { type Expected, unknownValue } from './refusals.ts';
import { Revision } from './revision.ts';
import { type FormStep, stepsIn } from './step-lists.ts';
import { type ValueReader, WrittenValues } from './written-values.ts';

/** A transaction, with the indices of its events. */
interface Transaction {
	readonly invoked: number;
	readonly completed: number;
	readonly asked: readonly FormStep[];
	/** Empty unless the transaction ended in `ok` with a value. */
	readonly answered: readonly FormStep[];
}

const listOfSteps: Expected = {
	form: 'a list of steps ["r", key, result], ["w", key, value], ["append", key, element] or ["add", key, element]',
	fits: (part) => Array.isArray(part) && part.length > 0 && stepsIn(part) !== undefined,
};

/**
 * Like `inFormOf`, for transactions: each is a list of steps, and its reads return values in the form of the written
 * ones. Throws an `UnknownFormError` otherwise.
 *
 * @param initial the value of a register before the first write
 * @param alsoWritten other values that reads may return
 */
export function inStepForm(history: History, initial: JsonValue, alsoWritten: readonly JsonValue[] = []): History {
	if (isPlain(history)) return history;
	const revision = new Revision();
	const transactions = transactionsOf(history, revision);
	const writes = transactions.flatMap(({ asked, answered }) => (asked.length > 0 ? asked : answered).filter(isWrite));
	const written = new WrittenValues(initial, [...alsoWritten, ...writes.map((step) => step[2] ?? null)]);
	const kind = writes[0]?.[0];
	const isOfLists = kind === 'append' || kind === 'add';
	const results = transactions.flatMap(({ answered }) => answered.filter(isRead).map((step) => step[2] ?? null));
	const reader = written.readerOf(() => (isOfLists ? results.flat() : results));
	const read = isOfLists ? listReader(reader, written.hasNil) : reader;
	const areKeysConverted = transactions.every(hasKeysOfOtherType);
	for (const { completed, asked, answered } of transactions) {
		if (answered.length === 0) continue;
		const steps = answered.map((step, i): FormStep => {
			const [f, logged, value = null, ...version] = step;
			const key = areKeysConverted ? asked[i]![1] : logged;
			if (areNumberAndNumeral(key, asked[i]?.[1] ?? null) && asked.length === answered.length) {
				throw unknownValue(history, completed, { form: 'steps with the keys of its invocation' });
			}
			if (step.length === 2) return [f, key];
			const converted = (isRead(step) ? read : reader).convert(value);
			if (isWrite(step) || read.canRead(converted)) return [f, key, converted, ...version];
			const form = `steps whose reads return ${isOfLists ? 'lists ' : ''}in the form of ${written.description}`;
			throw unknownValue(history, completed, { form });
		});
		revision.setValue(completed, steps);
	}
	return revision.applyTo(history);
}

/** The operations `txn`. In a history without them, every operation whose argument is a list of steps. */
function transactionsOf(history: History, revision: Revision): readonly Transaction[] {
	const { columns } = history;
	const txn = columns.functions.indexOf('txn');
	const stepsAt = (index: number) => {
		const value = columns.value(index);
		if (value === null) return [];
		const steps = stepsIn(value);
		if (steps === undefined) throw unknownValue(history, index, listOfSteps);
		revision.setValue(index, steps);
		return steps;
	};
	const transactions: Transaction[] = [];
	for (let invoked = 0; invoked < history.length; invoked++) {
		if (columns.types[invoked] !== 0) continue;
		if (txn === -1 ? !stepsIn(columns.value(invoked))?.length : columns.functionIds[invoked] !== txn) continue;
		const completed = columns.partners[invoked]!;
		const asked = stepsAt(invoked);
		transactions.push({
			invoked,
			completed,
			asked,
			answered: columns.types[completed] === 1 ? stepsAt(completed) : [],
		});
	}
	return transactions;
}

/** Reads a list of elements with the reader of one element. Nil is the empty list. */
function listReader({ convert, canRead }: ValueReader, allowsNil: boolean): ValueReader {
	const isElement = (item: JsonValue) => (item === null ? allowsNil : canRead(item));
	return {
		convert: (value) => (Array.isArray(value) ? value.map(convert) : value),
		canRead: (value) => value === null || (Array.isArray(value) && value.every(isElement)),
	};
}

/** Whether the answer has "0" for each key 0, or the reverse. */
function hasKeysOfOtherType({ asked, answered }: Transaction): boolean {
	return answered.every(([f, key], i) => same(f, asked[i]?.[0]) && areNumberAndNumeral(key, asked[i]?.[1] ?? null));
}

const isRead = ([f]: FormStep) => f === 'r';
const isWrite = ([f]: FormStep) => f !== 'r';

const plainNames = ['r', 'w', 'append', 'add'];

/** A fast path for the typical long history: standard names, keys of one type, and numbers as values. */
function isPlain({ columns, length }: History): boolean {
	const txn = columns.functions.indexOf('txn');
	const seen: Seen = { keyType: undefined, hasRegister: false, hasList: false };
	for (let index = 0; index < length; index++) {
		if (columns.types[index]! > 1 || (txn !== -1 && columns.functionIds[index] !== txn)) continue;
		const steps = columns.value(index);
		if (steps === null) continue;
		if (!Array.isArray(steps)) return false;
		for (const step of steps as readonly FormStep[]) if (!isPlainStep(step, seen)) return false;
	}
	return !(seen.hasRegister && seen.hasList);
}

interface Seen {
	keyType: string | undefined;
	/** Whether a step writes or reads a single value. */
	hasRegister: boolean;
	/** Whether a step adds an element or reads a list. */
	hasList: boolean;
}

function isPlainStep(step: FormStep, seen: Seen): boolean {
	if (!Array.isArray(step) || !plainNames.includes(step[0])) return false;
	seen.keyType ??= typeof step[1];
	if (typeof step[1] !== seen.keyType) return false;
	const value = step[2] ?? null;
	if (value === null) return true;
	if (Array.isArray(value)) {
		seen.hasList = true;
		for (const item of value) if (typeof item !== 'number') return false;
		return step[0] === 'r';
	}
	if (step[0] === 'r' || step[0] === 'w') seen.hasRegister = true;
	else seen.hasList = true;
	return typeof value === 'number';
}
