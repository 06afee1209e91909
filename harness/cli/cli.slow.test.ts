import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { get, type IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { outputOf, setUpProgram, stderrOf } from './testing/program.ts';

const { folder, write, masked, call, start } = setUpProgram();
const out = join(folder, 'runs');

const written = [
	'{"index":0,"time":0,"process":0,"type":"invoke","f":"write","value":1}',
	'{"index":1,"time":5,"process":0,"type":"ok","f":"write","value":1}',
	'{"index":2,"time":6,"process":1,"type":"invoke","f":"read","value":null}',
];
const good = write('good.jsonl', ...written, '{"index":3,"time":9,"process":1,"type":"ok","f":"read","value":1}');
const stale = write('stale.jsonl', ...written, '{"index":3,"time":9,"process":1,"type":"ok","f":"read","value":null}');
const torn = write('torn.jsonl', ...written, '{"index":3,"time":9,"proc');

describe('a wrong call', () => {
	test('ends the process with 254 and a remedy', async () => {
		const { exitCode, stdout, stderr } = await start('runn');
		expect(stderr).toContain('faultline: Expected a command, got `runn`. Did you mean `run`?');
		expect(stderr).not.toMatch(/^\s+at /m);
		expect(stdout).toBe('');
		expect(exitCode).toBe(254);
	});

	test('shows its stack with --debug', async () => {
		const { stderr } = await call('run', 'rft', '--debug');
		expect(stderr).toMatch(/^\s+at /m);
	});
});

describe('the help', () => {
	test.each([[[]], [['-h']], [['help']], [['--help']]])('%j lists the commands', async (args) => {
		const { exitCode, stdout, stderr } = await call(...args);
		expect(stdout).toContain('faultline run [system]');
		expect([stderr, exitCode]).toEqual(['', 0]);
	});

	test('help run is run --help', async () => {
		const { stdout } = await call('help', 'run');
		expect(stdout).toContain('--nemesis');
	});
});

describe('run, report and replay', () => {
	const short = ['--time', '5s', '--recovery', '3s', '--out', out] as const;

	test('a correct system: prints the options, the verdict and the folder, and can be repeated', async () => {
		const first = await call('run', 'raft', '--seed', '7', ...short);
		expect(stderrOf(first)).toBe('');
		expect(first.exitCode).toBe(0);
		const text = masked(first.stdout);
		expect(text).toContain('raft · seed 7 · sim');
		expect(text).toContain('VALID  raft · kv · sim');
		expect(text).toContain(`report  <folder>/runs/raft-kv-7-<time>/report.html`);

		rmSync(join(out, 'latest', 'report.html'));
		expect(await call('report', join(out, 'latest'))).toMatchObject({ exitCode: 0 });
		expect(readFileSync(join(out, 'latest', 'report.html'), 'utf8')).toContain('<!doctype html>');

		const replayed = await call('replay', join(out, 'latest'), '--json');
		expect(JSON.parse(replayed.stdout)).toMatchObject({ identical: true, difference: null, valid: true });
		expect(replayed.exitCode).toBe(0);

		const ask = ['--shell', 'n2', '--', 'grep -c entry raft.wal; exit 3'];
		const asked = await start('replay', join(out, 'latest'), '--at', '2s', ...ask);
		expect(stderrOf(asked)).toBe('');
		expect(Number(asked.stdout)).toBeGreaterThan(10);
		expect(asked.exitCode).toBe(3);
	});

	test('a changed history is not reported as a successful replay', async () => {
		await call('run', 'raft', '--seed', '8', ...short, '--json');
		const file = join(out, 'latest', 'history.jsonl');
		const lines = readFileSync(file, 'utf8').split('\n');
		writeFileSync(file, lines.map((line) => line.replace('"index":1,"time":', '"index":1,"time":1')).join('\n'));
		const { exitCode, stderr } = await call('replay', join(out, 'latest'));
		expect(stderr).toContain('The replay differs from the original run. Event 1 of the history was');
		expect(exitCode).toBe(255);
	});

	test('with --json only the verdict is on standard output', async () => {
		const result = await call('run', 'raft', '--seed', '9', ...short, '--json');
		const verdict = JSON.parse(result.stdout);
		expect(verdict).toMatchObject({ valid: true, system: 'raft', seed: 9, runtime: 'sim', mutant: null });
		expect(readdirSync(verdict.directory)).toContain('verdict.json');
		expect([stderrOf(result), result.exitCode]).toEqual(['', 0]);
	});

	test('Ctrl-C ends a run with 130, and a second one does not disturb the cleanup', async () => {
		const running = start('run', 'raft', '--time', '5h', '--out', out);
		await outputOf(running, /seed/);
		running.kill('SIGINT');
		setTimeout(() => running.kill('SIGINT'), 50);
		const { exitCode, stderr } = await running;
		expect(stderr).toContain("Interrupted: healing faults and removing the run's resources.");
		expect(exitCode).toBe(130);
		expect(existsSync(join(out, 'latest', 'history.jsonl'))).toBe(true);
	});
});

describe('check', () => {
	test('a valid history', async () => {
		const { stdout, exitCode } = await call('check', good, '--model', 'register');
		expect(masked(stdout)).toBe('good.jsonl: valid, 2 operations, <duration>');
		expect(exitCode).toBe(0);
	});

	test('a checker is a model too', async () => {
		const { stdout, exitCode } = await call('check', good, '--model', 'echo');
		expect(stdout).toContain('Client 1 sent null and got 1 back.');
		expect(exitCode).toBe(1);
	});

	test('several files: one line each, and the worst verdict decides', async () => {
		const { stdout, exitCode } = await call('check', good, stale, '--model', 'register', '--json');
		const [first, second] = stdout.split('\n').map((line) => JSON.parse(line));
		expect(first).toMatchObject({ file: good, valid: true, operations: 2, anomalies: [] });
		expect(second).toMatchObject({ file: stale, valid: false, anomalies: [{ type: 'nonlinearizable' }] });
		expect(Object.keys(first)).toEqual([
			'file',
			'valid',
			'operations',
			'readMillis',
			'millis',
			'anomalies',
			'outcomes',
		]);
		expect(exitCode).toBe(1);
	});

	test('the standard input, and the reason for an unknown verdict', async () => {
		const checking = start('check', '-', '--model', 'register', '--json');
		checking.stdin?.write('{:process 0, :type :invoke, :f :write, :value 1}\n');
		checking.stdin?.end('{:process 0, :type :fail, :f :write, :value 1}\n');
		const { stdout, exitCode } = await checking;
		const reason = 'no `write` succeeded: no reason recorded (1 of 1 operation)';
		expect(JSON.parse(stdout)).toMatchObject({ valid: 'unknown', reason, operations: 1 });
		expect(exitCode).toBe(2);
	});

	test('a malformed line is reported, and the other files are checked', async () => {
		const { stdout, stderr, exitCode } = await call('check', torn, good, '--model', 'register');
		expect(stderr).toContain('faultline: torn.jsonl:4:21: expected a string that ends in its line');
		expect(stdout).toContain('good.jsonl: valid');
		expect(exitCode).toBe(254);
	});

	test('invalid files are rejected with the position and the expected text', async () => {
		const bytes = (name: string, content: Uint8Array) => {
			writeFileSync(join(folder, name), content);
			return name;
		};
		const edn = '{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value ';
		const refusals: readonly (readonly [file: string, message: string])[] = [
			['nowhere.jsonl', ': expected a file that can be read, got `ENOENT'],
			['.', ': expected a file that can be read, got `EISDIR'],
			[write('empty.jsonl'), ':1:1: expected a history with at least one event, got `an empty file`'],
			[bytes('binary', new Uint8Array([0x7f, 0x45, 0, 1, 2, 0xff])), ':1:1: expected a history in one of the formats'],
			[bytes('cut.edn', Buffer.from(edn)), ':2:43: expected a } for what was opened in line 2'],
			[bytes('half.edn', Buffer.from(`${edn}"é`).subarray(0, -1)), ':2:43: expected a " for what was opened'],
			[bytes('cut.gz', gzipSync(edn).subarray(0, -4)), ': expected a file that can be read, got `cannot unpack it'],
			[write('third.jsonl', ...written.slice(0, 2), '{"index":2,"time":6}'), ':3:21: expected "process"'],
		];
		const files = refusals.map(([file]) => file);
		const { exitCode, stdout, stderr } = await call('check', ...files, good, '--model', 'register', '--json');
		const told = stderrOf({ stderr })
			.split('\n')
			.filter((line) => line.startsWith('faultline: '));
		expect(told).toHaveLength(refusals.length);
		for (const [i, [file, message]] of refusals.entries()) expect(told[i]).toContain(`faultline: ${file}${message}`);
		expect(stderr).not.toMatch(/^\s+at /m);
		expect(JSON.parse(stdout)).toMatchObject({ file: good, valid: true });
		expect(exitCode).toBe(254);
	});

	test('models without a sequential specification, and options', async () => {
		const transactions = write(
			'transactions.edn',
			'{:process 0, :type :invoke, :f :txn, :value [[:append :x 1]]}',
			'{:process 0, :type :ok, :f :txn, :value [[:append :x 1]]}',
			'{:process 1, :type :invoke, :f :txn, :value [[:r :x nil]]}',
			'{:process 1, :type :ok, :f :txn, :value [[:r :x nil]]}',
		);
		const strict = await call('check', transactions, '--model', 'list-append', '--json');
		expect(JSON.parse(strict.stdout)).toMatchObject({ valid: false, operations: 2 });
		expect(strict.exitCode).toBe(1);
		const options = ['--options', '{"level":"serializable"}'];
		const { stdout, exitCode } = await call('check', transactions, '--model', 'list-append', ...options);
		expect([masked(stdout), exitCode]).toEqual(['transactions.edn: valid, 2 operations, <duration>', 0]);
		const initial = await call('check', stale, '--model', 'register', '--options', '{"initial":1}');
		expect(initial.stdout).toContain(`--model register --options '{"initial":1}'`);
		const wrong = await call('check', transactions, '--model', 'list-append', '--options', '{"level":"x"}');
		expect(wrong.stderr).toContain('Expected the option level of list-append to be');
		expect(wrong.exitCode).toBe(254);
	});

	test('a compressed file of a million lines whose last line is incomplete', async () => {
		const lines: string[] = [];
		for (let index = 0; index < 1_000_000; index++) {
			const [type, value] = index % 2 === 0 ? ['invoke', index] : ['ok', index - 1];
			lines.push(JSON.stringify({ index, time: index, process: 0, type, f: 'write', value }));
		}
		lines.push('{"index":1000000,"time":0,"process":0,"type":"invoke","f":"read"');
		writeFileSync(join(folder, 'million.gz'), gzipSync(lines.join('\n'), { level: 1 }));
		const { stderr, exitCode } = await call('check', 'million.gz', '--model', 'register');
		expect(stderr).toContain('faultline: million.gz:1000001:65: expected a `,` or the `}` of an object');
		expect(exitCode).toBe(254);
	});

	test("a user's own model in TypeScript", async () => {
		const model = write(
			'model.ts',
			'type Operation = { f: string; input: unknown; output: unknown; type: string };',
			"const inconsistent = Symbol.for('faultline.inconsistent');",
			'export default {',
			"	name: 'mine', description: 'a register that forgets', initial: null,",
			"	step: (state: unknown, { f, output }: Operation) => f === 'write' || output === null ? null : inconsistent,",
			'};',
		);
		expect(await call('check', stale, '--model', `./${model}`)).toMatchObject({ exitCode: 0 });
		const { stdout, exitCode } = await call('check', good, '--model', `./${model}`, '--html', 'good.html');
		expect(stdout).toContain('good.jsonl: invalid');
		expect(stdout).toContain(`again   npx faultline check good.jsonl --model ./${model}`);
		expect(exitCode).toBe(1);
		expect(readFileSync(join(folder, 'good.html'), 'utf8')).toContain('good.jsonl');
	});

	test('a module without a model is an error', async () => {
		const { stderr, exitCode } = await call('check', good, '--model', `./${write('none.ts', 'export default 5;')}`);
		expect(stderr).toContain('Expected ./none.ts to export a model');
		expect(exitCode).toBe(254);
	});
});

describe('bench', () => {
	const short = ['--before', '1s', '--during', '1s', '--after', '1s', '--repetitions', '2'];
	const raft = ['bench', '--system', 'raft', '--fault', 'none,crash-primary', ...short];
	const benchRaft = (...args: readonly string[]) => call(...raft, ...args);

	test('prints figures, writes a page and a file, is deterministic, and is no regression of itself', async () => {
		const first = await start(...raft, '--out', 'bench');
		expect(first.exitCode).toBe(0);
		expect(first.stdout).toMatch(/^raft +none +\d.*\n +crash-primary +\d/m);
		expect(readFileSync(join(folder, 'bench/benchmark.html'), 'utf8')).toContain('crash-primary');
		const baseline = readFileSync(join(folder, 'bench/benchmark.json'), 'utf8');
		const again = await benchRaft('--out', 'bench-again', '--compare', 'bench/benchmark.json', '--json');
		const { comparison, ...benchmark } = JSON.parse(again.stdout);
		expect(benchmark).toEqual(JSON.parse(baseline));
		expect(comparison).toMatchObject({ regressions: [], missing: [] });
		expect(comparison.compared).toBeGreaterThan(20);
		expect(again.exitCode).toBe(0);
	});

	test('exits with 1 if it is worse than a baseline', async () => {
		const benchmark = JSON.parse(readFileSync(join(folder, 'bench/benchmark.json'), 'utf8'));
		benchmark.rows[1].figures.newPrimary.median /= 2;
		write('baseline.json', JSON.stringify(benchmark));
		const worse = await benchRaft('--out', 'bench-worse', '--compare', 'baseline.json');
		expect(worse.stdout).toMatch(/raft × crash-primary: newPrimary 100% worse, \d+ → \d+ ms/);
		expect(worse.exitCode).toBe(1);
		const allowed = await benchRaft('--out', 'bench-worse', '--compare', 'baseline.json', '--max-regression', '150%');
		expect(allowed.exitCode).toBe(0);
	});

	test('compares only the systems and faults that the call names', async () => {
		const compare = ['--compare', 'bench/benchmark.json', '--out', 'bench-part', ...short];
		const part = await call('bench', '--system', 'raft', '--fault', 'none', ...compare);
		expect(part.stdout).toMatch(/^\d+ figures compared, 0 worse/m);
		expect(part.stdout).not.toContain('any more');
		expect(part.exitCode).toBe(0);
		const other = await call('bench', '--system', 'paxos', '--fault', 'none', ...compare);
		expect(stderrOf(other)).toContain('to have a row of this benchmark, got raft under none, crash-primary');
		expect(other.exitCode).toBe(254);
	});

	test('does not compare benchmarks of different runtimes or phases', async () => {
		const result = await call('bench', '--compare', 'bench/benchmark.json');
		expect(stderrOf(result)).toContain('to have the same runtime and phases');
		expect(result.exitCode).toBe(254);
	});
});

describe('list and doctor', () => {
	test('everything has a name and a description', async () => {
		const { stdout } = await call('list', '--json');
		const inventory = JSON.parse(stdout);
		expect(Object.keys(inventory)).toEqual(['systems', 'workloads', 'nemeses', 'checkers', 'models', 'mutants']);
		for (const items of Object.values<{ name: string; description: string }[]>(inventory)) {
			expect(items.length).toBeGreaterThan(0);
			for (const item of items)
				expect(item).toMatchObject({ name: expect.any(String), description: expect.any(String) });
		}
	});

	test('a closed pipe is not an error', async () => {
		const running = start('list');
		running.stdout.destroy();
		const result = await running;
		expect([stderrOf(result), result.exitCode]).toEqual(['', 0]);
	});

	test('doctor answers in at most ten lines, each with a yes, or a no and its reason', async () => {
		const lines = String((await call('doctor')).stdout).split('\n');
		expect(lines.length).toBeLessThanOrEqual(10);
		for (const line of lines) expect(line).toMatch(/^yes {2}\w|^no {3}.+: ./);
	});

	test('doctor --json shows for each fault and runtime whether it is supported, or why not', async () => {
		const { stdout, exitCode } = await call('doctor', '--json');
		const { faults, docker } = JSON.parse(stdout);
		expect(Object.keys(faults)).toEqual(['sim', 'process', 'docker']);
		for (const support of Object.values<Record<string, { supported: boolean; reason?: string }>>(faults).flatMap(
			Object.values,
		)) {
			expect(support.supported || support.reason).toBeTruthy();
		}
		expect(typeof docker.engine.reachable).toBe('boolean');
		expect(exitCode).toBe(0);
	});

	test('report --serve serves the page on the loopback interface until Ctrl-C', async () => {
		write('report.html', '<!doctype html><title>here</title>');
		const running = start('report', '--serve', '.');
		const url = await outputOf(running, /http:\/\/127\.0\.0\.1:\d+\//);
		expect(await (await fetch(url)).text()).toContain('<title>here</title>');
		expect((await fetch(`${url}other`)).status).toBe(404);
		const rebound = await new Promise<IncomingMessage>((resolve) =>
			get(url, { headers: { host: 'rebound.example' } }, resolve),
		);
		expect(rebound.resume().statusCode).toBe(404);
		running.kill('SIGINT');
		expect((await running).exitCode).toBe(130);
	});
});
