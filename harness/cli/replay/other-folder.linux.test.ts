import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, inject, it } from 'vitest';
import { whyNoPython } from '../../runtimes/simulation/linux/fixtures/python.ts';

const root = mkdtempSync(join(tmpdir(), 'faultline-folders-'));
afterAll(() => rmSync(root, { recursive: true }));

/** It logs all that differs between two copies on the host. */
const start = `#!/bin/sh
pwd -P; where /proc/self/exe; echo "$HOME"; ls -A "$HOME"; ls -f parts; stat -c %Y start.sh
BUG=\${BUG-cache} exec python3 items.py
`;

const nobody = ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups', '--inh-caps=-all'];

function write(path: string, text: string): void {
	mkdirSync(dirname(path), { recursive: true });
	writeFileSync(path, text, { mode: 0o755 });
}

/** @param parts the files of a folder, in the order of their creation */
function checkOut(project: string, tools: string, parts: readonly string[], modified: number): void {
	cpSync('examples/items', project, { recursive: true });
	write(join(project, 'start.sh'), start);
	utimesSync(join(project, 'start.sh'), modified, modified);
	for (const part of parts) write(join(project, 'parts', part), '');
	cpSync('/usr/bin/readlink', join(tools, 'where'));
}

function faultline(cwd: string, tools: string, args: readonly string[], before: readonly string[] = []) {
	const [file, ...words] = [...before, process.execPath, join(inject('programs'), 'faultline.js'), ...args];
	const env = { PATH: `${tools}:/usr/bin:/bin`, HOME: cwd, NO_COLOR: '1', FAULTLINE_CONFIRM: 'off' };
	return execa(file!, words, { cwd, env, extendEnv: false, reject: false, all: true });
}

describe.skipIf(whyNoPython !== undefined)('a replay in another folder', () => {
	const original = join(root, 'original');
	const copy = join(root, 'colleague/deeper/checkout');
	const tools = join(copy, 'bin');
	beforeAll(async () => {
		chmodSync(root, 0o755);
		checkOut(original, join(root, 'tools-1.0'), ['a', 'b', 'c'], 1_000);
		checkOut(copy, tools, ['c', 'a', 'b'], 2_000);
		const test = ['./start.sh', '--port', '8080', '--openapi', 'openapi.json', '--nemesis', 'none', '--time', '2s'];
		await faultline(original, join(root, 'tools-1.0'), [
			'run',
			...test,
			'--forbid',
			'stale-read in items',
			'--seed',
			'1',
		]);
		cpSync(join(original, 'runs/latest/'), join(copy, 'failure'), { recursive: true, dereference: true });
		for (const folder of [original, join(root, 'tools-1.0')]) rmSync(folder, { recursive: true });
	}, 300_000);

	it('is identical, and names no change', async () => {
		expect(readFileSync(join(copy, 'failure/nodes/n1.log'), 'utf8')).toContain('/faultline/opt/where/bin/where');
		const { all, exitCode } = await faultline(copy, tools, ['replay', 'failure']);
		expect(all).toContain('Identical: ');
		expect(all).not.toContain('Since');
		expect(exitCode).toBe(1);
	});

	it.skipIf(process.getuid?.() !== 0)('is identical for another user', async () => {
		const { all } = await faultline(copy, tools, ['replay', 'failure/repro.json'], nobody);
		expect(all).toContain('identical event by event');
	});

	it.skipIf(process.getuid?.() !== 0)('names a file of the run that the other user may not read', async () => {
		const file = join(root, 'private/library.so');
		write(file, '');
		chmodSync(dirname(file), 0o700);
		const repro = JSON.parse(readFileSync(join(copy, 'failure/repro.json'), 'utf8'));
		repro.build.computer[dirname(file)] = { 'library.so': '0' };
		writeFileSync(join(copy, 'private.json'), JSON.stringify(repro));
		const { all, exitCode } = await faultline(copy, tools, ['replay', 'private.json'], nobody);
		expect(all).toContain(`${file} is missing`);
		expect(exitCode).toBe(1);
	});

	it.each(['failure', 'failure/repro.json'])(
		'of %s names a changed file, and says that the failure came back',
		async (run) => {
			write(join(copy, 'start.sh'), start.replace('pwd', 'echo more; pwd'));
			const { all, exitCode } = await faultline(copy, tools, ['replay', run]);
			expect(all).toMatch(/^Since \S+ was written, start\.sh has changed\./m);
			expect(all).toContain('Reproduced: stale-read');
			expect(exitCode).toBe(1);
		},
	);

	it('does not take the pass of another build for a fix', async () => {
		write(join(copy, 'start.sh'), start.replace('-cache', '-'));
		const { all, exitCode } = await faultline(copy, tools, ['replay', 'failure/repro.json']);
		expect(all).toContain('this pass does not show a fix');
		expect(exitCode).toBe(2);
		expect(await faultline(copy, tools, ['replay', 'failure/repro.json', '--changed'])).toMatchObject({ exitCode: 0 });
	});
});

it.skipIf(whyNoPython !== undefined)('a project in the temporary folder sees the rest of its repository', async () => {
	const repository = join(root, 'repository');
	const project = join(repository, 'services/items');
	cpSync('examples/items', project, { recursive: true });
	write(join(repository, '.git/HEAD'), '');
	write(join(repository, 'start.sh'), 'exec python3 items.py');
	const test = [
		'sh ../../start.sh',
		'--port',
		'8080',
		'--openapi',
		'openapi.json',
		'--nemesis',
		'none',
		'--time',
		'2s',
	];
	expect((await faultline(project, '/usr/bin', ['run', ...test, '--seed', '1'])).all).toMatch(/^VALID /m);
});
