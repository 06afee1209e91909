import { existsSync } from 'node:fs';
import { afterEach, expect, it, vi } from 'vitest';
import { run } from '../../../../../library/run.ts';
import { etcd } from '../../../../../systems/servers/etcd/index.ts';
import { mariadb } from '../../../../../systems/servers/mariadb/index.ts';
import { redis } from '../../../../../systems/servers/redis/index.ts';
import { compiled } from '../../../fixtures/compiled.ts';
import { describeInSimulation } from '../../../fixtures/installed-server.ts';
import { whyNoPython } from '../fixtures/python.ts';
import { runPrograms } from '../fixtures/run-programs.ts';
import { countStops } from '../kernel/tracee.ts';

afterEach(() => {
	vi.unstubAllEnvs();
	vi.restoreAllMocks();
});

for (const { system, nodes, seed = 3, time = '3s' } of [
	{ system: redis, nodes: 1 },
	{ system: etcd, nodes: 3 },
	// Reads the CPU's clock, and has blocking sockets.
	{ system: mariadb, nodes: 1 },
	// Threads stall at breakpoints with this seed.
	{ system: etcd, nodes: 1, seed: 4, time: '1s' },
]) {
	describeInSimulation(system, () => {
		it(`has the same trace hash without the fast path, with seed ${seed}`, async () => {
			const test = { system, runtime: 'sim', nodes, nemesis: 'crash', seed, time, recovery: '1s' } as const;
			const fast = await run(test);
			let traced = 0;
			vi.stubEnv('FAULTLINE_TRACE_CALLS', '1');
			vi.spyOn(process.stderr, 'write').mockImplementation(() => {
				traced++;
				return true;
			});
			const slow = await run(test);
			expect(traced).toBeGreaterThan(1000);
			expect(slow.verdict.traceHash).toBe(fast.verdict.traceHash);
			expect(fast.verdict.traceHash).toMatch(/^[0-9a-f]{16}$/);
		});
	});
}

const gcc = '/usr/bin/gcc';
if (!existsSync(gcc)) console.log(`A test of the fast path is skipped: there is no ${gcc}`);

it.skipIf(whyNoPython || !existsSync(gcc))('answers `stat`, `lstat` and `fstat` as the tracer does', async () => {
	const commands = [[await compiled(new URL('../fixtures/old-stat-calls.c', import.meta.url), [gcc])]];
	const stopsBefore = countStops();
	const fast = await runPrograms({ commands });
	expect(countStops() - stopsBefore).toBeLessThan(1000);
	expect(fast.lines).toEqual(expect.arrayContaining(['missing errno 2', 'link 1', 'no descriptor -1']));
	vi.stubEnv('FAULTLINE_TRACE_CALLS', '1');
	vi.spyOn(process.stderr, 'write').mockReturnValue(true);
	expect(await runPrograms({ commands })).toEqual(fast);
});
