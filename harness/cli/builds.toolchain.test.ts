import { appendFileSync, copyFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { compileGo, hasGo } from '../runtimes/simulation/wasi/fixtures/toolchains.ts';
import { setUpProgram } from './testing/program.ts';

/** An empty section of a WebAssembly module, with the name `a`. */
const emptySection = Uint8Array.of(0, 2, 1, 97);
const options = [
	'--workload',
	'g-set',
	'--nodes',
	'1',
	'--schedule',
	'at 500ms crash-lost n0 for 100ms',
	'--time',
	'1s',
	'--recovery',
	'1s',
	'--seeds',
	'1',
];

describe.skipIf(!hasGo)('builds of a program for WASI', () => {
	const { folder, call } = setUpProgram();
	beforeAll(async () => {
		const module = await compileGo('durable-set');
		copyFileSync(module, join(folder, 'set.wasm'));
	}, 300_000);
	afterAll(() => rmSync(join(folder, 'set.wasm')));

	it('have different hashes: `replay` names the changed file', async () => {
		await call('campaign', './set.wasm no-sync', '--jobs', '1', '--shrink-budget', '1s', ...options);
		const repro = 'runs/latest/repro.json';
		expect(await call('replay', repro)).toMatchObject({ exitCode: 1 });
		appendFileSync(join(folder, 'set.wasm'), emptySection);
		const changed = await call('replay', repro);
		expect(changed.exitCode).toBe(1);
		expect(changed.stderr).toContain('was written, set.wasm has changed.');
	});
});
