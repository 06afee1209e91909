import type { JsonValue } from '../../harness/model/index.ts';
import { isVersioned } from './arguments.ts';
import type { Calls } from './calls.ts';
import { conversionTo } from './numerals.ts';
import type { ValueReader, WrittenValues } from './written-values.ts';

/** The written values of a history, and the reader of the values in its answers. */
export interface HistoryValues extends ValueReader {
	readonly written: WrittenValues;
}

const noEffect = 'fail (no effect) or info (unknown outcome)';
const isNumber = (value: JsonValue) => typeof value === 'number';

/** Reads answers that are one written value, as those of `read` and `dequeue`. */
export function readValues(calls: Calls, { written, convert, canRead }: HistoryValues): void {
	calls.requireAnswers(({ output }) => canRead(convert(output)), {
		form: `in the form of ${written.description}`,
		meanings: `a JSON value, null (no value), ${noEffect}`,
		fits: (part) => written.has(part),
	});
	for (const call of calls.answered) calls.setOutput(call, convert(call.output));
}

/** Reads the `old` of `cas [old, new]`. A client may pass it on as it has read it: `cas ["0", 1]` after `write 0`. */
export function readExpectedValues(calls: Calls, { written, convert, canRead }: HistoryValues): void {
	for (const call of calls.all) {
		const [logged, next] = call.input as readonly [JsonValue, JsonValue];
		const old = convert(logged);
		if (old !== logged) calls.setInput(call, [old, next]);
		if (call.completed === -1 || call.output === false || canRead(old)) continue;
		throw calls.unknownArgument(call, { form: `a pair [old, new] in the form of ${written.description}` });
	}
}

/** Reads an ordered list. A nil that was never written may be a gap or padding, so it is refused. */
export function readLists(calls: Calls, values: HistoryValues): void {
	requireLists(calls, values, values.written.hasNil);
	for (const call of calls.answered) calls.setOutput(call, itemsOf(call.output, values));
}

/** Reads the elements of a set. Nil is not an element unless it was written. */
export function readElements(calls: Calls, values: HistoryValues): void {
	requireLists(calls, values, true);
	for (const call of calls.answered) {
		const items = itemsOf(call.output, values);
		const hasGaps = !values.written.hasNil && items.includes(null);
		calls.setOutput(call, hasGaps ? items.filter((item) => item !== null) : items);
	}
}

function requireLists(calls: Calls, { written, convert, canRead }: HistoryValues, allowsNil: boolean): void {
	const isItem = (item: JsonValue) => (item === null ? allowsNil : canRead(convert(item)));
	const isList = (value: JsonValue) => Array.isArray(value) && value.every(isItem);
	calls.requireAnswers(({ output }) => output === null || isList(output), {
		form: `a list in the form of ${written.description}`,
		meanings: `null (an empty list), ${noEffect}`,
		fits: isList,
	});
}

function itemsOf(output: JsonValue, { convert }: HistoryValues): readonly JsonValue[] {
	const items = (output ?? []) as readonly JsonValue[];
	return items.every((item) => convert(item) === item) ? items : items.map(convert);
}

export function readTexts(calls: Calls): void {
	const convert = conversionTo('text', calls.outputs);
	const fits = (value: JsonValue) => typeof value === 'string';
	const meanings = `a "text", null (no value), ${noEffect}`;
	calls.requireAnswers(({ output }) => fits(convert(output) ?? ''), { form: 'a text', meanings, fits });
	for (const call of calls.answered) calls.setOutput(call, convert(call.output) ?? '');
}

export function readCounts(calls: Calls): void {
	const convert = conversionTo('number', calls.outputs);
	const expected = { form: 'a number', meanings: `a number, ${noEffect}`, fits: isNumber };
	calls.requireAnswers(({ output }) => isNumber(convert(output) ?? 0), expected);
	for (const call of calls.answered) calls.setOutput(call, convert(call.output) ?? 0);
}

export function readNumbers(calls: Calls): void {
	readCounts(calls);
	readIds(calls);
}

/** Whether over 90% of the answers are nil. A valid verdict would then say nothing. */
export function areMostlyNil(nils: number, answers: number): boolean {
	return 10 * nils > 9 * answers;
}

function refuseMostlyNil(calls: Calls): void {
	const nils = calls.answered.filter(({ output }) => output === null);
	if (!areMostlyNil(nils.length, calls.answered.length)) return;
	throw calls.unknownAnswers(nils, { form: 'a value, but over 90% are nil', meanings: noEffect });
}

export function readIds(calls: Calls): void {
	refuseMostlyNil(calls);
	for (const call of calls.answered) if (call.output === null) calls.forget(call);
}

export function readTokens(calls: Calls): void {
	refuseMostlyNil(calls);
	const granted = calls.outputs.filter((output) => output !== false);
	const convert = conversionTo('number', granted);
	const fits = (value: JsonValue) => typeof value === 'number' && value > 0;
	calls.requireAnswers(({ output }) => output === null || output === false || fits(convert(output)), {
		form: 'a fencing token above 0, or false',
		meanings: `a number, ${noEffect}`,
		fits,
	});
	for (const call of calls.answered) {
		if (call.output === null) calls.forget(call);
		else if (call.output === false) calls.fail(call);
		else calls.setOutput(call, convert(call.output));
	}
}

export function readVersioned(calls: Calls): void {
	calls.requireAnswers(({ output }) => output === null || isVersioned(output), {
		form: '{"value": …, "version": 1}, or nil',
		meanings: `null (no value), ${noEffect}`,
		fits: isVersioned,
	});
}
