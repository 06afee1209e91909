import type { JsonValue, UnknownFormError } from '../../harness/model/index.ts';
import type { Calls, FormCall } from './calls.ts';
import { areNumberAndNumeral, isNumeral } from './numerals.ts';
import { isEcho, tookEffect } from './read-outcomes.ts';
import type { WrittenValues } from './written-values.ts';

/**
 * Reads the answers of an unconditional change, such as `write` or `enqueue`. Its `ok` says that it took effect, so it
 * may return anything: "OK", a version, the previous value. Only false leaves its outcome unknown.
 *
 * If the answers differ in more than numbers and written values, as "OK" and "busy" do, some may report a failure. The
 * function then returns the refusal that replaces an invalid verdict.
 */
export function readAcknowledgements(calls: Calls, written: WrittenValues): UnknownFormError | undefined {
	const shapes = new Set<string>();
	const unread: FormCall[] = [];
	for (const call of calls.answered) {
		const { input, output } = call;
		const repeats = isEcho(call) || areNumberAndNumeral(input, output);
		if (output === false && !repeats) calls.forget(call);
		else {
			const shape = repeats ? data : shapeOf(output, written);
			shapes.add(shape);
			if (shape !== data) unread.push(call);
		}
	}
	return shapes.size > 1 ? calls.unknownAnswers(unread, tookEffect) : undefined;
}

/** The shape of an answer that cannot report a failure. */
const data = '';

/** Describes an answer without its numbers and written values. */
function shapeOf(value: JsonValue, written: WrittenValues): string {
	if (value === null || value === true || typeof value === 'number' || isNumeral(value)) return data;
	if (written.has(value)) return data;
	if (typeof value !== 'object') return JSON.stringify(value);
	if (Array.isArray(value)) return [...new Set(value.map((item) => shapeOf(item, written)))].join('');
	const fields = Object.entries(value).map(([name, field]) => `${name}:${shapeOf(field, written)}`);
	return `{${fields.sort().join(',')}}`;
}
