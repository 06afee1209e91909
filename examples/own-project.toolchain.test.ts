import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, describe, expect, it } from 'vitest';
import { stderrOf } from '../harness/cli/testing/program.ts';
import { whyNoLinuxSimulation } from '../harness/runtimes/simulation/linux/index.ts';
import { optimizeLate } from '../tools/scripts/node-options.ts';
import { bareInstallation, hasRegistry } from './testing/installation.ts';
import { deadLinks } from './testing/markdown-links.ts';
import { brokenImports, checkout } from './testing/packed-package.ts';

let project: string;

function faultline(...args: readonly string[]) {
	const program = join(project, 'node_modules', '.bin', 'faultline');
	return execa(process.execPath, [...optimizeLate, program, ...args, '--no-color'], {
		cwd: project,
		reject: false,
		env: { CI: '' },
	});
}

/** The program is a bundle with its own classes: the history that it hands over is one for the package's checkers as well. */
const ownChecker = `
	import { type Checker, defineConfig, defineSystem } from 'faultline';
	import { repeat } from 'faultline/generator';
	import { checkLinearizable } from 'faultline/checkers';
	const own: Checker = {
		name: 'own',
		description: 'ids are unique',
		check: ({ history }) => checkLinearizable(history, { model: 'unique-ids' }),
	};
	const ids = defineSystem({
		name: 'ids',
		createNode(node) {
			let next = 0;
			return {
				start() {},
				receive: (message) => node.reply(message, { type: 'generate_ok', value: node.id + '-' + next++ }),
				inspect: () => ({}),
			};
		},
		operations: () => repeat({ f: 'generate', value: null }),
		check: [{ checker: 'own' }],
	});
	export default defineConfig({ systems: [ids], checkers: [own], time: '1s' });
`;

/** Nothing but `fetch` loads undici here, and a minifier once removed the line that does. */
const withFetch = `
	import { defineSystem } from 'faultline';
	import { repeat } from 'faultline/generator';
	import { asyncClient } from 'faultline/model';
	const server = "let last = 0; require('http').createServer((_, response) => response.end(String(++last))).listen(8080)";
	export default defineSystem({
		name: 'fetch',
		nodeCount: 1,
		program: { port: 8080, command: () => ['node', '-e', server] },
		createClient: asyncClient(({ home, address }) => ({
			async invoke(_, signal) {
				const { host, port } = address(home);
				return { type: 'ok', value: await (await fetch('http://' + host + ':' + port, { signal })).text() };
			},
		})),
		operations: () => repeat({ f: 'generate', value: null }),
		check: [{ checker: 'unique-ids' }],
		nemeses: [],
		defaults: { timeMs: 300, recoveryMs: 0 },
	});
`;

