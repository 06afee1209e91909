import { describe, expect, it } from 'vitest';
import { defineSystem, run } from '../../../index.ts';
import { registryOf } from '../../../library/test-run.ts';
import { fromFunction, limit } from '../../generator/index.ts';
import { asyncClient } from '../../model/public.ts';
import { whyNoLinuxSimulation } from '../../runtimes/simulation/linux/index.ts';
import { versions } from '../store/versions.ts';
import { repetitionsOf } from './repetitions.ts';

/** Repeats a run whose client sends this many requests, with its crash after the next answer. */
async function withLaterCrash(requests: number) {
	const server = "http.createServer((_, response) => response.end('1')).listen(8080)";
	const system = defineSystem({
		name: 'constant',
		nodeCount: 1,
		program: { command: () => [process.execPath, '-e', server], port: 8080 },
		createClient: asyncClient(({ home, http }) => ({
			invoke: async () => ({ type: 'ok', value: Number((await http(home, 'GET', '/')).text) }),
		})),
		operations: () =>
			limit(
				requests,
				fromFunction(() => ({ f: 'read', value: null })),
			),
		check: [],
	});
	const schedule = 'at 1s crash n1 for 100ms';
	const original = await run({ system, runtime: 'sim', seed: 1, concurrency: 1, rate: 10, time: '2s', schedule });
	const repeat = repetitionsOf(
		original.options,
		{ checker: 'recovery' },
		{ registry: registryOf(original)!, versions },
	);
	return repeat.changed({ kind: 'later-crash', crash: 0 }, new AbortController().signal);
}

describe.skipIf(whyNoLinuxSimulation() !== undefined)('a crash that waits for an answer (needs the simulation)', () => {
	it('is injected after it', async () => {
		expect((await withLaterCrash(100)).postponedCrashAt).toBeGreaterThan(1e9);
	});

	it('ends the run if none comes', async () => {
		await expect(withLaterCrash(1)).rejects.toThrow('A crash of n1 waited for its next answer, but it sent none');
	});
});
