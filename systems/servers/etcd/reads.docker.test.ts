import { it } from 'vitest';
import { describeWithEngine } from '../../../harness/runtimes/fixtures/docker-engine.ts';
import { expectFound, expectSurvived } from '../../../harness/runtimes/fixtures/expect-verdict.ts';
import { run } from '../../../library/run.ts';

describeWithEngine('etcd', () => {
	it('serves linearizable reads while a node is cut off', async () => {
		const schedule = 'at 2s cut n2 from others for 3s';
		expectSurvived(await run({ system: 'etcd', runtime: 'docker', time: '6s', recovery: '3s', schedule }));
	});
});

describeWithEngine('etcd with serializable reads', () => {
	it('serves stale reads from a node that is cut off', async () => {
		// Writes at that node time out, and block its clients from reading until then.
		const options = { workload: 'register-serializable', concurrency: 30, operationTimeout: '500ms' } as const;
		const schedule = 'every 5s cut n2 from others for 4s';
		const { verdict } = await run({
			system: 'etcd',
			runtime: 'docker',
			...options,
			time: '15s',
			recovery: '3s',
			schedule,
		});
		expectFound(verdict, 'linearizability');
	});
});
