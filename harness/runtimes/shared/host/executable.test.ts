import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { absoluteCommand, isScript } from './executable.ts';

/** The tests run in the folder of the package, which has these files. */
const file = 'README.md';
const folder = 'docs';
const plainFile = 'LICENSE';

it.each<[string, readonly [string, ...string[]], readonly string[]]>([
	['a role with the name of a folder', ['./node', '--role', folder], [resolve('node'), '--role', folder]],
	['a role with the name of a file', ['./node', plainFile], [resolve('node'), plainFile]],
	['a word of a program in PATH', ['node', '--role', folder], ['node', '--role', folder]],
	['paths', ['./node', './docs', `${folder}/`, '.'], [resolve('node'), resolve(folder), resolve(folder), resolve('.')]],
	['a file with an extension', ['./node', '--config', file], [resolve('node'), '--config', resolve(file)]],
	['the script of an interpreter', ['sh', '-e', plainFile, plainFile], ['sh', '-e', resolve(plainFile), plainFile]],
	['files that do not exist', ['./node', './none', 'none.json'], [resolve('node'), './none', 'none.json']],
])('makes only paths absolute: %s', (_, command, expected) => {
	expect(absoluteCommand(command)).toEqual(expected);
});

it('refuses an empty command', () => {
	expect(() => absoluteCommand([])).toThrow('Expected a command that begins with a program, got an empty list');
});

it('recognizes scripts by their first line', () => {
	expect([isScript('examples/nodes/python/broadcast.py'), isScript(file), isScript(folder), isScript('none')]).toEqual([
		true,
		false,
		false,
		false,
	]);
});
