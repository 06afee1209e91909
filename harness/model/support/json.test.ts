import fc from 'fast-check';
import { expect, it } from 'vitest';
import { canonicalJson, isSameJson, type JsonValue } from './json.ts';

/** Few different values, so that equal ones are frequent. */
const { data } = fc.letrec<{ data: JsonValue }>((tie) => ({
	data: fc.oneof(
		{ depthSize: 'small', withCrossShrink: true },
		fc.constantFrom<JsonValue>(0, 1, '', '1', null, true, false),
		fc.array(tie('data'), { maxLength: 2 }),
		fc.tuple(tie('data'), tie('data')).map(([a, b]) => ({ a, b })),
		tie('data').map((a) => ({ a })),
	),
}));

it('agrees with the JSON texts of data whose fields have the same order', () => {
	fc.assert(
		fc.property(data, data, (a, b) => {
			expect(isSameJson(a, b)).toBe(JSON.stringify(a) === JSON.stringify(b));
			expect(isSameJson(a, structuredClone(a))).toBe(true);
		}),
		{ numRuns: 2000 },
	);
});

it('takes an undefined field for a missing one, as JSON does', () => {
	const withUndefined = { a: 1, b: undefined } as unknown as JsonValue;
	expect([isSameJson(withUndefined, { a: 1 }), isSameJson({ a: 1 }, withUndefined)]).toEqual([true, true]);
	expect(isSameJson(withUndefined, { a: 1, b: null })).toBe(false);
});

it('ignores the order of fields, and has one text for all orders', () => {
	const reversed = (value: JsonValue): JsonValue => {
		if (Array.isArray(value)) return value.map(reversed);
		if (typeof value !== 'object' || value === null) return value;
		return Object.fromEntries(
			Object.entries(value)
				.reverse()
				.map(([name, field]) => [name, reversed(field)]),
		);
	};
	fc.assert(
		fc.property(data, data, (a, b) => {
			expect(isSameJson(a, reversed(a))).toBe(true);
			expect(canonicalJson(a)).toBe(canonicalJson(reversed(a)));
			expect(canonicalJson(a) === canonicalJson(b)).toBe(isSameJson(a, b));
		}),
	);
});
