import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { hasNodeVersions } from '../../fixtures/node-versions.ts';
import { buildProgram } from './build/build-program.ts';
import { WasiBatchRunner } from './fixtures/batch-runner.ts';
import { canCompile } from './fixtures/toolchains.ts';

const canRun = (await canCompile('Rust')) && (await hasNodeVersions());

describe.skipIf(!canRun)('a Rust program that starts a thread', () => {
	const folder = mkdtempSync(join(tmpdir(), 'faultline-thread-'));
	const runner = new WasiBatchRunner();
	afterAll(() => {
		runner[Symbol.dispose]();
		rmSync(folder, { recursive: true });
	});

	it('ends the run, and the error contains its reason', { timeout: 300_000 }, async () => {
		const { file } = await buildProgram(join(import.meta.dirname, 'fixtures/thread.rs'), {
			output: join(folder, 'thread.wasm'),
		});
		const definition = { system: file, workload: 'echo', nodes: 1, nemesis: 'none', time: '1s' };
		await expect(runner.run([{ definition, seeds: 1 }], 26)).rejects.toThrow(
			/n\d trapped: unreachable\. The end of its log:.*failed to spawn thread/s,
		);
	});
});
