import { it } from 'vitest';
import { describeWithEngine } from '../../../harness/runtimes/fixtures/docker-engine.ts';
import { expectSurvived } from '../../../harness/runtimes/fixtures/expect-verdict.ts';
import { run } from '../../../library/run.ts';

describeWithEngine('ZooKeeper', () => {
	it('is linearizable with a write before each read, while a server is cut off', async () => {
		const schedule = 'at 2s cut n2 from others for 3s';
		expectSurvived(await run({ system: 'zookeeper', runtime: 'docker', time: '8s', recovery: '5s', schedule }));
	});
});
