import { gunzipSync, inflateRawSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { gzipPieces } from './gzip-pieces.ts';

it('creates one gzip member, which browsers can read completely', () => {
	for (const texts of [[], ['a\n'], ['one\n'.repeat(20_000), 'zwölf\n', '']]) {
		const file = Buffer.concat([...gzipPieces(texts)]);
		expect(gunzipSync(file).toString()).toBe(texts.join(''));
		// With several members, this would be only the first one.
		expect(inflateRawSync(file.subarray(10)).toString()).toBe(texts.join(''));
	}
});
