import { cpSync, mkdtempSync, readFileSync, realpathSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { complaints } from '../harness/cli/testing/program.ts';

/**
 * A user's project outside this repository, with the package as npm would publish it. Slow, for it packs and installs: but nothing
 * else shows that what is published has all that it needs.
 */
const checkout = fileURLToPath(new URL('..', import.meta.url));
const folder = realpathSync(mkdtempSync(join(tmpdir(), 'faultline-own-project-')));
const project = join(folder, 'own-project');
afterAll(() => rmSync(folder, { recursive: true }));

const required = process.env['FAULTLINE_REQUIRE_REGISTRY'] === '1';
const hasRegistry = (await execa('npm', ['ping'], { reject: false, timeout: 30_000 })).exitCode === 0;
if (!hasRegistry)
	console.log("npm's registry cannot be reached here: the project that installs the package is skipped");

interface Packed {
	readonly filename: string;
	readonly unpackedSize: number;
	readonly files: readonly { readonly path: string }[];
}

/** The build keeps these files if their sources are the same. */
const generated = ['checkers/linearizability/kernel/kernel.generated.ts', 'reports/html/page.generated.ts'];

const changedAt = (file: string): number => statSync(join(checkout, file), { throwIfNoEntry: false })?.mtimeMs ?? 0;

/** Packs a copy, so that concurrent tests keep the checkout's `dist`. If that is outdated, `prepare` builds the copy, as for `npm publish`. */
async function pack(): Promise<Packed> {
	const copy = join(folder, 'copy');
	const { stdout: listed } = await execa('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], {
		cwd: checkout,
	});
	const files = listed.split('\0').filter((name) => name !== '');
	for (const file of files) cpSync(join(checkout, file), join(copy, file));
	for (const file of generated) cpSync(join(checkout, file), join(copy, file));
	symlinkSync(join(checkout, 'node_modules'), join(copy, 'node_modules'));
	const builtAt = changedAt('dist/bin/faultline.js');
	// A removed file changes only its folder. Tests change the top folder.
	const folders = files.map(dirname).filter((name) => name !== '.');
	const isBuilt = [...files, ...folders].every((name) => changedAt(name) < builtAt);
	if (isBuilt) cpSync(join(checkout, 'dist'), join(copy, 'dist'), { recursive: true });
	const { stdout } = await execa(
		'npm',
		['pack', '--json', `--ignore-scripts=${isBuilt}`, '--pack-destination', folder],
		{ cwd: copy },
	);
	return (JSON.parse(stdout) as [Packed])[0];
}

async function install(archive: string): Promise<void> {
	cpSync(join(checkout, 'examples/own-project'), project, { recursive: true });
	const packages = [archive, '@types/node@20'];
	// By default npm waits five minutes for a download that hangs.
	const options = ['--no-audit', '--no-fund', '--prefer-offline', '--fetch-timeout=20000', '--fetch-retries=5'];
	await execa('npm', ['install', ...options, ...packages], { cwd: project });
}

function faultline(...args: readonly string[]) {
	const program = join(project, 'node_modules', '.bin', 'faultline');
	return execa(program, [...args, '--no-color'], { cwd: project, reject: false, env: { CI: '' } });
}

/** The program is a bundle with classes of its own: the history that it hands over is one for the package's checkers as well. */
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

describe.skipIf(!hasRegistry && !required)('a project with a system of its own', () => {
	let packed: Packed;
	beforeAll(async () => {
		packed = await pack();
		await install(join(folder, packed.filename));
	}, 300_000);

	it('installs at most 6 MB, and no tests', () => {
		expect(packed.unpackedSize).toBeLessThan(6_000_000);
		expect(packed.files.filter(({ path }) => /\.(test|contract)\.|\/(fixtures|testing)\//.test(path))).toEqual([]);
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
		const { stdout, stderr, exitCode } = await faultline('campaign');
		expect(complaints({ stderr })).toBe('');
		expect(stdout).toContain('✓ healthy, lazy-register/default with no nemesis, seed 1');
		expect(stdout).toContain('✗ broken, lazy-register/default with partition,pause, seed 2  invalid: stale-read');
		expect(stdout.split('\n').at(-1)).toBe('2 valid, 4 invalid, 0 unknown');
		expect(exitCode).toBe(1);
		const { failures } = JSON.parse(readFileSync(join(project, 'runs/campaign.json'), 'utf8'));
		expect(failures).toHaveLength(4);
		expect(readFileSync(join(project, 'runs/junit.xml'), 'utf8')).toContain('tests="6" failures="4" errors="0"');
	});

	it('runs one test of it, and replays that', async () => {
		const run = await faultline('run', 'lazy-register', '--nemesis', 'partition', '--time', '5s', '--seed', '1');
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
});
