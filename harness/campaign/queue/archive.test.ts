import {
	mkdirSync,
	mkdtempSync,
	readdirSync,
	readFileSync,
	rmSync,
	statSync,
	symlinkSync,
	writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { endedRun } from '../testing/runs.ts';
import { type ArchiveEntry, pack, unpack } from './archive.ts';
import { importRun } from './run-folders.ts';

let root: string;
let inside: string;
let outside: string;

beforeEach(() => {
	root = mkdtempSync(join(tmpdir(), 'faultline-archive-'));
	inside = join(root, 'inside');
	outside = join(root, 'outside');
	for (const folder of [inside, outside]) mkdirSync(folder);
	writeFileSync(join(outside, 'kept'), 'before');
});
afterEach(() => rmSync(root, { recursive: true }));

const file = (path: string, mode = 0o644): ArchiveEntry => ({ path, content: Buffer.from('after'), mode });
const link = (path: string, target: string): ArchiveEntry => ({ path, target });

function expectNothingOutside(): void {
	expect([readdirSync(root), readdirSync(outside)]).toEqual([['inside', 'outside'], ['kept']]);
	expect(readFileSync(join(outside, 'kept'), 'utf8')).toBe('before');
}

it.each<[string, () => ArchiveEntry[]]>([
	['a file below an absolute link', () => [link('link', outside), file('link/escaped')]],
	['a file below a relative link', () => [link('link', '../outside'), file('link/a/escaped')]],
	['a file in place of a link', () => [link('link', '../outside/kept'), file('link')]],
	['a chain of links', () => [link('a/up', '..'), link('b', 'a/up/..'), file('b/escaped')]],
	['a link below a link', () => [link('a/b/up', '..'), link('a/b/up/c', '../../..'), file('a/c/escaped')]],
	['a link that later code would follow', () => [link('node_modules', '../outside')]],
	['a link in place of the folder', () => [link('.', outside)]],
	['a path through the parent', () => [file('a/../../outside/kept')]],
])('refuses %s', (_, entries) => {
	for (const allowsLinks of [false, true]) {
		rmSync(inside, { recursive: true });
		mkdirSync(inside);
		expect(() => unpack(pack(entries()), inside, { allowsLinks })).toThrow(/^Expected .* the archive, got/);
		expectNothingOutside();
	}
});

it('follows no link that was in the folder before', () => {
	symlinkSync(outside, join(inside, 'folder'));
	symlinkSync(join(outside, 'kept'), join(inside, 'file'));
	expect(() => unpack(pack([file('folder/escaped')]), inside)).toThrow('through the link');
	expect(() => unpack(pack([file('file')]), inside)).toThrow('EEXIST');
	expectNothingOutside();
});

it('unpacks the absolute paths and the links of a bundle, without set-user-ID bits', () => {
	unpack(pack([file('/app/real/x', 0o4700), link('/app/bin/x', '../real/x')]), inside, { allowsLinks: true });
	expect(readFileSync(join(inside, 'app/bin/x'), 'utf8')).toBe('after');
	expect(statSync(join(inside, 'app/real/x')).mode & 0o7777).toBe(0o700);
});

it('stores a result only in a new folder of its own', () => {
	const result = (directory: string, ...entries: ArchiveEntry[]) => ({
		number: 1,
		run: { ...endedRun(1), directory },
		...(entries.length > 0 && { folder: pack(entries) }),
	});
	for (const directory of ['runs/..', 'runs/.', '/'])
		expect(() => importRun(result(directory, file('x')), inside)).toThrow('packed folder of a run');
	expect(() => importRun(result(outside), inside)).toThrow('packed folder of a run');
	expect(() => importRun(result('runs/a', file('x'), link('report.html', 'x')), inside)).toThrow('only regular files');
	expect(readdirSync(inside)).toEqual([]);
	expectNothingOutside();
	expect(importRun(result('runs/a', file('x')), inside).directory).toBe(join(inside, 'a'));
});
