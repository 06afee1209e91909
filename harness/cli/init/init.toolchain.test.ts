import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { hasGo } from '../../runtimes/simulation/wasi/fixtures/toolchains.ts';
import { callCli } from '../testing/call-cli.ts';
import { stderrOf } from '../testing/program.ts';

const before = process.cwd();
let folder: string;
let printed: string;

beforeEach(() => {
	folder = mkdtempSync(join(tmpdir(), 'faultline-init-'));
	process.chdir(folder);
	printed = '';
});

afterEach(() => {
	process.chdir(before);
	rmSync(folder, { recursive: true });
});

async function call(...args: string[]): Promise<number> {
	const { stdout, stderr, exitCode } = await callCli(args);
	printed += stdout + stderrOf({ stderr });
	return exitCode;
}

const read = (file: string): string => readFileSync(file, 'utf8');

it('prepares a service, and never replaces a file', async () => {
	writeFileSync('main.py', 'shop = FastAPI()');
	writeFileSync('requirements.txt', 'fastapi');
	writeFileSync('.gitignore', 'node_modules');
	expect(await call('init', '--yes')).toBe(0);
	expect(read('faultline.config.ts')).toContain(
		"systems: [{ command: 'uvicorn main:shop --port 8000', port: 8000, openapi: 'served' }]",
	);
	expect(read('.github/workflows/faultline.yml')).toContain('activate && pip install -r requirements.txt\n');
	expect(read('.gitignore')).toBe('node_modules\nruns/\n');
	writeFileSync('faultline.config.ts', 'mine');
	expect(await call('init', '--yes')).toBe(0);
	expect(read('faultline.config.ts')).toBe('mine');
	expect(read('.gitignore')).toBe('node_modules\nruns/\n');
	expect(printed).toContain('kept  faultline.config.ts: it exists');
});

it('writes an example where it finds nothing to test', async () => {
	expect(await call('init', '--yes')).toBe(0);
	expect(read('faultline.config.ts')).toContain("import register from './lazy-register.faultline.ts'");
	expect(existsSync('lazy-register.faultline.ts')).toBe(true);
});

it.skipIf(!hasGo)('writes no config for a service in Go without an OpenAPI description', async () => {
	write({ 'go.mod': 'module kv\n\ngo 1.19\n', 'main.go': 'package main\n\nfunc main() {}\n' });
	expect(await call('init', '--yes')).toBe(0);
	expect(printed).toContain('main.go has no OpenAPI description, so it needs a client');
	expect(read('faultline.config.ts')).not.toContain('openapi');
});

it('writes only the skill for coding agents', async () => {
	expect(await call('init', '--agent', 'skills')).toBe(0);
	expect(read('skills/faultline/SKILL.md')).toMatch(/^---\nname: faultline\ndescription: /);
	expect(existsSync('faultline.config.ts')).toBe(false);
});

function write(files: Readonly<Record<string, string>>): void {
	for (const [path, text] of Object.entries(files)) {
		mkdirSync(dirname(path), { recursive: true });
		writeFileSync(path, text);
	}
}

const monorepo = {
	'.git/HEAD': '',
	'package.json': '{ "scripts": { "start": "turbo start" }, "devDependencies": { "vitest": "4" } }',
	'pnpm-lock.yaml': '',
	'pnpm-workspace.yaml': '',
	'services/orders/main.py': 'app = FastAPI()',
	'services/users/package.json': '{ "scripts": { "start": "node users.js" } }',
	'services/users/faultline.config.mjs': 'mine',
};

it('prepares each service of a monorepo', async () => {
	write(monorepo);
	expect(await call('init', '--yes')).toBe(0);
	expect(read('services/orders/faultline.config.ts')).toContain('uvicorn main:app');
	expect(existsSync('services/users/faultline.config.ts')).toBe(false);
	expect(read('lazy-register.test.ts')).toContain("from 'vitest'");
	const workflow = read('.github/workflows/faultline.yml');
	expect(workflow.match(/^ {2}test[\w-]*:/gm)).toEqual(['  test-services-orders:', '  test-services-users:']);
	expect(workflow).toContain('pnpm install --frozen-lockfile\n        working-directory: "."');
});

it('writes the workflow and the skill to the root of the repository', async () => {
	write(monorepo);
	process.chdir('services/orders');
	expect([await call('init', '--yes'), await call('init', '--agent')]).toEqual([0, 0]);
	process.chdir(folder);
	expect(read('.github/workflows/faultline-services-orders.yml')).toContain('working-directory: "services/orders"');
	expect(existsSync('.agents/skills/faultline/SKILL.md')).toBe(true);
});

it('searches the documentation', async () => {
	expect(await call('docs', 'shrink', 'a', 'failure', '--json')).toBe(0);
	const [first] = JSON.parse(printed) as { file: string; heading: string }[];
	expect(first).toMatchObject({ file: 'docs/failures.md', heading: 'Shrink a failure' });
	expect(await call('docs', 'qqzzkk')).toBe(254);
});