describe.skipIf(!hasRegistry)('a project with a system of its own', () => {
	let files: readonly string[];
	beforeAll(async () => {
		({ project, files } = await bareInstallation());
	});

	it('imports only its own files and its declared dependencies', () => {
		expect(brokenImports(join(project, 'node_modules/faultline'))).toEqual([]);
	});

	it('contains the Python files, and no tests', () => {
		expect(files).toContain('harness/campaign/confirm/python/trials.py');
		expect(files.filter((path) => /\.(test|contract)\.|\/(fixtures|testing)\//.test(path))).toEqual([]);
	});

	it('has only links, anchors and pictures that resolve inside the package', () => {
		const read = (document: string): string => readFileSync(join(project, 'node_modules/faultline', document), 'utf8');
		expect(files).toContain('README.md');
		expect(deadLinks(files, read)).toEqual([]);
	});

	it('type-checks against the declarations of the package', async () => {
		const { exports } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8'));
		const lines = Object.keys(exports).map(
			(path, i) => `import * as part${i} from '${path.replace('.', 'faultline')}';\nexport { part${i} };\n`,
		);
		writeFileSync(join(project, 'every-part.ts'), lines.join(''));
		for (const compiler of ['@typescript/native/bin/tsc', 'typescript/lib/tsc.js']) {
			const file = join(checkout, 'node_modules', compiler);
			const { stdout, exitCode } = await execa(process.execPath, [file, '-p', '.'], { cwd: project, reject: false });
			expect([stdout, exitCode], compiler).toEqual(['', 0]);
		}
	});

	it('has its campaign, with its projects and reports', async () => {
		const { stdout, stderr, exitCode } = await faultline('campaign', '--jobs', '1');
		expect(stderrOf({ stderr })).toBe('');
		expect(stdout.match(/^✗ broken, lazy-register.* invalid: stale-read/gm)).toHaveLength(1);
		expect(stdout).toContain('1) Stale read (lazy-register, 4 of 6 runs)');
		expect(stdout.split('\n').at(-1)).toBe('2 valid, 4 invalid, 0 unknown');
		expect(exitCode).toBe(1);
		const { failures } = JSON.parse(readFileSync(join(project, 'runs/campaign.json'), 'utf8'));
		expect(failures).toHaveLength(4);
		expect(readFileSync(join(project, 'runs/junit.xml'), 'utf8')).toContain('tests="6" failures="4" errors="0"');

		const cwd = mkdtempSync(join(project, 'init-'));
		const start = (...args: string[]) => execa('faultline', args, { cwd, preferLocal: true, reject: false });
		const printed = `${(await start('init')).stdout}\n${(await start('campaign', '--jobs', '1')).stdout}`;
		const stored = readdirSync(join(cwd, 'runs')).filter((name) => name.startsWith('lazy-register'));
		rmSync(cwd, { recursive: true });
		expect(printed).toMatch(
			/\n1\) Stale read \(lazy-register, \d\d of 63 runs\)\n.* shrunk .* reads .*\nreport .*index.html\n/s,
		);
		expect(printed.split('\n').length).toBeLessThanOrEqual(60);
		expect(stored.length).toBeLessThan(10);
	});

	it('runs one test of it, and replays that', async () => {
		const run = await faultline(
			'run',
			'lazy-register',
			'--nemesis',
			'partition',
			'--time',
			'2s',
			'--recovery',
			'1s',
			'--seed',
			'1',
		);
		expect(run.stdout).toContain('INVALID  lazy-register · default · sim · partition');
		expect(run.exitCode).toBe(1);
		const replayed = await faultline('replay', 'runs/latest', '--json');
		expect(JSON.parse(replayed.stdout)).toMatchObject({ identical: true, valid: false });
	});

	it('judges runs with a checker of its own, which passes the history on', async () => {
		writeFileSync(join(project, 'own-checker.ts'), ownChecker);
		const run = await faultline('run', 'ids', '--config', 'own-checker.ts', '--nemesis', 'none', '--json');
		expect(JSON.parse(run.stdout)).toMatchObject({ valid: true, checkers: { own: { valid: true } } });
	});

	it('runs it in processes', async () => {
		const args = ['--runtime', 'process', '--nemesis', 'none', '--nodes', '1', '--time', '2s', '--recovery', '0s'];
		const { stdout, exitCode } = await faultline('run', 'lazy-register', ...args);
		expect(stdout).toContain('VALID  lazy-register · default · process · no nemesis');
		expect(exitCode).toBe(0);
	});

	it('checks a history', async () => {
		const model = ['--model', 'register', '--options', '{"initial":0}'];
		const { stdout, exitCode } = await faultline('check', 'runs/latest/history.jsonl', ...model);
		expect(stdout).toContain('runs/latest/history.jsonl: valid');
		expect(exitCode).toBe(0);
	});

	it.skipIf(whyNoLinuxSimulation() !== undefined)(
		'has a client that uses `fetch`, in the program and in the library',
		async () => {
			writeFileSync(join(project, 'fetch.faultline.mjs'), withFetch);
			const script = `import { run } from 'faultline'; import system from './fetch.faultline.mjs';
			console.log(JSON.stringify((await run({ system, seed: 1 })).verdict));`;
			const ofProgram = await faultline('run', './fetch.faultline.mjs', '--seed', '1', '--json');
			const ofLibrary = await execa(process.execPath, ['--input-type=module', '-e', script], { cwd: project });
			for (const { stdout } of [ofProgram, ofLibrary])
				expect(JSON.parse(stdout)).toMatchObject({ valid: true, operations: { fail: 0, info: 0 } });
		},
	);
});
