import { expect, it } from 'vitest';
import { defineSystem, run } from '../../../../index.ts';
import { fromFunction } from '../../../generator/index.ts';
import { asyncClient } from '../../../model/index.ts';
import { whyNoLinuxSimulation } from '../../../runtimes/simulation/linux/index.ts';

it.skipIf(whyNoLinuxSimulation() !== undefined)('runs a wrapped `asyncClient` in virtual time', async () => {
	const server = "let last = 0; require('http').createServer((_, response) => response.end(String(++last))).listen(80)";
	const inner = asyncClient(() => ({
		invoke: async () => ({ type: 'ok', value: await (await fetch('http://n1')).text() }),
	}));
	const system = defineSystem({
		name: 'wrapped',
		nodeCount: 1,
		program: { port: 80, command: () => [process.execPath, '-e', server] },
		createClient: (context) => inner({ ...context, home: 'n1' }),
		operations: () => fromFunction(() => ({ f: 'generate', value: null })),
		check: [{ checker: 'unique-ids' }],
		nemeses: [],
		defaults: { timeMs: 500, recoveryMs: 0, rate: 20, concurrency: 1 },
	});
	expect((await run({ system, runtime: 'sim', seed: 1 })).verdict.valid).toBe(true);
});
