import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { hasNodeVersions, nodeVersions } from '../../fixtures/node-versions.ts';
import { buildProgram } from './build/build-program.ts';
import { WasiBatchRunner } from './fixtures/batch-runner.ts';
import type { WasiBatch } from './fixtures/run-batches.ts';
import { hasGo } from './fixtures/toolchains.ts';

const sources = join(import.meta.dirname, '../../../../systems/maelstrom/testing/executables/go');
const workloads = ['broadcast', 'unique-ids', 'g-counter', 'lin-kv', 'kafka'] as const;
/** Seeds of each program. `FAULTLINE_RUNS=20` runs more of them. */
const seeds = Number(process.env['FAULTLINE_RUNS'] ?? 1);
const common = { time: '2s', recovery: '500ms', rate: 20 } as const;

describe.skipIf(!hasGo || !(await hasNodeVersions()))('ten Go programs', () => {
	const folder = mkdtempSync(join(tmpdir(), 'faultline-trace-hashes-'));
	const durableSet = join(folder, 'durable-set.wasm');
	const runner = new WasiBatchRunner();
	afterAll(() => {
		runner[Symbol.dispose]();
		rmSync(folder, { recursive: true });
	});
	beforeAll(async () => {
		for (const workload of workloads) {
			await buildProgram(join(sources, workload), { output: join(folder, `${workload}.wasm`) });
		}
		await buildProgram(join(import.meta.dirname, 'fixtures/durable-set'), { output: durableSet });
	}, 300_000);

	it('give the same trace hashes on each version of Node, and twice', { timeout: 300_000 * seeds }, async () => {
		const batches: WasiBatch[] = [
			...workloads.map((workload) => ({ system: `${join(folder, workload)}.wasm correct`, workload })),
			...['broadcast', 'lin-kv'].map((workload) => ({ system: `${join(folder, workload)}.wasm buggy`, workload })),
			...['sync', 'no-sync', 'replace'].map((mode) => ({
				system: `${durableSet} ${mode}`,
				workload: 'g-set',
				nodes: 1,
				nemesis: 'crash',
			})),
		].map((definition) => ({ definition: { ...definition, ...common }, seeds, goesOn: true }));
		expect(batches).toHaveLength(10);
		const hashesOn = async (version?: number) =>
			(await runner.run(batches, version)).map(({ traceHashes }) => traceHashes);
		const first = await hashesOn();
		expect(new Set(first.flat()).size).toBe(10 * seeds);
		for (const version of nodeVersions) expect(await hashesOn(version), `Node ${version}`).toEqual(first);
	});
});
