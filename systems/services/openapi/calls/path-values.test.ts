import { expect, it } from 'vitest';
import type { TriedCall } from '../call.ts';
import { readDescription } from '../description/read-description.ts';
import { parseHints } from '../hints.ts';
import { pathValuesOf } from './path-values.ts';

it('names an object as its other parts do, although it is read by another field', async () => {
	const paths = { '/lists/{id}/add': { post: {} }, '/lists/{id}': { delete: {} } };
	const { operations } = await readDescription('api.json', JSON.stringify({ openapi: '3.0.0', paths }));
	const by = (field: string) => ({ id: { kind: 'reference', operation: 'POST /lists', field } }) as const;
	const known: readonly TriedCall[] = [
		{ operation: 'GET /lists/{id}', use: 'repeated', query: {}, headers: {}, path: by('name') },
		{ operation: 'GET /lists/{id}/count', use: 'repeated', query: {}, headers: {}, path: by('id') },
	];
	expect(operations.map((one) => pathValuesOf(one, known, parseHints(''))[0])).toEqual([by('id'), by('name')]);
});
