import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { loadModule } from './import-module.ts';

const folder = mkdtempSync(join(tmpdir(), 'faultline-reload-'));
afterAll(() => rmSync(folder, { recursive: true }));

function write(name: string, text: string): string {
	mkdirSync(dirname(join(folder, name)), { recursive: true });
	writeFileSync(join(folder, name), text);
	return join(folder, name);
}

write('node_modules/old/index.js', "module.exports = require('./counter.js');");
write('node_modules/old/counter.js', 'let count = 0; module.exports = () => ++count;');
write('node_modules/new/package.json', '{ "type": "module", "exports": "./index.js" }');
write('node_modules/new/index.js', 'let count = 0; export const next = () => [++count, import.meta.url.slice(-12)];');

type Count = () => unknown;

it('resets the state of CommonJS packages, ES packages and the module itself', async () => {
	const file = write(
		'client.ts',
		"import old from 'old'; import { next } from 'new'; let own = 0; export default () => [old(), ...next(), ++own];",
	);
	const { exported, reload } = await loadModule(file, 'client');
	const first = [1, 1, 'new/index.js', 1];
	expect([(exported as Count)(), (exported as Count)()]).toEqual([first, [2, 2, 'new/index.js', 2]]);
	expect([((await reload()) as Count)(), ((await reload()) as Count)()]).toEqual([first, first]);
});

it.each([
	['imports no package', 'let own = 0; export default () => ++own;'],
	['awaits at its top level', 'let own = await 0; export default () => ++own;'],
])('resets a module that %s', async (name, text) => {
	const { exported, reload } = await loadModule(write(`${name.length}.ts`, text), 'client');
	expect([exported, await reload(), await reload()].map((count) => (count as Count)())).toEqual([1, 1, 1]);
});
