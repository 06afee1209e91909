import { expect, it } from 'vitest';
import { defineSystem, run, UsageError } from '../../../index.ts';
import { repeat } from '../../generator/index.ts';
import type { Generator, Invocation } from '../../model/index.ts';

const ping = { f: 'ping', value: null };

it.each([
	[
		'an operation that is null',
		{ operations: () => repeat(() => null as never) },
		/generator of `operations`.*got `null`/,
	],
	['an operation without `f`', { operations: () => repeat({ value: 1 } as Invocation) }, /got `{"value":1}`/],
	['no generator', { operations: () => null as never }, /`operations` to return a generator.*got `null`/],
	[
		'an operation instead of a generator',
		{ operations: () => repeat(ping, 1), finalOperations: () => ping as unknown as Generator },
		/`finalOperations` to return a generator.*got `{"f":"ping","value":null}`/,
	],
])('names the function that returned %s', async (_, operations, message) => {
	const system = defineSystem({
		...operations,
		name: 'unasked',
		nemeses: [],
		createNode: (node) => (request) => node.reply(request, { type: 'ping_ok' }),
		check: [{ checker: 'statistics' }],
	});
	const failure = await run({ system, time: '1s', seed: 1 }).catch((error: unknown) => error);
	expect(failure).toBeInstanceOf(UsageError);
	expect((failure as Error).message).toMatch(message);
});
