import { expect, it } from 'vitest';
import type { ServerProgram } from '../../../harness/model/index.ts';
import { describeInSimulation } from '../../../harness/runtimes/fixtures/installed-server.ts';
import { run } from '../../../library/run.ts';
import { damagedAtStart } from '../shared/fixtures/damage.ts';
import { redis } from './index.ts';
import { redisServer } from './program.ts';

describeInSimulation(redis, () => {
	const options = { system: redis, runtime: 'sim', seed: 1, rate: 20, recovery: '3s' } as const;
	const onOneNode = { ...options, nodes: 1, time: '1s' } as const;
	const tornWrite = 'when n1 reaches "serving sync appendonlydir/appendonly.aof.N.incr.aof": power-failure middle-page';

	it.each([
		['failover', { ...options, time: '7s', schedule: 'at 1s cut primary from others for 5s' }],
		['ACL SAVE', { ...onOneNode, workload: 'users', schedule: 'at 500ms crash-lost n1 for 10ms' }],
		['zeros', { ...onOneNode, workload: 'store', seed: 3, schedule: tornWrite }],
	])('names the known loss of %s', async (word, test) => {
		const { verdict } = await run(test);
		expect(verdict).toMatchObject({ valid: false, knownBug: { title: expect.stringContaining(word) } });
	});

	it('names no known bug if a later loss hides behind those of a failover', async () => {
		const schedule = 'at 1s cut primary from others for 5s; at 24s crash-lost all for 200ms';
		const program = { ...(redis.program as ServerProgram), command: redisServer('no').command! };
		const { verdict } = await run({ ...options, system: { ...redis, program }, time: '25s', schedule });
		expect(verdict.checkers['set-full']?.anomalyCount).toBeGreaterThan(10);
		expect(verdict.knownBug).toBeUndefined();
	});

	it('names no known bug for a loss without a failover', async () => {
		const system = damagedAtStart(redis, 'n1', 'rm -rf /data/appendonlydir');
		const { verdict } = await run({ ...onOneNode, system, schedule: 'at 500ms crash-lost n1 for 10ms' });
		expect(verdict.checkers['set-full']?.anomalies[0]?.type).toBe('lost-element');
		expect(verdict.knownBug).toBeUndefined();
	});
});
