import { expect, it } from 'vitest';
import { describeInSimulation } from '../../../harness/runtimes/fixtures/installed-server.ts';
import { run } from '../../../library/run.ts';
import { redisCluster } from './cluster/index.ts';
import { redis } from './index.ts';

describeInSimulation(redis, () => {
	const options = { runtime: 'sim', seed: 1, rate: 5, time: '3s', recovery: '3s' } as const;
	const deadPrimary = 'at 1s crash n2 for 100ms; once when n2 logs "Full resync": crash-lost n1 for 100ms';

	it.each([
		['repl-timeout', { system: { ...redis, allow: [] }, setting: 'plain-log', schedule: deadPrimary }],
		['rejoins', { system: redisCluster, recovery: '5s', schedule: 'at 1s crash n1 for 100ms' }],
	])('only lists the delay with "%s"', async (word, test) => {
		const { verdict } = await run({ ...options, ...test });
		expect(verdict.valid).toBe(true);
		const remarks = Object.values(verdict.checkers).map(({ remark }) => remark);
		expect(remarks).toContainEqual(expect.stringMatching(`Documented: .*${word}`));
	});
});
