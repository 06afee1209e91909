import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Verdict } from '../../harness/model/index.ts';
import { expectCorrect } from '../../harness/runtimes/fixtures/expect-verdict.ts';
import { run } from '../../library/run.ts';
import { isolatedNode } from './testing/schedules.ts';

const folder = mkdtempSync(join(tmpdir(), 'faultline-executables-'));
const sources = new URL('testing/executables/', import.meta.url).pathname;

/** By workload. Each program is correct, and has a bug when it is called with the word `buggy`. */
const programs: Readonly<Record<string, string>> = {
	echo: `${sources}echo.py`,
	'unique-ids': `${sources}unique_ids.py`,
	'pn-counter': `${sources}pn_counter.py`,
	'txn-list-append': `${sources}txn_list_append.py`,
	broadcast: `${sources}broadcast.mjs`,
	'g-set': `${sources}g-set.mjs`,
	'txn-rw-register': `${sources}txn-rw-register.mjs`,
	'g-counter': join(folder, 'g-counter'),
	'lin-kv': join(folder, 'lin-kv'),
	kafka: join(folder, 'kafka'),
};

const isRequired = process.env['FAULTLINE_REQUIRE_LANGUAGES'] === '1';

/** Whether the languages of these programs are installed. Where they must be, their absence makes tests fail. */
const canRun: boolean =
	isRequired || ['python3', 'go'].every((command) => spawnSync(command, ['--help']).error === undefined);
if (!canRun) console.warn('Programs in Python and Go: skipped. FAULTLINE_REQUIRE_LANGUAGES=1 fails instead.');

beforeAll(async () => {
	if (canRun) await execa('go', ['build', '-o', `${folder}/`, './...'], { cwd: `${sources}go` });
});
afterAll(() => rmSync(folder, { recursive: true }));

/** `FAULTLINE_RUNS=20` looks longer. */
const runCount = Number(process.env['FAULTLINE_RUNS'] ?? 1);
/** `FAULTLINE_RUN_MS=20000` lets faults come and go for longer. */
const timeMs = Number(process.env['FAULTLINE_RUN_MS'] ?? 6_000);

/** One run of a program under partitions. */
async function test(workload: string, seed: number): Promise<Verdict> {
	const system = `${programs[workload]} correct`;
	const options = { workload, runtime: 'process', time: `${timeMs}ms`, nemesis: 'partition', seed: `${seed}` } as const;
	return (await run({ system, ...options })).verdict;
}

const workloads = Object.keys(programs);

describe('correct programs', () => {
	const options = { concurrent: true, timeout: 600_000 * runCount };
	it.skipIf(!canRun).each(workloads)('%s', options, async (workload) => {
		for (let seed = 1; seed <= runCount; seed++) {
			expectCorrect(await test(workload, seed));
		}
	});
});

describe('programs with a bug are found', () => {
	it.skipIf(!canRun).each(workloads)('%s', { concurrent: true }, async (workload) => {
		const options = { workload, runtime: 'process', time: '3s', rate: 300, schedule: isolatedNode, seed: 1 } as const;
		const { verdict } = await run({ system: `${programs[workload]} buggy`, ...options });
		// The checker of the workload must find the bug.
		const { progress: _, ...checkers } = verdict.checkers;
		expect(Object.values(checkers).map(({ valid }) => valid)).toContain(false);
	});
});
