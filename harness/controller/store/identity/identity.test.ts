import { copyFileSync, mkdirSync, mkdtempSync, realpathSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { registry } from '../../../../registry.ts';
import type { Program, Registry, System } from '../../../model/index.ts';
import { changedNames, hashFiles } from '../../../runtimes/shared/host/hashes.ts';
import { changesBetween, changesSince, describeChanges, presentBuild } from './changes.ts';
import { withHostFiles } from './host-files.ts';
import { filesOfProgram } from './program-files.ts';
import { identifyProgram } from './program-identity.ts';

let folder: string;
beforeEach(() => {
	folder = mkdtempSync(join(tmpdir(), 'faultline-identity-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

function write(name: string, text: string): string {
	const file = join(folder, name);
	mkdirSync(dirname(file), { recursive: true });
	writeFileSync(file, text);
	return file;
}

describe('the files of a program', () => {
	const namesOf = (program: Program): readonly string[] =>
		filesOfProgram(program, 'process')
			.map((file) => relative(folder, file))
			.sort();
	const executable = (...command: readonly [string, ...string[]]): Program => ({ kind: 'executable', command });

	it('include what a Python program imports, directly or through others', () => {
		const node = write('node.py', '#!/usr/bin/env python3\nimport json, store\nfrom lib.log import Log\n');
		write('store.py', 'from lib import disk\n');
		for (const name of ['lib/__init__.py', 'lib/log.py', 'lib/disk.py', 'other.py', 'README.md']) write(name, '');
		const expected = ['lib/__init__.py', 'lib/disk.py', 'lib/log.py', 'node.py', 'store.py'];
		expect(namesOf(executable(node))).toEqual(expected);
		expect(namesOf(executable('python3', '-u', node))).toEqual(expected);
	});

	it('include the program that a wrapper starts, and its configuration', () => {
		const node = write('run.sh', '#!/bin/sh\nexec "$(dirname "$0")/build/node" --config ./node.json\n');
		write('build/node', '\0ELF store.py');
		write('node.json', '{}');
		write('store.py', '');
		expect(namesOf(executable(node))).toEqual(['build/node', 'node.json', 'run.sh']);
	});

	it('include the classes that Java gets, but no folder for data', () => {
		const jar = write('classes/Main.class', '');
		write('node', '');
		expect(namesOf(executable('java', '-cp', dirname(jar), 'Main'))).toEqual(['classes/Main.class']);
		expect(namesOf(executable(join(folder, 'node'), '--data', dirname(jar)))).toEqual(['node']);
	});

	it('are the module of a program for WASI', () => {
		const wasi = write('kv.wasm', '\0asm');
		expect(namesOf({ kind: 'wasi', file: wasi })).toEqual(['kv.wasm']);
	});

	it('are the program on the host, for a server that the simulation runs without a module', () => {
		const command = () => ['node', 'server.js'];
		// `node` in PATH may be a symlink.
		const files = filesOfProgram({ kind: 'server', command, port: 80 }, 'sim').map((file) => realpathSync(file));
		expect([...new Set(files)]).toEqual([process.execPath]);
		expect(filesOfProgram({ kind: 'server', command, port: 80, image: 'kv' }, 'docker')).toEqual([]);
	});
});

describe('hashes', () => {
	it('belong to the content, and name what has changed', async () => {
		const files = [write('a', '1'), write('b', '1'), write('c', '1')];
		const before = await hashFiles(files);
		expect(new Set(Object.values(before)).size).toBe(1);
		write('a', '2');
		rmSync(join(folder, 'b'));
		const now = await hashFiles(files);
		expect(changedNames(before, now).map((name) => name.at(-1))).toEqual(['a', 'b']);
	});

	it('are the same for a copy with another time', async () => {
		const file = write('a', '1');
		const before = await hashFiles([file]);
		copyFileSync(file, join(folder, 'b'));
		utimesSync(file, 1, 1);
		expect(await hashFiles([file])).toEqual(before);
		expect(Object.values(await hashFiles([join(folder, 'b')]))).toEqual(Object.values(before));
	});

	it('ignore an image that the engine did not name', () => {
		expect(changedNames({ 'image a': '1', 'image b': '1' }, { 'image b': '2' })).toEqual(['image b']);
	});
});

describe('host files', () => {
	const none = { program: {}, definition: {} };

	it('are named by folder, without those that the build has already, and by their source where they are compiled', async () => {
		const files = [write('lib/a.so', '1'), write('lib/b.py', '2'), write('lib/__pycache__/b.cpython-312.pyc', '3')];
		const program = await hashFiles([write('node', '4')]);
		const { computer = {} } = await withHostFiles({ ...none, program }, [
			...files,
			join(folder, 'node'),
			join(folder, 'missing'),
			folder,
		]);
		expect(Object.keys(computer)).toEqual([join(folder, 'lib')]);
		expect(Object.keys(computer[join(folder, 'lib')] ?? {})).toEqual(['a.so', 'b.py']);
		expect(Object.values(computer[join(folder, 'lib')] ?? {})).toEqual([
			expect.stringMatching(/^[0-9a-f]{16}$/),
			expect.stringMatching(/^[0-9a-f]{16}$/),
		]);
	});

	it('are told apart: changed, missing, or found in another folder', async () => {
		const a = write('lib/a.so', '1');
		const b = write('lib/b.so', '1');
		const before = await withHostFiles({ ...none, program: { '/usr/bin/kv': '1' } }, [a, b]);
		write('lib/a.so', '2');
		rmSync(b);
		const now = await presentBuild(before, { ...none, program: { '/opt/kv/bin/kv': '1' } });
		const told = describeChanges(changesBetween(before, now));
		expect(told).toBe(`\`kv\` is /opt/kv/bin/kv instead of /usr/bin/kv, ${a} has changed and ${b} is missing`);
		expect(describeChanges(changesBetween(before, before))).toBeUndefined();
	});

	it('have changed if the bytecode of an installed Python module has become stale', async () => {
		const source = write('lib/python3.12/site-packages/a.py', 'pass');
		const header = Buffer.alloc(16);
		header.writeUInt32LE(1_000, 8);
		writeFileSync(write('lib/python3.12/site-packages/__pycache__/a.cpython-312.pyc', ''), header);
		utimesSync(source, 1_000, 1_000);
		const before = await withHostFiles(none, [source]);
		const changes = async () => describeChanges(changesBetween(before, await presentBuild(before, none)));
		expect(await changes()).toBeUndefined();
		utimesSync(source, 2_000, 2_000);
		expect(await changes()).toMatch(/^the bytecode of 1 Python module has changed/);
	});
});

describe('the identity of a program', () => {
	const choice = { system: 'mine', mutant: null, runtime: 'sim' } as const;
	const registryWith = (system: Partial<System>, config?: string): Registry => ({
		...registry,
		systems: [{ ...registry.systems[0]!, mutants: [], name: 'mine', ...system } as System],
		...(config !== undefined && { config }),
	});

	it('has the definition with its imports, and the files that it reads', async () => {
		const config = write('my.config.ts', "import { rate } from './rate';\nreadFileSync('./node.conf');\n");
		write('rate.ts', 'export const rate = 1;');
		write('node.conf', 'a = 1');
		const own = registryWith({}, config);
		const before = await identifyProgram(choice, own);
		expect(before.program).toEqual({});
		expect(Object.keys(before.definition).map((name) => name.split('/').at(-1))).toEqual(
			expect.arrayContaining(['my.config.ts', 'rate.ts', 'node.conf']),
		);
		write('node.conf', 'a = 2');
		expect(describeChanges(await changesSince(before, choice, own))).toMatch(/^\S*node\.conf has changed$/);
	});

	it('keeps the program apart from its definition', async () => {
		const file = write('node.wasm', '\0asm');
		const module = write('mine.ts', `export default { program: { file: '${file}' } };`);
		const { createNode: _, ...rest } = registry.systems[0]!;
		const own = registryWith({ ...rest, name: 'mine', program: { file }, module: pathToFileURL(module).href });
		own.systems[0] && Reflect.deleteProperty(own.systems[0], 'createNode');
		const { program, definition } = await identifyProgram(choice, own);
		expect([Object.keys(program), Object.keys(definition)].flat().map((name) => name.split('/').at(-1))).toEqual([
			'node.wasm',
			'mine.ts',
		]);
	});

	it('is empty for a built-in system', async () => {
		expect(await identifyProgram({ ...choice, system: 'raft' }, registry)).toEqual({ program: {}, definition: {} });
	});
});
