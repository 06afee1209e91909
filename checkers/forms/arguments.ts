import type { JsonValue } from '../../harness/model/index.ts';
import { same } from '../shared/canonical.ts';
import type { Calls } from './calls.ts';
import type { ArgumentForm } from './model-forms.ts';
import { conversionTo, unchanged } from './numerals.ts';
import type { Expected } from './refusals.ts';
import { isMap } from './written-values.ts';

type Test = (value: JsonValue) => boolean;

const isPair: Test = (value) => Array.isArray(value) && value.length === 2;

const expected: { readonly [form in Exclude<ArgumentForm, 'none'>]: Expected & { readonly fits: Test } } = {
	value: { form: 'a value', fits: () => true },
	pair: { form: 'a pair [old, new]', fits: isPair },
	number: { form: 'a number', fits: (value) => typeof value === 'number' },
	amount: {
		form: 'a non-negative integer, or nil for 1',
		fits: (value) => value === null || (Number.isSafeInteger(value) && (value as number) >= 0),
	},
	text: { form: 'a text', fits: (value) => typeof value === 'string' },
	versioned: {
		form: '{"value": …} or {"value": …, "version": 1}',
		fits: (value) => isVersioned(value) && 'value' in value,
	},
	'versioned-pair': {
		form: 'a pair [old, new]',
		fits: (value) => isPair(isVersioned(value) ? (value['value'] ?? null) : value),
	},
};

/** Checks the arguments of a function, including those of failed operations. Returns the values that they write. */
export function readArguments(calls: Calls, argument: ArgumentForm): readonly JsonValue[] {
	if (argument === 'none') return refuseArguments(calls);
	const inputs = calls.all.map(({ input }) => input);
	const type = argument === 'amount' ? 'number' : argument;
	const convert = type === 'number' || type === 'text' ? conversionTo(type, inputs) : unchanged;
	return calls.all.map((call) => {
		const value = convert(call.input);
		if (!expected[argument].fits(value)) throw calls.unknownArgument(call, expected[argument]);
		calls.setInput(call, value);
		return argument === 'pair' ? ((value as readonly JsonValue[])[1] as JsonValue) : value;
	});
}

/**
 * Arguments that differ between operations may select an object or a count, which the model would ignore. A `read` with a key has named
 * its object, so its argument may select a replica.
 */
function refuseArguments(calls: Calls): readonly JsonValue[] {
	const [first, ...others] = calls.answered.filter(
		(call) => call.input !== null && !same(call.input, call.output) && !calls.isReadOfKey(call),
	);
	const other = others.find(({ input }) => !same(input, first?.input));
	if (other === undefined) return [];
	throw calls.unknownArgument(other, { form: 'nil (the name of an object belongs in `key`)' });
}

/** Whether a value is a map with `value`, a numeric `version` or both, and no other field. */
export function isVersioned(value: JsonValue): value is { readonly [field: string]: JsonValue } {
	if (!isMap(value)) return false;
	const names = Object.keys(value);
	const isKnown = (name: string) => name === 'value' || (name === 'version' && typeof value[name] === 'number');
	return names.length > 0 && names.every(isKnown);
}
