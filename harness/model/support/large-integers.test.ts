import fc from 'fast-check';
import { expect, test } from 'vitest';
import { quoteLargeIntegers, unquoteLargeIntegers } from './large-integers.ts';

const mark = '\u2063';

test('quotes the integers that a number cannot hold, wherever they are', () => {
	const digits = fc.integer({ min: 1, max: 22 }).map((count) => '9876543210123456789876'.slice(0, count));
	fc.assert(
		fc.property(fc.array(digits, { maxLength: 12 }), fc.string({ maxLength: 20 }), (numbers, text) => {
			const before = `{"text":${JSON.stringify(text)},"numbers":[`;
			const expected = numbers.map((number) => (Number.isSafeInteger(Number(number)) ? number : `"${mark}${number}"`));
			const quoted = quoteLargeIntegers(`${before}${numbers}]}`, mark);
			expect(quoted).toBe(`${before}${expected}]}`);
			expect(unquoteLargeIntegers(quoted, mark)).toBe(`${before}${numbers}]}`);
		}),
		{ numRuns: 2000 },
	);
});

test('leaves digits in text alone', () => {
	const json = '{"text":"12345678901234567890","more":1}';
	expect(quoteLargeIntegers(json)).toBe(json);
});
