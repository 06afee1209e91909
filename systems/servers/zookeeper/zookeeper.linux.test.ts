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

	it('refuses no `cas` because of a stale value at a server that is cut off', async () => {
		const schedule = 'at 500ms cut n1 from others for 1500ms';
		const test = { runtime: 'sim', schedule, time: '2s', recovery: '1s', concurrency: 6, rate: 100, seed: 1 } as const;
		const { history } = await run({ system: zookeeper, ...test });
		const atCutServer = [...history.operations()].filter(
			({ process, invokedAt }) => Number(process) % 3 === 0 && invokedAt > 0.5e9 && invokedAt < 2e9,
		);
		expect(atCutServer).not.toEqual([]);
		expect(atCutServer.filter(({ completedAt }) => completedAt < 2e9)).toEqual([]);
	});

	it('keeps the session of an idle client of `lock`', async () => {
		const test = { runtime: 'sim', nodes: 1, nemesis: [], time: '10s', recovery: '1s', seed: 1 } as const;
		const { verdict } = await run({ system: zookeeper, workload: 'lock', concurrency: 2, rate: 0.5, ...test });
		expect(verdict).toMatchObject({ valid: true, operations: { fail: 0, info: 0 } });
	});
});
