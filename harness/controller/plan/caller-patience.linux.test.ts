import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { defineSystem, run, type TestDefinition } from '../../../index.ts';
import { repeat } from '../../generator/index.ts';
import { asyncClient } from '../../model/index.ts';
import { python, whyNoPython } from '../../runtimes/simulation/linux/fixtures/python.ts';

const pathOf = (file: string): string => fileURLToPath(new URL(file, import.meta.url));

/** The seconds that each fault has lasted, and the errors that the caller has had. */
async function callWith(timeout: number, settings: Partial<TestDefinition>) {
	const role = (name: string) => ({
		command: [python, '-IS', pathOf('fixtures/caller.py'), name],
		port: 8080,
		env: { TIMEOUT: String(timeout) },
	});
	const system = defineSystem({
		name: 'caller',
		nodes: { store: role('store'), api: { ...role('api'), dependsOn: ['store'] } },
		createClient: asyncClient(({ home, http }) => ({
			invoke: async () => ({ type: 'ok', value: (await http(home, 'GET', '/')).text }),
		})),
		operations: () => repeat({ f: 'read', value: null }),
		check: [{ checker: 'statistics' }],
		defaults: { timeMs: 4_000, recoveryMs: 2_000, rate: 5, concurrency: 1, operationTimeoutMs: 30_000 },
	});
	const { faults, history } = await run({ system, runtime: 'sim', seed: 1, ...settings });
	return {
		seconds: faults.flatMap(({ type, time }, i) =>
			type === 'heal' ? Math.round((time - faults[i - 1]!.time) / 1e8) / 10 : [],
		),
		errors: [...history.events()].map(({ value }) => value).filter((value) => String(value).endsWith('Error')),
	};
}

describe.skipIf(whyNoPython !== undefined)('a program that waits', () => {
	it.each([
		['answer', 3, [8, 2.7, 3.3, 2.7]],
		['request', 20, [42, 18, 22, 18]],
	])('gets a late %s around its timeout of %i s', async (message, timeout, expected) => {
		const { seconds } = await callWith(timeout, { nemesis: `fault-point-late-${message}`, pace: 'long', size: 30_000 });
		expect(seconds.slice(0, 4)).toEqual(expected);
	});

	it.each([
		['partition', 'TimeoutError'],
		['partition-reject', 'ConnectionRefusedError'],
	])('sees a %s as a %s', async (nemesis, error) => {
		const { errors } = await callWith(1, { schedule: `at 1s ${nemesis} store for 2s` });
		expect(new Set(errors)).toEqual(new Set([error]));
	});

	it.each([
		['--bug', 'when n1 reaches "serving rename table": slow for 5s', false],
		['--bug', 'at 1s pause n1 for 5s', true],
		['', 'when n1 reaches "serving rename table": slow for 5s', true],
		['', 'when n1 reaches "serving answer put": slow for 3s; at 2s pause n1 for 2s', true],
		['', 'when n1 reaches "serving sync log": slow for 3s; at 2s crash n1 for 2s', true],
	])('is overtaken by its other threads only in a slow call: %s %s', async (flag, schedule, valid) => {
		const system = `${python} -IS ${pathOf('../../../tools/bench/deep-bugs/flushing_store.py')} ${flag}`;
		const { verdict } = await run({
			system,
			workload: 'store',
			runtime: 'sim',
			seed: 1,
			time: '7s',
			rate: 20,
			schedule,
		});
		expect(verdict.valid).toBe(valid);
	});
});
