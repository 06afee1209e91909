import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { isolatedNode } from '../../../../systems/maelstrom/testing/schedules.ts';
import { hasNodeVersions } from '../../fixtures/node-versions.ts';
import { WasiBatchRunner } from './fixtures/batch-runner.ts';
import { type LanguageProgram, languagePrograms } from './fixtures/languages.ts';
import type { WasiOutcome } from './fixtures/run-batches.ts';

const canRun = languagePrograms.length > 0 && (await hasNodeVersions());
/** Runs of each correct program. `FAULTLINE_RUNS=500` runs more of them. */
const runCount = Number(process.env['FAULTLINE_RUNS'] ?? 1);

describe.skipIf(!canRun)('programs for WASI, in virtual time', () => {
	const folder = mkdtempSync(join(tmpdir(), 'faultline-languages-'));
	const runner = new WasiBatchRunner();
	afterAll(() => {
		runner[Symbol.dispose]();
		rmSync(folder, { recursive: true });
	});
	const fileOf = ({ language, workload }: LanguageProgram): string => join(folder, `${language}-${workload}.wasm`);
	const outcomes = new Map<string, WasiOutcome>();

	beforeAll(
		async () => {
			for (const program of languagePrograms) await program.build(fileOf(program));
			const batches = languagePrograms.flatMap((program) =>
				['correct', 'buggy'].map((version) => ({
					definition: {
						system: `${fileOf(program)} ${version}`,
						workload: program.workload,
						time: '3s',
						recovery: '1s',
						...(version === 'correct' ? { nemesis: 'partition', rate: 20 } : { schedule: isolatedNode, rate: 150 }),
					},
					seeds: version === 'correct' ? runCount : 1,
				})),
			);
			for (const [i, outcome] of (await runner.run(batches, 26)).entries()) {
				outcomes.set(batches[i]!.definition.system, outcome);
			}
		},
		300_000 + 60_000 * runCount,
	);

	describe.each(languagePrograms)('$language, $workload', (program) => {
		it('is valid if correct', () => {
			const { valid, anomalies } = outcomes.get(`${fileOf(program)} correct`)!;
			expect(anomalies).toEqual([]);
			expect(valid).toBe(runCount);
		});

		it('fails if it has a bug', () => {
			const { valid, anomalies } = outcomes.get(`${fileOf(program)} buggy`)!;
			expect(valid).toBe(0);
			expect(anomalies).not.toEqual([]);
		});
	});
});
