import { expect, it } from 'vitest';
import { describeInSimulation } from '../../../harness/runtimes/fixtures/installed-server.ts';
import { run } from '../../../library/run.ts';
import { etcd } from './index.ts';

describeInSimulation(etcd, () => {
	it.each([
		['register', true],
		['register-serializable', false],
	])(
		'linearizable reads are linearizable while a node is cut off, and serializable ones are not: %s',
		async (workload, valid) => {
			const schedule = 'at 1s cut n2 from others for 3s';
			const options = { time: '4s', recovery: '1s', concurrency: 30, operationTimeout: '500ms', seed: '1' } as const;
			const { verdict } = await run({ system: 'etcd', runtime: 'sim', workload, schedule, ...options });
			expect(verdict.checkers['linearizability']?.valid).toBe(valid);
		},
	);
});
