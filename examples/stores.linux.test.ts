import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';
import { compiled } from '../harness/runtimes/fixtures/compiled.ts';
import { whyNoLinuxSimulation } from '../harness/runtimes/simulation/linux/index.ts';
import { run, type TestDefinition } from '../library/run.ts';

const example = (name: string): string => fileURLToPath(new URL(`stores/${name}`, import.meta.url));
const lacks = (program: string, argument = '--version'): boolean =>
	process.env['FAULTLINE_REQUIRE_LANGUAGES'] !== '1' && spawnSync(program, [argument]).status !== 0;

describe.skipIf(whyNoLinuxSimulation() !== undefined)('the workload store', () => {
	// Each simulated machine has its own `/tmp`.
	const caches = resolve('node_modules/.cache');
	mkdirSync(caches, { recursive: true });
	const folder = mkdtempSync(join(caches, 'faultline-stores-'));
	afterAll(() => rmSync(folder, { recursive: true, force: true }));

	const schedule = 'at 500ms crash-lost for 10ms';
	const test = (system: string, options: Partial<TestDefinition> = {}) =>
		run({ system, workload: 'store', seed: 1, time: '2s', recovery: '500ms', rate: 30, schedule, ...options });

	async function outcomeOf(system: string, options?: Partial<TestDefinition>): Promise<string> {
		const { result, verdict } = await test(system, options);
		expect(verdict.operations.ok).toBeGreaterThan(20);
		return [result, ...new Set(verdict.checkers['store']?.anomalies.map(({ type }) => type))].join(' ');
	}

	function save(name: string, text: string): string {
		writeFileSync(join(folder, name), text);
		return join(folder, name);
	}

	it('docs/stores.md shows the example in Python', () => {
		const [, ...lines] = readFileSync(example('store.py'), 'utf8').split('\n');
		expect(readFileSync(new URL('../docs/stores.md', import.meta.url), 'utf8')).toContain(lines.join('\n'));
	});

	it.skipIf(lacks('python3'))('SQLite survives a power failure, but without syncs only a kill', async () => {
		expect(await outcomeOf(`python3 ${example('store.py')}`)).toBe('valid');
		const unsynced = `python3 ${save('off.py', readFileSync(example('store.py'), 'utf8').replace('EXTRA', 'OFF'))}`;
		expect(await outcomeOf(unsynced)).toMatch(/^invalid .*lost-write/);
		expect(await outcomeOf(unsynced, { schedule: 'at 500ms crash n1 for 10ms' })).toBe('valid');
	});

	it.skipIf(lacks('python3'))('checks an answer that a slow sync has delayed beyond the timeout', async () => {
		const program = fileURLToPath(new URL('testing/impatient-store.py', import.meta.url));
		const options = { time: '12s', schedule: 'once when n1 reaches "serving sync new": slow for 8s' };
		expect(await outcomeOf(`python3 ${program} error`, options)).toBe('valid');
		expect(await outcomeOf(`python3 ${program} ok`, options)).toMatch(/^invalid/);
	});

	it.for(['sim', 'process'] as const)('the example in Node is valid in the runtime %s', async (runtime) => {
		const options = { runtime, ...(runtime === 'process' && { schedule: 'at 500ms crash n1 for 10ms', time: '4s' }) };
		expect(await outcomeOf(`${process.execPath} ${example('store.mjs')}`, options)).toBe('valid');
	});

	it.skipIf(lacks('go', 'version'))('the example in Go is valid', { timeout: 600_000 }, async () => {
		expect(await outcomeOf(await compiled(example('store.go'), ['go', 'build']))).toBe('valid');
	});

	it.skipIf(lacks('rustc'))('the example in Rust is valid', { timeout: 600_000 }, async () => {
		expect(await outcomeOf(await compiled(example('store.rs'), ['rustc']))).toBe('valid');
	});

	it.skipIf(lacks('python3'))('a clean stop ends stdin, so that the program can close its store', async () => {
		const script = `import json, os, sys
values = json.load(open("saved")) if os.path.exists("saved") else {}
for line in sys.stdin:
    request, key, value, *_ = *line.split(), "", ""
    if request != "get": values[key] = value
    print("ok", values.get(key), flush=True)
with open("saved", "w") as file: json.dump(values, file)`;
		const system = `python3 -S ${save('saves.py', script)}`;
		expect(await outcomeOf(system, { schedule: 'at 500ms stop for 10ms' })).toBe('valid');
		expect(await outcomeOf(system, { schedule: 'at 500ms crash n1 for 10ms' })).toMatch(/^invalid/);
	});

	it.for([
		['while read -r line; do :; done', /did not answer `get ready` within 10 s\. It printed nothing.* flush/],
		['while read -r line; do echo None; done', /It printed `None`, which does not begin with `ok` or `error`/],
		['while read -r line; do echo error KeyError; done', /For a missing key, the answer is `ok`/],
		['while read -r line; do echo ok; echo ok; done', /printed `ok` after `ok`, although no request was waiting/],
		['while read -r f rest; do [ $f = compact ] || echo ok; done', /did not answer `compact` within 5 s/],
	] as const)('explains what is wrong with `%s`', async ([script, message]) => {
		const system = `sh ${save('wrong.sh', script)}`;
		await expect(run({ system, workload: 'store', nemesis: 'none', seed: 1 })).rejects.toThrow(message);
	});
});
