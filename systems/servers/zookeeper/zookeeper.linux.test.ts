import { expect, it } from 'vitest';
import { describeInSimulation } from '../../../harness/runtimes/fixtures/installed-server.ts';
import { run } from '../../../library/run.ts';
import { zookeeper } from './index.ts';

describeInSimulation(zookeeper, () => {
	it('answers stale local reads while a server is cut off, and the same ones again', async () => {
		const schedule = 'at 1s cut n2 from others for 3s; at 3900ms change-members';
		const test = { runtime: 'sim', schedule, time: '4s', recovery: '3s', rate: 30, seed: 1 } as const;
		const judge = async () => (await run({ system: zookeeper, workload: 'register-local', ...test })).verdict;
		const first = await judge();
		expect(first.checkers['linearizability']?.valid).toBe(false);
		expect((await judge()).traceHash).toBe(first.traceHash);
	});
});
